import { valuesOf, type LogFilter } from "../../../sdk/chain/logs/logFilter";
import { RelayerError, describeError } from "../../errors";
import type { ChainLog, LogPage } from "../../ports";
import { chainBelow } from "../finality/ancestors";
import type { VerifiedHeader } from "../finality/verifyHeader";
import { NoResponseError, type Endpoint, type EndpointPool } from "../endpoints/endpointPool";
import { EndpointLogs, PAGE_BYTES } from "./endpointLogs";
import { parseLogs, sortLogs } from "./logQuery";
import { rejectionOf } from "./logRejection";
import { bloomAdmits } from "./logsBloom";
import { isPruned } from "./prunedLogs";
import { RpcError } from "../endpoints/rpc";

export type LogQuery = LogFilter & { readonly from: bigint; readonly to: bigint; readonly attempt: number };

/** Number of blocks per page when no endpoint supports range queries. Their headers are requested concurrently. */
const BLOCKS_BY_HASH = 8n;
/**
 * The age in blocks from which an endpoint may have pruned logs. BSC's node keeps at least 90,000 blocks. A check for
 * pruning also stays valid for this many later blocks.
 */
const PRUNABLE_BLOCKS = 80_000n;

/** Reads logs of final blocks page by page, from several endpoints that have different limits and may omit logs. */
export class LogReader {
  private readonly pagers = new Map<Endpoint, EndpointLogs>();
  /** The block at which each endpoint was last shown to have logs. */
  private readonly kept = new Map<Endpoint, bigint>();

  constructor(
    private readonly pool: EndpointPool,
    /** Maximum number of blocks per `eth_getLogs` request. */
    private readonly range: number,
    /** Returns a final header according to a quorum of endpoints. Without it, logs are never read by block hash. */
    private readonly header?: (number: bigint, signal: AbortSignal) => Promise<VerifiedHeader>,
  ) {}

  /**
   * Reads the logs of as many blocks as an endpoint serves in one response.
   *
   * If every endpoint returns a JSON-RPC error even for a single block, this falls back to querying blocks by hash.
   * That takes far more requests than ranges do, so falling back after any failure would make a short outage expensive.
   * @param final The newest final block. An endpoint must show that it has not pruned blocks that are much older.
   */
  async page(query: LogQuery, signal: AbortSignal, final = 0n): Promise<LogPage> {
    const read = async (endpoint: Endpoint, abort: AbortSignal): Promise<LogPage> => {
      if (final - query.from > PRUNABLE_BLOCKS) await this.requireKept(endpoint, query.from, final, abort);
      return this.byRange(endpoint, query, abort);
    };
    try {
      return await this.ask(read, query, signal);
    } catch (error) {
      if (this.header === undefined || !servesNoRange(error)) throw error;
      const end = query.from + BLOCKS_BY_HASH - 1n;
      return this.byHash(query, await this.header(end < query.to ? end : query.to, signal), signal);
    }
  }

  /**
   * Reads the logs from block `from` to the latest block, from any one endpoint. They are not final, so use them only
   * as a hint.
   * @param maxBytes The maximum size of a response.
   * @param turn The index of the endpoint to ask first.
   */
  latest(filter: LogFilter, from: bigint, maxBytes: number, signal: AbortSignal, turn = 0) {
    return this.pool.first(
      (endpoint, abort) => this.pagerOf(endpoint).latest(filter, from, maxBytes, abort),
      signal,
      turn,
    );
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

  private pagerOf(endpoint: Endpoint): EndpointLogs {
    const pager = this.pagers.get(endpoint) ?? new EndpointLogs(endpoint, this.range);
    this.pagers.set(endpoint, pager);
    return pager;
  }

  private async byRange(endpoint: Endpoint, query: LogQuery, signal: AbortSignal): Promise<LogPage> {
    try {
      const { logs, to } = await this.pagerOf(endpoint).page(query, query, "oldest first", signal);
      return { logs, to };
    } catch (error) {
      throw error instanceof RpcError && rejectionOf(error) === "rate limit" ? overloaded(endpoint, error) : error;
    }
  }

  /** Throws `LOGS_INCOMPLETE` if the endpoint has pruned a block, because it might then return an empty list. */
  private async requireKept(endpoint: Endpoint, block: bigint, final: bigint, signal: AbortSignal): Promise<void> {
    const kept = this.kept.get(endpoint);
    if (kept !== undefined && kept <= block && block < kept + PRUNABLE_BLOCKS) return;
    if (await isPruned((method, params) => endpoint.ask(method, params, signal), block, final)) {
      const message = `the node has pruned the logs of block ${block}. Add an RPC endpoint that keeps older logs.`;
      throw new RelayerError("LOGS_INCOMPLETE", message, { retriable: true, alert: true, context: { block } });
    }
    this.kept.set(endpoint, block);
  }

  /**
   * Reads logs by block hash, for blocks whose bloom filter matches. The hashes form a chain up to a block that a
   * quorum agreed on, so a single endpoint is enough for the earlier headers.
   */
  private async byHash(query: LogQuery, last: VerifiedHeader, signal: AbortSignal): Promise<LogPage> {
    const { address, topics, from } = query;
    const headers = await chainBelow(this.pool, last, from, signal);
    const logs: ChainLog[] = [];
    let size = 0;
    for (const { hash, number, logsBloom } of headers) {
      if (!mayHold(logsBloom, query)) continue;
      const found = await this.ask(
        async (endpoint, abort) => {
          const response = await endpoint.ask("eth_getLogs", [{ address, topics, blockHash: hash }], abort);
          return sortLogs(checkedLogs(endpoint, response, query, number, hash));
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

/** Treats a rate-limited endpoint as unavailable, so that its logs are not requested by block hash instead. */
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

function checkedLogs(
  endpoint: Endpoint,
  response: unknown,
  filter: LogFilter,
  block: bigint,
  blockHash: string,
): readonly ChainLog[] {
  try {
    const logs = parseLogs(response, filter, block, block);
    const stray = logs.find((log) => log.blockHash !== blockHash);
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
