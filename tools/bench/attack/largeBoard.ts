import { randomBytes } from "node:crypto";
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Wallet, WeiPerEther, toQuantity } from "ethers";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { MAX_BYTES } from "../../../protocol/game/manifest";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { GAME_FILE } from "../../../sdk/command/gameFile";
import { publish } from "../../../sdk/command/publish";
import { withStudio } from "../../../sdk/command/studio";

/** The CIDs of a board and of its blocks. */
export interface LargeBoard {
  readonly cid: string;
  readonly blocks: readonly string[];
}

/** Publishes a game whose board has the maximum size. It is random Base64 text, like embedded compressed assets. */
export async function publishLargeBoard(site: string, folder: string): Promise<LargeBoard> {
  const board = Buffer.from(randomBytes((MAX_BYTES.board * 3) / 4).toString("base64"));
  const rules = { deployedBytecode: SAMPLE_RULES.TicTacToe, callGas: SAMPLE_CALL_GAS.TicTacToe };
  const game = {
    name: "Heavy",
    line: "Has the largest board.",
    tables: [{ seats: 2, moves: 9 }],
    contract: "rules.json",
    picture: "picture.png",
    board: "board.html",
  };
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(__dirname, "../../../sdk/template/picture.png"), join(folder, game.picture));
  writeFileSync(join(folder, game.board), board);
  writeFileSync(join(folder, game.contract), JSON.stringify(rules));
  writeFileSync(join(folder, GAME_FILE), JSON.stringify(game));
  const key = Wallet.createRandom().privateKey;
  // This site has no faucet, so `isReadOnly` skips the request to it.
  await withStudio({ site, key, say: () => undefined, isReadOnly: true }, async (studio) => {
    await studio.provider.send("hardhat_setBalance", [studio.wallet.address, toQuantity(WeiPerEther)]);
    await publish(studio, folder);
  });
  return { cid: fileIdOf(board).cid, blocks: blocksOf(board).map(({ cid }) => cid) };
}
