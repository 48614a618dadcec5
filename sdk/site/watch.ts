import type { GameResult } from "../../protocol/api/indexerApi";
import { RESULT_TOPIC, type ReadyNetwork } from "../../protocol/api/siteNetwork";
import { wordToHex } from "../../protocol/hex";
import { tableName } from "../../protocol/layer2/tableName";
import type { SessionId } from "../layer2/terms";
import { PostedApi } from "./postedApi";
import { ask, chainSeconds, type Server } from "./server";
import { subscribe } from "./siteSocket";
import { askToForce } from "./sponsor";
import type { Table } from "./table/table";
import type { Forcing } from "./table/tableOptions";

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

/** Returns the topic of the site's change stream for each kind of notification that a table can need. */
export const topicsOf = (session: SessionId) => ({
  moves: `table:${session.index}`,
  batches: wordToHex(session.opening),
  result: RESULT_TOPIC + tableName(session),
});

type Watched = Pick<Table, "follow" | "poll" | "compare" | "isTold" | "needs" | "onNeeds">;

/**
 * Runs `table.follow` with the site's seat lane, and feeds it the changes that the site pushes over a WebSocket. All
 * tables and `findTable` calls with the same `server` object share that socket. While no socket is up, the table polls
 * and the sockets are reconnected. Resolves when `follow` does.
 *
 * @param session The session that `table` follows.
 */
export async function watch(server: Server, table: Watched, session: SessionId, signal: AbortSignal): Promise<void> {
  // The table starts first, because its seat lane decides which topics it needs.
  const following = table.follow(signal, server);
  const topics = topicsOf(session);
  let hasMissed = false;
  const subscription = subscribe(server, {
    maxTopics: Object.keys(topics).length,
    topics: () => table.needs.map((need) => topics[need]),
    onOpen() {
      table.isTold = true;
      if (hasMissed) table.compare();
    },
    onDrop() {
      hasMissed = true;
      table.isTold = false;
      table.poll();
    },
    onChange(topic, pushed) {
      if (topic === topics.moves) table.poll(pushed);
      else if (topic === topics.batches || topic === topics.result) table.compare(pushed);
    },
  });
  table.onNeeds = subscription.update;
  try {
    await following;
  } finally {
    subscription.end();
    table.isTold = false;
  }
}
