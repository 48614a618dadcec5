import type { IndexedEvent, Page } from "../../../../../protocol/api/indexerApi";
import { wordToHex } from "../../../../../protocol/hex";
import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";
import { PostedApi } from "../../../../../sdk/site/postedApi";
import { ask, type Server } from "../../../../../sdk/site/server";

/** Returns the session with this ID if the posted batches show it as running. It does not ask the sequencer. */
export async function findPostedSession(server: Server, opening: bigint): Promise<L2Session | undefined> {
  const { rows } = await ask<Page<IndexedEvent>>(server, `/api/events?subject=session:${wordToHex(opening)}&limit=1`);
  const index = rows[0]?.args.session;
  if (typeof index !== "number") return undefined;
  return (await new PostedApi(server).table({ index, opening }))?.whole();
}
