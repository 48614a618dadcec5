import type { Log, Provider } from "ethers";
import type { BlockRange, LogFilter } from "./logFilter";
import { LogPager, SEARCH_BLOCKS } from "./logPager";
import { providerRejection } from "./logRejection";
import { RETRY_PAUSE_MS, retrying } from "./retrying";

export interface ProviderSearch {
  readonly address: string;
  readonly topics: readonly (string | null)[];
  readonly fromBlock: number;
  readonly toBlock: number;
  /** Called with the logs of each page. Returning true ends the search. */
  readonly until?: (page: readonly Log[]) => boolean;
}

/**
 * Reads one contract's logs through a provider of ethers, from the newest block back, and returns them oldest first.
 * @throws The provider's error if it does not serve some of the blocks that are needed.
 */
export async function searchLogs(
  provider: Pick<Provider, "getLogs">,
  { address, topics, fromBlock, toBlock, until }: ProviderSearch,
): Promise<readonly Log[]> {
  const request = (_filter: LogFilter, { from, to }: BlockRange): Promise<readonly Log[]> =>
    provider.getLogs({ address, topics: [...topics], fromBlock: Number(from), toBlock: Number(to) });
  const { signal } = new AbortController();
  const retries = { rejectionOf: providerRejection, pauseMs: RETRY_PAUSE_MS, signal };
  const pager = new LogPager({ request, rejectionOf: providerRejection }, SEARCH_BLOCKS, RETRY_PAUSE_MS);
  const pages: (readonly Log[])[] = [];
  let range = { from: BigInt(fromBlock), to: BigInt(toBlock) };
  while (range.from <= range.to) {
    const page = await retrying(() => pager.page({ address, topics }, range, "newest first", signal), retries);
    pages.push(page.logs);
    if (until?.(page.logs) === true) break;
    range = { ...range, to: page.from - 1n };
  }
  return pages.reverse().flat();
}
