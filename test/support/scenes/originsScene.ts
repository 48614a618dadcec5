import type { RequestListener } from "node:http";
import { freePort } from "../../../devnet/nodes/nodes";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { manifestSchema } from "../../../protocol/game/manifest";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { webSettings } from "../../../services/web/webConfig";
import { buildWeb } from "../../../services/web/webServer";
import { listen } from "../endpoints/loopback";

const NOWHERE = "http://127.0.0.1:9";
const NETWORK: ReadyNetwork = {
  state: "ready",
  name: "trial",
  id: "0x01",
  chainId: 31_337,
  rollup: `0x${"11".repeat(20)}`,
  challengeSeconds: 60,
  isTestnet: true,
  stake: "1",
  exitFee: "1",
  games: {},
};

/** Returns a stand-in for the files service. Its game 7 has the rules of tic-tac-toe and the given board. */
function filesWith(board: Uint8Array, withheld: ReadonlyMap<string, Promise<number>>): RequestListener {
  const file = fileIdOf(board);
  const manifest = manifestSchema.parse({
    name: "Stranger",
    line: "A line.",
    picture: { ...file, size: 1 },
    board: file,
    practice: true,
    tables: [{ seats: 2, moves: 9 }],
  });
  const rules = { code: SAMPLE_RULES.TicTacToe, callGas: SAMPLE_CALL_GAS.TicTacToe };
  const game = { id: 7, path: "7", cid: file.cid, manifest, isListed: true, ...rules };
  const blocks = blocksOf(board);
  return ({ url = "", headers }, response) => {
    const origin = `${headers["x-forwarded-proto"]}://${headers["x-forwarded-host"]}`;
    const block = blocks.find(({ cid }) => url.startsWith(`/ipfs/${cid}`));
    if (block !== undefined) {
      void Promise.resolve(withheld.get(block.cid) ?? 200).then((status) =>
        response.writeHead(status).end(block.bytes),
      );
    } else if (url.startsWith("/games")) response.end(JSON.stringify(url === "/games" ? [game] : game));
    else response.end(/^\/torrents|\/servers$/.test(url) ? JSON.stringify({ origin }) : board);
  };
}

/**
 * Starts the real web process at `localhost`, with `127.0.0.1` as its files origin unless `hasFilesOrigin` is false.
 * Its only upstream is a stand-in that serves a stranger's game.
 */
export async function startOriginsScene(appDirectory: string, board: Uint8Array, hasFilesOrigin = true) {
  /** The blocks whose responses wait for a status, by CID. */
  const withheld = new Map<string, Promise<number>>();
  const port = await freePort();
  const files = await listen(filesWith(board, withheld));
  const origin = `http://localhost:${port}`;
  const filesOrigin = `http://127.0.0.1:${port}`;
  const published = hasFilesOrigin ? { filesOrigin } : {};
  const web = await buildWeb(
    {
      ...webSettings.parse({}),
      host: "",
      port,
      appDirectory,
      origin,
      ...published,
      files: files.url,
      sequencer: NOWHERE,
      sponsor: NOWHERE,
      indexer: NOWHERE,
      rpcUrl: NOWHERE,
      otherChains: {},
      network: () => ({ ...NETWORK, ...published }),
    },
    systemClock,
    createLog({ operator: "test", level: "silent" }, process.stdout),
  );
  await web.listen({ host: "127.0.0.1", port });
  return {
    web,
    withheld,
    origin,
    filesOrigin,
    cid: fileIdOf(board).cid,
    stop: () => Promise.all([web.close(), files.stop()]),
  };
}

export type OriginsScene = Awaited<ReturnType<typeof startOriginsScene>>;
