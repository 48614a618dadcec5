import { valuesOf, type BlockRange, type LogFilter } from "../../../sdk/chain/logs/logFilter";
import { LogPager, endOf, type PageOrder } from "../../../sdk/chain/logs/logPager";
import { RETRY_PAUSE_MS } from "../../../sdk/chain/logs/retrying";
import { describeError } from "../../errors";
import type { ChainLog, LogPage } from "../../ports";
import type { Endpoint } from "../endpoints/endpointPool";
import { toQuantity } from "../endpoints/quantity";
import { BLOCK_BYTES } from "../endpoints/rpc";
import { parseLogs, sortLogs } from "./logQuery";
import { rejectionOf } from "./logRejection";
import { receiptLogs } from "./receiptLogs";

/** The RPC endpoint that {@link EndpointLogs} reads. `failed` reports a response with logs that were not requested. */
export type LogEndpoint = Pick<Endpoint, "ask" | "failed">;

/** Maximum size of the responses for one page, in bytes. A page of a single block may be larger. */
export const PAGE_BYTES = 4 * 1024 * 1024;
/** Maximum number of rejected single-block queries that are remembered. */
const MAX_REJECTED = 256;

/** Reads pages of logs from an endpoint that is not trusted. It limits their size, and checks them against the filter. */
export class EndpointLogs {
  private readonly pager: LogPager<ChainLog>;
  private readonly rejected = new Set<string>();

  /** @param maxBlocks Maximum number of blocks per request. */
  constructor(
    private readonly endpoint: LogEndpoint,
    maxBlocks: number,
    pauseMs = RETRY_PAUSE_MS,
  ) {
    this.pager = new LogPager({ request: (...args) => this.request(...args), rejectionOf }, maxBlocks, pauseMs);
  }

  /**
   * Reads as many blocks from one end of `range` as the endpoint serves at once. Anyone can fill a block with logs, so
   * if the same block is rejected a second time, its logs are read from its receipts.
   * @returns The logs in the order of the chain, and the blocks that they cover.
   * @throws The endpoint's error if no smaller request helps, or `LOGS_INCOMPLETE` if it returns an unrequested log.
   */
  async page(
    filter: LogFilter,
    range: BlockRange,
    order: PageOrder,
    signal: AbortSignal,
  ): Promise<LogPage & BlockRange> {
    try {
      const page = await this.pager.page(filter, range, order, signal);
      return { ...page, logs: sortLogs(page.logs) };
    } catch (error) {
      if (!this.pager.isRejecting || signal.aborted) throw error;
      const block = endOf(range, 1, order);
      const kind = rejectionOf(error);
      const mayBeFull = kind === "results" || kind === "rejected" || kind === "overload";
      if (!mayBeFull || !this.isRejectedAgain(filter, block.from)) throw error;
      const response = await receiptLogs(this.endpoint, filter, block.from, signal);
      return { ...block, logs: sortLogs(this.parse(response, filter, block)) };
    }
  }

  /** See {@link LogPager.probe}. */
  probe(filter: LogFilter, block: bigint, signal: AbortSignal): Promise<void> {
    return this.pager.probe(filter, block, signal);
  }

  /**
   * Reads the logs from block `from` to the latest block, within the limits that earlier pages have revealed.
   * @throws The endpoint's error, or `ResponseTooLargeError` if a response exceeds `maxBytes`.
   */
  async latest(filter: LogFilter, from: bigint, maxBytes: number, signal: AbortSignal): Promise<readonly ChainLog[]> {
    const logs: ChainLog[] = [];
    for (const { address, topics } of this.pager.partsOf(filter)) {
      const params = [{ address, topics, fromBlock: toQuantity(from), toBlock: "latest" }];
      const response = await this.endpoint.ask("eth_getLogs", params, signal, maxBytes);
      logs.push(...parseLogs(response, { address, topics }, from, 2n ** 64n));
    }
    return sortLogs(logs);
  }

  private async request(
    { address, topics }: LogFilter,
    range: BlockRange,
    signal: AbortSignal,
    usedBytes: number,
  ): Promise<readonly ChainLog[]> {
    const params = [{ address, topics, fromBlock: toQuantity(range.from), toBlock: toQuantity(range.to) }];
    const maxBytes = (range.from === range.to ? BLOCK_BYTES : PAGE_BYTES) - usedBytes;
    return this.parse(await this.endpoint.ask("eth_getLogs", params, signal, maxBytes), { address, topics }, range);
  }

  private parse(response: unknown, filter: LogFilter, { from, to }: BlockRange): readonly ChainLog[] {
    try {
      return parseLogs(response, filter, from, to);
    } catch (error) {
      this.endpoint.failed(describeError(error));
      throw error;
    }
  }

  /**
   * Records that the endpoint rejected a single block, and returns true if it has done so before. A first rejection may
   * be due to overload, or may mean that the endpoint only serves logs by block hash.
   */
  private isRejectedAgain({ address, topics }: LogFilter, block: bigint): boolean {
    const query = JSON.stringify([`${block}`, valuesOf(address)[0], topics[0]]);
    if (this.rejected.has(query)) return true;
    if (this.rejected.size === MAX_REJECTED) this.rejected.clear();
    this.rejected.add(query);
    return false;
  }
}
