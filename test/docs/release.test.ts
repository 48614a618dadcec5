import { readFileSync } from "node:fs";
import { expect } from "chai";

/** Licences under which a package may ship beside MIT code. MPL-2.0 binds only its own files, which are unchanged. */
const COMPATIBLE = /^(MIT( OR .*)?|ISC|0BSD|BSD-[23]-Clause|Apache-2\.0|BlueOak-1\.0\.0|Unlicense|MPL-2\.0)$/;

/** The size of one screen. */
const SCREEN_LINES = 45;
const SCREEN_COLUMNS = 120;

const read = (path: string): string => readFileSync(path, "utf8");
const { version, packages } = JSON.parse(read("package-lock.json")) as {
  readonly version: string;
  readonly packages: Record<string, { readonly dev?: true; readonly license?: string }>;
};

describe("Release package", () => {
  it("has only production dependencies whose licenses are compatible with MIT", () => {
    const others = Object.entries(packages).filter(([, { dev, license = "" }]) => !dev && !COMPATIBLE.test(license));
    expect(others.map(([path]) => path)).to.deep.equal([]);
  });

  it("uses the same version number in package.json, the changelog, the Compose files and the SDK", () => {
    const places = {
      "package.json": `"version": "${version}"`,
      "CHANGELOG.md": `\n## ${version} - `,
      "compose.yaml": `RELAYER_VERSION:-${version}`,
      "compose.site.yaml": `RELAYER_VERSION:-${version}`,
      "sdk/README.md": `cos-gamenet-${version}.tgz`,
      "sdk/template/package.json": `"cos-gamenet": "${version}"`,
    };
    expect(Object.entries(places).filter(([path, text]) => !read(path).includes(text))).to.deep.equal([]);
  });
});

describe("Changelog", () => {
  it("fits each version on one screen", () => {
    const entries = read("CHANGELOG.md").split(/^(?=## )/m);
    for (const entry of entries) {
      const lines = entry.trimEnd().split("\n");
      const rows = lines.map((line) => Math.max(1, Math.ceil(line.length / SCREEN_COLUMNS)));
      const height = rows.reduce((sum, count) => sum + count, 0);
      expect(height, lines[0]).to.be.at.most(SCREEN_LINES);
    }
  });
});
