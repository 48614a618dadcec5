import { setTimeout as delay } from "node:timers/promises";
import { within } from "../../async/abort";
import { ResponseTooLargeError } from "../../http/httpRequest";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import type { Endpoint } from "../endpoints/endpointPool";
import { bytes, fields, list, toQuantity } from "../endpoints/quantity";
import { BLOCK_BYTES } from "../endpoints/rpc";
import { filteredFields, matches } from "./logQuery";
import { rejectionOf } from "./logRejection";

/**
 * Timeout for reading one block's receipts. It is needed because the endpoint controls how many transactions it
 * reports.
 */
const BLOCK_MS = 60_000;
const RECEIPTS_AT_ONCE = 4;
/**
 * Delay before retrying a rate-limited request. Restarting the whole block instead would hit the same limit every time.
 */
const PAUSE_MS = 500;

/**
 * Reads a block's logs from its receipts, fetching them all at once if possible and otherwise one by one.
 * @returns The unvalidated logs that `eth_getLogs` would have returned.
 * @throws If a receipt is missing, `TimedOut` after a minute, or `ResponseTooLargeError` if there are more logs than a
 * block can hold.
 */
export function receiptLogs(
  endpoint: Pick<Endpoint, "ask">,
  filter: LogFilter,
  block: bigint,
  signal: AbortSignal,
): Promise<readonly unknown[]> {
  return within(BLOCK_MS, signal, async (limited) => {
    const logs: unknown[] = [];
    let size = 0;
    for await (const receipt of receiptsOf(endpoint, toQuantity(block), limited)) {
      for (const log of list(fields(receipt, "receipt").logs, "logs")) {
        if (!matches(filteredFields(fields(log, "log")), filter)) continue;
        size += JSON.stringify(log).length;
        if (size > BLOCK_BYTES) throw new ResponseTooLargeError(BLOCK_BYTES);
        logs.push(log);
      }
    }
    return logs;
  });
}

async function* receiptsOf(
  endpoint: Pick<Endpoint, "ask">,
  block: string,
  signal: AbortSignal,
): AsyncGenerator<unknown> {
  // The method may be unsupported, its response may be too large, or a pruned node may return an empty list.
  const all = await endpoint.ask("eth_getBlockReceipts", [block], signal).catch(() => undefined);
  if (Array.isArray(all) && all.length > 0) return yield* all;
  const ask = async (method: string, ...params: readonly unknown[]): Promise<unknown> => {
    for (;;) {
      try {
        return await endpoint.ask(method, params, signal);
      } catch (error) {
        if (rejectionOf(error) !== "rate limit") throw error;
        await delay(PAUSE_MS, undefined, { signal });
      }
    }
  };
  const { transactions } = fields(await ask("eth_getBlockByNumber", block, false), "block");
  const hashes = list(transactions, "transactions").map((hash) => bytes(hash, "transaction", 32));
  for (let at = 0; at < hashes.length; at += RECEIPTS_AT_ONCE) {
    const some = hashes.slice(at, at + RECEIPTS_AT_ONCE);
    // Wait for all requests, so that one that is retrying after a rate limit cannot outlive the timeout.
    for (const asked of await Promise.allSettled(some.map((hash) => ask("eth_getTransactionReceipt", hash)))) {
      if (asked.status === "rejected") throw asked.reason;
      yield asked.value;
    }
  }
}
