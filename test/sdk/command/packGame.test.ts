import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runInNewContext } from "node:vm";
import { expect } from "chai";
import { CommandError } from "../../../sdk/command/commandError";
import { readGameFile } from "../../../sdk/command/gameFile";
import { ASSET_TYPES, bundle, packGame } from "../../../sdk/command/packGame";
import { temporaryFolder } from "../../support/temporaryFolder";

const TEMPLATE = join(__dirname, "../../../sdk/template");

function folderWith(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = temporaryFolder("pack-");
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** Bundles a script, runs it, and returns the value that it has assigned to `result`. */
async function resultOf(script: string, files = {}): Promise<string> {
  const html = Buffer.from(await bundle(folderWith({ ...files, "board.js": script }), "./board.js")).toString();
  const context = { result: "", location: { href: "https://files.example/" } };
  runInNewContext(html.split(/<\/?script>/).at(-2) as string, context);
  return context.result;
}

describe("packGame: bundling a game's UI", () => {
  it("embeds every asset type that the project template declares as a data URL", async () => {
    const declared = readFileSync(join(TEMPLATE, "board/assets.d.ts"), "utf8").match(/(?<="\*\.)\w+(?=" \{)/g);
    expect(declared).to.deep.equal(ASSET_TYPES).and.include.members(["wasm", "wav", "ttf"]);
    const bytes = Buffer.from(Array.from({ length: 256 }, (_, at) => at));
    for (const type of ASSET_TYPES) {
      const url = await resultOf(`import url from "./a.${type}"; result = url`, { [`a.${type}`]: bytes });
      expect(Buffer.from(await (await fetch(url)).arrayBuffer()), type).to.deep.equal(bytes);
    }
  });

  it("accepts a conditional import of a Node.js module, but rejects a static import", async () => {
    const engine = 'if (globalThis.process) { require("fs"); import("node:module"); } result = import.meta.url';
    expect(await resultOf(engine)).to.equal("https://files.example/");
    const installed = { "node_modules/events/index.js": 'module.exports = "installed"' };
    expect(await resultOf('result = require("events")', installed)).to.equal("installed");
    expect(await resultOf('import fs from "fs"; result = fs').catch((error: unknown) => error)).to.be.instanceOf(
      CommandError,
    );
  });

  it("packs the same board from sources with a byte order mark or in UTF-16, and rejects another encoding", async () => {
    const picture = readFileSync(join(TEMPLATE, "picture.png"));
    for (const [board, text] of Object.entries({ "a.html": "\n<p>café</p>", "a.ts": '\nalert("café");' })) {
      const game = JSON.stringify({ ...readGameFile(TEMPLATE), board });
      const cidOf = async (bytes: Uint8Array): Promise<string> =>
        (await packGame(folderWith({ "game.json": game, "picture.png": picture, [board]: bytes }))).cid;
      const clean = await cidOf(Buffer.from(text));
      expect(await cidOf(Buffer.from(`\ufeff${text}`))).to.equal(clean);
      expect(await cidOf(Buffer.from(`\ufeff${text}`, "utf16le"))).to.equal(clean);
      expect(await cidOf(Buffer.from(text, "latin1")).catch(String)).to.match(/a\.\w+, line 2: .*UTF-8/);
    }
  });

  it("accepts a comment in another encoding, and a replacement character in a UTF-8 file", async () => {
    const files = { "a.js": Buffer.from("// caf\xe9\nexport default 1", "latin1") };
    expect(await resultOf('import one from "./a.js"; result = `${one}`', files)).to.equal("1");
    expect(await resultOf('result = "\ufffd"')).to.equal("\ufffd");
  });

  it("accepts a UI file of 64 MB and rejects one byte more", async () => {
    const folder = folderWith({
      "game.json": JSON.stringify({ ...readGameFile(TEMPLATE), board: "board.html" }),
      "board.html": Buffer.alloc(64_000_000),
    });
    cpSync(join(TEMPLATE, "picture.png"), join(folder, "picture.png"));
    expect((await packGame(folder)).manifest.board.size).to.equal(64_000_000);
    writeFileSync(join(folder, "board.html"), " ", { flag: "a" });
    expect(await packGame(folder).catch((error: unknown) => error)).to.be.instanceOf(CommandError);
  });
});
