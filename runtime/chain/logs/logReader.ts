import { LRUCache } from "lru-cache";
import { RelayerError, describeError } from "../../errors";
import type { ChainLog, LogFilter, LogPage } from "../../ports";
import type { VerifiedHeader } from "../finality/verifyHeader";
import { endpointHeader } from "../finality/endpointHeader";
import { NoResponseError, type Endpoint, type EndpointPool } from "../endpoints/endpointPool";
import { parseLogs, rejectionOf, sortLogs, valuesOf } from "./logQuery";
import { bloomAdmits } from "./logsBloom";
import { receiptLogs } from "./receiptLogs";
import { toQuantity } from "../endpoints/quantity";
import { RpcError } from "../endpoints/rpc";

export type LogQuery = LogFilter & { readonly from: bigint; readonly to: bigint; readonly attempt: number };

/**
 * Maximum size of an `eth_getLogs` response in bytes. If it is exceeded, the block range is halved. This limit does not
 * apply to requests for a single block.
 */
const PAGE_BYTES = 4 * 1024 * 1024;
/** Number of blocks per page when no endpoint supports range queries. Their headers are requested concurrently. */
const BLOCKS_BY_HASH = 8n;
/**
 * Number of consecutive successful responses after which a reduced block range is doubled again. Some endpoints return
 * the same error for overload as for a range that is too large, so a reduction cannot be permanent. If the range really
 * was the cause, only about one request in this many fails.
 */
const SUCCESSES_TO_WIDEN = 8;
/** Maximum number of rejected single-block requests that are remembered. */
const MAX_REJECTED = 256;

/** Reads logs of final blocks page by page. Endpoints have different limits and may omit logs. */
export class LogReader {
  /** The reduced block range of each endpoint, and the number of successful responses since the range last changed. */
  private readonly narrowed = new Map<Endpoint, { readonly range: bigint; readonly responses: number }>();
  private readonly rejected = new LRUCache<string, true>({ max: MAX_REJECTED });

  constructor(
    private readonly pool: EndpointPool,
    /** Maximum number of blocks per `eth_getLogs` request. */
    private readonly range: number,
    /** Returns a final header according to a quorum of endpoints. */
    private readonly header: (number: bigint, signal: AbortSignal) => Promise<VerifiedHeader>,
  ) {}

  /**
   * Reads the logs of as many blocks as an endpoint serves in one response.
   *
   * If every endpoint returns a JSON-RPC error even for a single block, this falls back to querying blocks by hash. If
   * an endpoint rejects the same block as too large a second time, the block's logs are read from its receipts, because
   * anyone can fill a block with logs.
   */
  async page(query: LogQuery, signal: AbortSignal): Promise<LogPage> {
    try {
      return await this.ask((endpoint, abort) => this.byRange(endpoint, query, abort), query, signal);
    } catch (error) {
      if (!servesNoRange(error)) throw error;
      return this.byHash(query, signal);
    }
  }

  /**
   * Runs `operation` with failover on attempt 0. Later attempts each use a single endpoint, because mixing responses
   * from several could corrupt a correct one.
   */
  private ask<Result>(
    operation: (endpoint: Endpoint, signal: AbortSignal) => Promise<Result>,
    { attempt }: LogQuery,
    signal: AbortSignal,
  ): Promise<Result> {
    return attempt === 0 ? this.pool.first(operation, signal) : this.pool.only(operation, signal, attempt);
  }

  private async byRange(endpoint: Endpoint, query: LogQuery, signal: AbortSignal): Promise<LogPage> {
    const { address, topics, from } = query;
    for (;;) {
      const end = from + (this.narrowed.get(endpoint)?.range ?? BigInt(this.range)) - 1n;
      const to = end < query.to ? end : query.to;
      const blocks = to - from + 1n;
      try {
        const filter = { address, topics, fromBlock: toQuantity(from), toBlock: toQuantity(to) };
        const response = await endpoint.ask("eth_getLogs", [filter], signal, blocks === 1n ? undefined : PAGE_BYTES);
        const logs = sortLogs(checkedLogs(endpoint, response, query, from, to));
        this.widen(endpoint);
        return { logs, to };
      } catch (error) {
        const rejection = rejectionOf(error);
        if (rejection === "load" && error instanceof RpcError) throw overloaded(endpoint, error);
        if (rejection === "load" || rejection === "other") throw error;
        if (blocks === 1n) {
          if (!this.isRejectedAgain(endpoint, query)) throw error;
          const response = await receiptLogs(endpoint, query, from, signal);
          return { logs: sortLogs(checkedLogs(endpoint, response, query, from, to)), to };
        }
        this.narrowed.set(endpoint, { range: blocks / 2n, responses: 0 });
        if (rejection === "size or load") throw error;
      }
    }
  }

  /**
   * Records that an endpoint rejected a single-block query, and returns true if it has done so before. A first
   * rejection may be due to overload, or may mean that the endpoint only serves logs by block hash.
   */
  private isRejectedAgain(endpoint: Endpoint, { address, topics, from }: LogQuery): boolean {
    const request = JSON.stringify([endpoint.name, `${from}`, address, topics]);
    const isKnown = this.rejected.has(request);
    this.rejected.set(request, true);
    return isKnown;
  }

  private widen(endpoint: Endpoint): void {
    const narrowed = this.narrowed.get(endpoint);
    if (narrowed === undefined) return;
    const { range, responses } = narrowed;
    if (responses + 1 < SUCCESSES_TO_WIDEN) this.narrowed.set(endpoint, { range, responses: responses + 1 });
    else if (range * 2n < BigInt(this.range)) this.narrowed.set(endpoint, { range: range * 2n, responses: 0 });
    else this.narrowed.delete(endpoint);
  }

  /**
   * Reads logs by block hash, for blocks whose bloom filter matches. The hashes form a chain up to a block that a
   * quorum agreed on, so a single endpoint is enough for the earlier headers.
   */
  private async byHash(query: LogQuery, signal: AbortSignal): Promise<LogPage> {
    const { address, topics, from } = query;
    const end = from + BLOCKS_BY_HASH - 1n;
    const last = await this.header(end < query.to ? end : query.to, signal);
    const headers = await this.pool.first((endpoint, abort) => chainBelow(endpoint, last, from, abort), signal);
    const logs: ChainLog[] = [];
    let size = 0;
    for (const { hash, number, logsBloom } of headers) {
      if (!mayHold(logsBloom, query)) continue;
      const found = await this.ask(
        async (endpoint, abort) => {
          const response = await endpoint.ask("eth_getLogs", [{ address, topics, blockHash: hash }], abort);
          return sortLogs(checkedLogs(endpoint, response, query, number, number, hash));
        },
        query,
        signal,
      );
      logs.push(...found);
      size += found.reduce((sum, { data }) => sum + data.length, 0);
      if (size > PAGE_BYTES) return { logs, to: number };
    }
    return { logs, to: last.number };
  }
}

/** Returns true if every endpoint returned a JSON-RPC error other than a rate limit. */
function servesNoRange(error: unknown): boolean {
  return error instanceof NoResponseError && error.errors.every(({ cause }) => cause instanceof RpcError);
}

/** Treats a rate-limited endpoint as unavailable, so that the range is not reduced. */
function overloaded(endpoint: Endpoint, cause: RpcError): RelayerError {
  return new RelayerError("ENDPOINT_UNAVAILABLE", cause.message, {
    retriable: true,
    context: { endpoint: endpoint.name, method: cause.method },
    cause,
  });
}

function mayHold(logsBloom: string, { address, topics }: LogFilter): boolean {
  const wanted = [valuesOf(address), ...topics.flatMap((topic) => (topic === null ? [] : [valuesOf(topic)]))];
  return wanted.every((values) => values.some((value) => bloomAdmits(logsBloom, value)));
}

/** Headers from number `low` to `tip`, each verified as the parent of the next. */
async function chainBelow(
  endpoint: Endpoint,
  tip: VerifiedHeader,
  low: bigint,
  signal: AbortSignal,
): Promise<readonly VerifiedHeader[]> {
  const numbers = Array.from({ length: Number(tip.number - low) }, (_, index) => tip.number - 1n - BigInt(index));
  const responses = await Promise.all(
    numbers.map((number) => endpoint.ask("eth_getBlockByNumber", [toQuantity(number), false], signal)),
  );
  const headers = [tip];
  for (const response of responses) {
    const header = endpointHeader(endpoint, response);
    const child = headers[0] as VerifiedHeader;
    if (header.hash !== child.parentHash) {
      throw new RelayerError(
        "HEADER_HASH_MISMATCH",
        `block ${header.number} does not match the parent hash of the next block`,
        {
          retriable: true,
          context: { number: header.number, hash: header.hash, expected: child.parentHash },
        },
      );
    }
    headers.unshift(header);
  }
  return headers;
}

function checkedLogs(
  endpoint: Endpoint,
  response: unknown,
  filter: LogFilter,
  from: bigint,
  to: bigint,
  blockHash?: string,
): readonly ChainLog[] {
  try {
    const logs = parseLogs(response, filter, from, to);
    const stray = logs.find((log) => blockHash !== undefined && log.blockHash !== blockHash);
    if (stray === undefined) return logs;
    throw new RelayerError(
      "LOGS_INCOMPLETE",
      `the endpoint returned a log from block ${stray.blockHash} for a query of block ${blockHash}`,
      {
        retriable: true,
        alert: true,
      },
    );
  } catch (error) {
    endpoint.failed(describeError(error));
    throw error;
  }
}
