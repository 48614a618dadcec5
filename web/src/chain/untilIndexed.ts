import type { IndexedChain } from "../../../protocol/api/indexerApi";
import { ask } from "../../../sdk/site/server";
import { sleep } from "../../../sdk/sleep";
import type { Site } from "./site";

const POLL_MS = 400;

/**
 * Waits until the indexer has read the user's latest transaction on each indexed chain. It gives up if the indexer
 * is unavailable, or when `signal` aborts.
 * @returns True if the indexer has read a new transaction, whose effects the page has to fetch.
 */
export async function untilIndexed(
  site: Pick<Site, "server" | "unindexedBlocks">,
  signal: AbortSignal,
): Promise<boolean> {
  const awaited = new Map(site.unindexedBlocks);
  site.unindexedBlocks.clear();
  const aborted = new Promise<undefined>((resolve) => signal.addEventListener("abort", () => resolve(undefined)));
  let hasRead = false;
  while (awaited.size > 0 && !signal.aborted) {
    const asking = ask<readonly IndexedChain[]>(site.server, "/api/chains").catch(() => undefined);
    const chains = await Promise.race([asking, aborted]);
    for (const [chainId, block] of awaited) {
      const read = chains?.find((chain) => chain.chainId === chainId)?.read;
      if (read !== undefined && read.block < block) continue;
      awaited.delete(chainId);
      hasRead ||= read !== undefined;
    }
    if (awaited.size > 0) await sleep(POLL_MS);
  }
  return hasRead;
}
