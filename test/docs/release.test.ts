import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { ensureBuilt } from "../../tools/build/targets.cjs";

/** Licences under which a package may ship beside MIT code. MPL-2.0 binds only its own files, which are unchanged. */
const COMPATIBLE =
  /^(\(?MIT( OR .*)?|ISC|0BSD|BSD-[23]-Clause|Apache-2\.0|BlueOak-1\.0\.0|Unlicense|MPL-2\.0|Python-2\.0)$/;
/** Its manifest states the MIT license in an old field, which npm leaves out of the lockfile. */
const MIT_IN_OLD_FIELD = "node_modules/memorystream";

/** The size of one screen. */
const SCREEN_LINES = 45;
const SCREEN_COLUMNS = 120;

const read = (path: string): string => readFileSync(path, "utf8");
const { version, packages } = JSON.parse(read("package-lock.json")) as {
  readonly version: string;
  readonly packages: Record<string, { readonly dev?: true; readonly license?: string }>;
};

describe("Release package", () => {
  it("depends on and bundles only packages whose licenses are compatible with MIT", async () => {
    const sources = read(join(await ensureBuilt("programs"), "sources.json"));
    const shipped = Object.entries(packages).filter(([path, { dev }]) => !dev || sources.includes(`"${path}/`));
    expect(shipped.map(([path]) => path)).to.include.members(["node_modules/hardhat", "node_modules/fastify"]);
    const others = shipped.filter(([, { license = "" }]) => !COMPATIBLE.test(license));
    expect(others.map(([path]) => path)).to.deep.equal([MIT_IN_OLD_FIELD]);
  });

  it("uses the same version number in package.json, the changelog and the Compose files", () => {
    const places = {
      "package.json": `"version": "${version}"`,
      "CHANGELOG.md": `\n## ${version} - `,
      "compose.yaml": `RELAYER_VERSION:-${version}`,
      "compose.site.yaml": `RELAYER_VERSION:-${version}`,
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
