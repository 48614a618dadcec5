import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { GAME_FILE } from "../../../sdk/command/gameFile";
import { packGame } from "../../../sdk/command/packGame";

const SAMPLES = join(__dirname, "../../../web/samples");
const MAX_BOARD_BYTES = 80_000;

describe("Web app: sample game UIs", () => {
  for (const name of readdirSync(SAMPLES).filter((each) => existsSync(join(SAMPLES, each, GAME_FILE)))) {
    it(`keeps the ${name} UI within 80 kB after gzip`, async () => {
      const { files, manifest } = await packGame(join(SAMPLES, name));
      expect(gzipSync(files.get(manifest.board.cid)!).length).to.be.at.most(MAX_BOARD_BYTES);
    });
  }
});
