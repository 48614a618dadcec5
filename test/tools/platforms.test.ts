import { readFileSync } from "node:fs";
import { expect } from "chai";
import { anvilPackage } from "../../devnet/nodes/findAnvil";
import { projectFiles } from "../docs/markdown";

const PLATFORMS: readonly (readonly [NodeJS.Platform, NodeJS.Architecture])[] = [
  ["linux", "x64"],
  ["linux", "arm64"],
  ["darwin", "x64"],
  ["darwin", "arm64"],
  ["win32", "x64"],
];

interface LockedPackage {
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8")) as {
  readonly packages: Readonly<Record<string, LockedPackage>>;
};

/** Matches the platform in the name of a native build, such as `@esbuild/linux-x64` or `edr-win32-x64-msvc`. */
const LINUX_X64 = /linux-(x64|amd64)(-gnu)?$/;
const ANY_PLATFORM = /(linux|darwin|win32|windows)-(x64|amd64|arm64)(-gnu|-msvc)?$/;

describe("The lockfile", () => {
  const paths = Object.keys(packages);
  const families = paths.filter((path) => LINUX_X64.test(path)).map((path) => path.replace(LINUX_X64, ""));

  it("contains every optional dependency, including those that this platform does not install", () => {
    const wanted = Object.values(packages).flatMap((each) => Object.keys(each.optionalDependencies ?? {}));
    expect(wanted.filter((name) => !paths.some((path) => path.endsWith(`node_modules/${name}`)))).to.deep.equal([]);
  });

  for (const [os, cpu] of PLATFORMS) {
    it(`has a build of every native package for ${os} ${cpu}`, () => {
      const name = new RegExp(`${os === "win32" ? "(win32|windows)" : os}-${cpu === "x64" ? "(x64|amd64)" : cpu}`);
      const built = paths.filter((path) => name.test(path)).map((path) => path.replace(ANY_PLATFORM, ""));
      expect(families).to.include("node_modules/@nomicfoundation/edr-");
      expect(built).to.include.members(families);
      expect(packages[`node_modules/${anvilPackage(os, cpu)}`]).to.deep.include({ os: [os], cpu: [cpu] });
    });
  }
});

describe("Repository file names", () => {
  it("differ by more than letter case, even without their extensions", async () => {
    const names = new Set((await projectFiles()).map((path) => path.replace(/\.(tsx?|[cm]?js|json)$/, "")));
    const lowerCase = [...names].map((name) => name.toLowerCase());
    expect(lowerCase.filter((name, index) => lowerCase.indexOf(name) !== index)).to.deep.equal([]);
  });

  it("are valid on Windows", async () => {
    const invalid = /[<>:"|?*]|[ .](\/|$)|(^|\/)(con|prn|aux|nul|com\d|lpt\d)(\.|\/|$)/i;
    expect((await projectFiles()).filter((path) => invalid.test(path))).to.deep.equal([]);
  });
});
