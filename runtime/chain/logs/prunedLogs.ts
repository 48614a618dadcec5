import { fields, toQuantity } from "../endpoints/quantity";
import type { Ask } from "../endpoints/rpc";
import { rejectionOf } from "./logRejection";

/** Number of consecutive headers that are searched for a block with logs. On BSC, nearly every block has some. */
const SEARCHED_BLOCKS = 4n;
const HEADER = "eth_getBlockByNumber";
const EMPTY_BLOOM = /^0x0*$/;

/**
 * Returns true if an endpoint demonstrably lacks the logs of a block.
 *
 * Some pruned nodes answer `eth_getLogs` with an empty list instead of an error. To tell that from a range without
 * matches, this takes a block whose bloom filter shows that it has logs, and requests them without a filter. Nodes prune
 * their oldest blocks first, so the result for the first block of a range holds for the whole range.
 * @param last The newest block that may be examined.
 * @throws If the endpoint is rate limited or does not respond.
 */
export async function isPruned(ask: Ask, block: bigint, last: bigint): Promise<boolean> {
  /** Returns null if the node lacks the data, and undefined if it rejects the request for another reason. */
  const read = (method: string, ...params: readonly unknown[]): Promise<unknown> =>
    ask(method, params).catch((error: unknown) => {
      const kind = rejectionOf(error);
      if (kind === "rate limit" || (kind !== "pruned" && kind !== "rejected" && method === HEADER)) throw error;
      return kind === "pruned" ? null : undefined;
    });
  for (let number = block; number < block + SEARCHED_BLOCKS && number <= last; number++) {
    const tag = toQuantity(number);
    const header = await read(HEADER, tag, false);
    if (header === null) return true;
    if (header === undefined || EMPTY_BLOOM.test(String(fields(header, "block").logsBloom ?? "0x"))) continue;
    let found = await read("eth_getLogs", { fromBlock: tag, toBlock: tag });
    // Some providers require an address in every filter.
    if (found === undefined) found = await read("eth_getBlockReceipts", tag);
    return found === null || (Array.isArray(found) && found.length === 0);
  }
  return false;
}
