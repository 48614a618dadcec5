import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { fileIdOf } from "../../protocol/files/blocks";
import { prepareScene } from "../../tasks/apps/world/sceneFile";
import { temporaryFolder } from "../support/temporaryFolder";
import { errorMessageOf } from "./support";

const MODEL = { ...fileIdOf(new Uint8Array(1)), at: [0, 0, 0], turn: 0 };
const textOf = (changes: object): string =>
  JSON.stringify({ name: "家", models: [MODEL], tables: [], ...changes }, null, 2);

function written(content: string | Uint8Array): string {
  const path = join(temporaryFolder("scene-"), "scene.json");
  writeFileSync(path, content);
  return path;
}

const problemOf = (content: string | Uint8Array): Promise<string> => errorMessageOf(prepareScene(written(content)));

describe("prepareScene", () => {
  const clean = Buffer.from(textOf({}));

  it("publishes a UTF-8 file as it is", async () => {
    const path = written(clean);
    expect(await prepareScene(path)).to.deep.equal({ ...fileIdOf(clean), path });
  });

  it("publishes a UTF-8 copy of a file with a byte order mark, and leaves the original unchanged", async () => {
    for (const encoding of ["utf8", "utf16le"] as const) {
      const bytes = Buffer.from(`\ufeff${clean}`, encoding);
      const original = written(bytes);
      const { path, ...file } = await prepareScene(original);
      expect(file).to.deep.equal(fileIdOf(clean));
      expect([readFileSync(path), readFileSync(original)]).to.deep.equal([clean, bytes]);
    }
  });

  it("names the line and the cause of each problem", async () => {
    const lock = { item: "1", keyserver: "" };
    for (const [content, problem] of [
      [textOf({ Tables: [] }), /line 16: Tables: .* tables\?/],
      [textOf({ models: [{ ...MODEL, Scale: 2 }] }), /line 13: models\.0\.Scale: .* scale\?/],
      [textOf({ models: [{ ...MODEL, lock }] }), /models\.0\.lock\.keyserver: .* keyServer\?/],
      [textOf({ models: [{ ...MODEL, turn: 361 }] }), /line 12: models\.0\.turn: .*360/],
      [Buffer.from(textOf({ name: "caf\xe9" }), "latin1"), /line 2: .*UTF-8/],
      [textOf({}).replace("[]", "[],"), /trailing commas/],
      [textOf({}).padEnd(16_385), /limit is 16384/],
    ] as const) {
      expect(await problemOf(content)).to.match(problem);
    }
  });
});
