import { ResponseTooLargeError } from "../../http/httpRequest";
import { RelayerError } from "../../errors";
import type { ChainLog, LogFilter } from "../../ports";
import { bytes, fields, list, quantity } from "../endpoints/quantity";
import { RpcError } from "../endpoints/rpc";

/** Parses an answer to `eth_getLogs`; throws LOGS_INCOMPLETE on a log outside the filter. */
export function parseLogs(response: unknown, filter: LogFilter, from: bigint, to: bigint): readonly ChainLog[] {
  const logs: ChainLog[] = [];
  for (const raw of list(response, "logs")) {
    const entry = fields(raw, "log");
    if (entry.removed === true) continue;
    const log = {
      ...filteredFields(entry),
      data: bytes(entry.data, "log data"),
      blockNumber: quantity(entry.blockNumber, "log block"),
      blockHash: bytes(entry.blockHash, "log block hash", 32),
      transactionHash: bytes(entry.transactionHash, "log transaction", 32),
      logIndex: Number(quantity(entry.logIndex, "log index")),
    };
    if (!matches(log, filter) || log.blockNumber < from || log.blockNumber > to) {
      throw new RelayerError("LOGS_INCOMPLETE", "the endpoint returned a log that does not match the filter", {
        retriable: true,
        alert: true,
        context: { address: log.address, blockNumber: log.blockNumber, logIndex: log.logIndex },
      });
    }
    logs.push(log);
  }
  return logs;
}

/** Parses the fields of a log that a filter names. */
export function filteredFields(entry: Readonly<Record<string, unknown>>): Pick<ChainLog, "address" | "topics"> {
  return {
    address: bytes(entry.address, "log address", 20),
    topics: list(entry.topics, "log topics").map((topic) => bytes(topic, "topic", 32)),
  };
}

export function matches(log: Pick<ChainLog, "address" | "topics">, { address, topics }: LogFilter): boolean {
  return (
    valuesOf(address).includes(log.address) &&
    topics.every((wanted, index) => {
      const found = log.topics[index];
      return wanted === null || (found !== undefined && valuesOf(wanted).includes(found));
    })
  );
}

/** Accepted values of a topic position, in lowercase. */
export function valuesOf(wanted: string | readonly string[]): readonly string[] {
  return (typeof wanted === "string" ? [wanted] : wanted).map((value) => value.toLowerCase());
}

/** Sorts logs by block and position and removes duplicates. */
export function sortLogs(logs: readonly ChainLog[]): readonly ChainLog[] {
  const unique = new Map(logs.map((log) => [`${log.blockHash}:${log.logIndex}`, log]));
  return [...unique.values()].sort((a, b) =>
    a.blockNumber === b.blockNumber ? a.logIndex - b.logIndex : a.blockNumber < b.blockNumber ? -1 : 1,
  );
}

/** Error texts of rate limits, for which a smaller range is no remedy. */
const TOO_OFTEN = /rate.?limit|request (rate|count)|too many requests|per second|capacity/i;
const TOO_MUCH = /range|limit|exceed|too (many|large|wide|big)|more than|response size|time.?out|timed out/i;
/** HTTP statuses, and timeouts, that may mean an overloaded endpoint or a range that is too large. */
const BUSY_OR_TOO_MUCH: ReadonlySet<unknown> = new Set([500, 502, 503, 504, "timeout"]);

/**
 * Reason for which an endpoint did not return logs for a range. Error texts differ by node software.
 * - `size`: it answers for fewer blocks.
 * - `size or load`: it may answer for fewer blocks; another endpoint may answer for all of them.
 * - `load`: it answers for the same range later.
 * - `other`: a smaller range is no remedy.
 */
export function rejectionOf(error: unknown): "size" | "size or load" | "load" | "other" {
  if (error instanceof ResponseTooLargeError) return "size";
  if (error instanceof RpcError) {
    if (error.code === 429 || TOO_OFTEN.test(error.message)) return "load";
    return error.code === -32005 || TOO_MUCH.test(error.message) ? "size" : "other";
  }
  if (!(error instanceof RelayerError)) return "other";
  const { status } = error.context;
  if (status === 413) return "size";
  if (status === 429) return "load";
  return BUSY_OR_TOO_MUCH.has(status) ? "size or load" : "other";
}
