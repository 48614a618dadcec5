import type { GameResult } from "../../protocol/api/indexerApi";
import { CHANGES_PATH, type Change, type ReadyNetwork } from "../../protocol/api/siteNetwork";
import { wordToHex } from "../../protocol/hex";
import { tableName } from "../../protocol/layer2/tableName";
import { pause } from "../chain/pause";
import type { SessionId } from "../layer2/terms";
import { PostedApi } from "./postedApi";
import { ask, chainSeconds, socketAt, type Server } from "./server";
import { askToForce } from "./sponsor";
import type { Forcing, Table } from "./table";

const RETRY_MS = 1_000;
/**
 * The time without any message after which the WebSocket is considered dead. The server sends a message at least every
 * 25 seconds.
 */
const IDLE_TIMEOUT_MS = 60_000;

/**
 * Returns the `forcing` option for a `Table` that is played through a site.
 *
 * The table then checks the sequencer against the posted batches, as reported by the site's indexer. If the two
 * disagree, it uses the sponsor's copy of the state. If the sequencer fails to accept a move for 30 seconds, the site's
 * sponsor is asked to force the move through layer 1. A finished table is followed until the indexer has its result.
 */
export const forcingAt = (server: Server, network: ReadyNetwork, session: SessionId): Forcing => ({
  ask: (signed) => askToForce(server, signed),
  // This is long enough for the sequencer to restart.
  afterMs: 30_000,
  posted: () => new PostedApi(server).table(session),
  witness: () => new PostedApi(server, "sponsor").table(session),
  result: async () => (await ask<GameResult>(server, `/api/results/${tableName(session)}`)).state,
  now: () => chainSeconds(network),
  certifiedAbove: network.certifiedAbove === undefined ? undefined : BigInt(network.certifiedAbove),
});

type Watched = Pick<Table, "follow" | "poll" | "compare" | "isTold">;

/**
 * Runs `table.follow` with the site's seat lane, and feeds it the changes that the site pushes over a WebSocket. While
 * no socket is up, the table polls and the sockets are reconnected. Resolves when `follow` does.
 *
 * @param session The session that `table` follows.
 */
export async function watch(server: Server, table: Watched, session: SessionId, signal: AbortSignal): Promise<void> {
  const ended = new AbortController();
  const listening = async (): Promise<void> => {
    while (!ended.signal.aborted) {
      await listen(server, table, session, ended.signal);
      table.isTold = false;
      table.poll();
      await pause(RETRY_MS, ended.signal);
    }
  };
  await Promise.all([table.follow(signal, server).finally(() => ended.abort()), listening()]);
}

function listen(server: Server, table: Watched, { index, opening }: SessionId, signal: AbortSignal): Promise<void> {
  const [socket, posted] = [socketAt(server, CHANGES_PATH), wordToHex(opening)];
  return new Promise((resolve) => {
    let idleTimer = setTimeout(end, IDLE_TIMEOUT_MS);
    function end(): void {
      clearTimeout(idleTimer);
      signal.removeEventListener("abort", end);
      socket.close();
      resolve();
    }
    signal.addEventListener("abort", end);
    for (const type of ["close", "error"] as const) socket.addEventListener(type, end);
    socket.addEventListener("open", () => {
      socket.send(JSON.stringify([`table:${index}`, posted]));
      table.isTold = true;
    });
    socket.addEventListener("message", ({ data }) => {
      clearTimeout(idleTimer);
      idleTimer = setTimeout(end, IDLE_TIMEOUT_MS);
      for (const change of changesIn(String(data))) {
        if (change === posted) table.compare();
        else table.poll(typeof change === "string" ? undefined : change[1]);
      }
    });
  });
}

/**
 * Parses the changes in a WebSocket message, and ignores malformed input. An exception in the socket's listener would
 * terminate a Node.js program in the middle of a game.
 */
function changesIn(text: string): readonly Change[] {
  try {
    return (JSON.parse(text) as Change[]).filter(Boolean);
  } catch {
    return [];
  }
}
