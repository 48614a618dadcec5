import { valuesOf, type LogFilter } from "../../../sdk/chain/logs/logFilter";
import { RelayerError } from "../../errors";
import type { ChainLog } from "../../ports";
import { bytes, fields, list, quantity } from "../endpoints/quantity";

/**
 * Parses an `eth_getLogs` response.
 * @throws `LOGS_INCOMPLETE` if a log does not match the filter or lies outside the block range.
 */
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

/** Parses the log fields that a filter is matched against: the address and the topics. */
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

/** Sorts logs by block and position and removes duplicates. */
export function sortLogs(logs: readonly ChainLog[]): readonly ChainLog[] {
  const unique = new Map(logs.map((log) => [`${log.blockHash}:${log.logIndex}`, log]));
  return [...unique.values()].sort((a, b) =>
    a.blockNumber === b.blockNumber ? a.logIndex - b.logIndex : a.blockNumber < b.blockNumber ? -1 : 1,
  );
}
