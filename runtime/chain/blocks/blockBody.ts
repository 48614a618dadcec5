import type { BlockBody, BlockCall } from "../../ports";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import { parseLogs } from "../logs/logQuery";
import { bytes, fields, list, quantity, toQuantity } from "../endpoints/quantity";
import type { Ask } from "../endpoints/rpc";

/** Transactions that are requested from an endpoint concurrently. */
const CONCURRENT = 16;

/** Parses a block with transactions from `eth_getBlockByNumber`. Unverified. */
export function parseBody(raw: unknown): BlockBody {
  const { number, timestamp, transactions } = fields(raw, "block");
  return {
    number: quantity(number, "block number"),
    timestamp: quantity(timestamp, "timestamp"),
    calls: list(transactions, "transactions").map(parseCall),
  };
}

function parseCall(raw: unknown): BlockCall {
  const { hash, from, to, input, blobVersionedHashes } = fields(raw, "transaction");
  return {
    hash: bytes(hash, "transaction hash", 32),
    from: bytes(from, "sender", 20),
    to: to === null || to === undefined ? undefined : bytes(to, "receiver", 20),
    input: bytes(input, "input"),
    blobHashes: list(blobVersionedHashes ?? [], "blob hashes").map((blob) => bytes(blob, "blob hash", 32)),
  };
}

/** Reads a whole block. */
export async function wholeBody(ask: Ask, number: bigint): Promise<BlockBody> {
  return parseBody(await ask("eth_getBlockByNumber", [toQuantity(number), true]));
}

/** Reads only those transactions of a block that emitted logs matching `emitted`, in order. */
export async function emittingBody(ask: Ask, number: bigint, emitted: LogFilter): Promise<BlockBody> {
  const block = toQuantity(number);
  const [header, logs] = await Promise.all([
    ask("eth_getBlockByNumber", [block, false]),
    ask("eth_getLogs", [{ ...emitted, fromBlock: block, toBlock: block }]),
  ]);
  const { timestamp } = fields(header, "block");
  const found = parseLogs(logs, emitted, number, number).map(({ transactionHash }) => transactionHash);
  const hashes = [...new Set(found)];
  const calls: BlockCall[] = [];
  for (let at = 0; at < hashes.length; at += CONCURRENT) {
    const some = hashes.slice(at, at + CONCURRENT);
    calls.push(
      ...(await Promise.all(some.map(async (hash) => parseCall(await ask("eth_getTransactionByHash", [hash]))))),
    );
  }
  return { number, timestamp: quantity(timestamp, "timestamp"), calls };
}
