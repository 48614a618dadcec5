import type { IndexedChain } from "../../../protocol/api/indexerApi";
import { ask } from "../../../sdk/site/server";
import type { Site } from "./site";

const POLL_MS = 400;

/**
 * Waits until the indexer has read the user's latest transaction on the home chain. It gives up if the indexer is
 * unavailable, or when `signal` aborts.
 * @returns True if the indexer has read a new transaction, whose effects the page has to fetch.
 */
export async function untilIndexed(
  site: Pick<Site, "server" | "home" | "unindexedBlock">,
  signal: AbortSignal,
): Promise<boolean> {
  const block = site.unindexedBlock;
  if (block === undefined) return false;
  site.unindexedBlock = undefined;
  const aborted = new Promise<undefined>((resolve) => signal.addEventListener("abort", () => resolve(undefined)));
  while (!signal.aborted) {
    const asking = ask<readonly IndexedChain[]>(site.server, "/api/chains").catch(() => undefined);
    const chains = await Promise.race([asking, aborted]);
    const read = chains?.find(({ chainId }) => chainId === site.home.chainId)?.read;
    if (read === undefined) return false;
    if (read.block >= block) return true;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  return false;
}
