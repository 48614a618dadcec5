import type { Endpoint, EndpointPool } from "../chain/endpoints/endpointPool";
import { bytes, fields, list, quantity, toQuantity } from "../chain/endpoints/quantity";
import type { TransactionOutcome } from "../ports";
import type { TransactionAttempt, TransactionRow } from "./transactionStore";

/**
 * Number of recent blocks searched for the block that used a nonce. Nodes keep the state of only recent blocks (128 on
 * BSC).
 */
const RETAINED_STATES = 120n;

export interface Receipt {
  readonly kind: TransactionAttempt["kind"];
  readonly mined: TransactionOutcome;
  /** True if most endpoints returned the same receipt. */
  readonly isAgreed: boolean;
}

/**
 * Looks up the receipts of a stored transaction's attempts, and determines which transaction used a nonce. No single
 * RPC endpoint is trusted.
 */
export class Receipts {
  constructor(
    private readonly pool: EndpointPool,
    private readonly address: string,
  ) {}

  /** Receipt of the row's mined attempt, searched newest first; undefined if no endpoint has one. */
  async find({ attempts }: Pick<TransactionRow, "attempts">, signal: AbortSignal): Promise<Receipt | undefined> {
    for (const { hash, kind } of attempts.toReversed()) {
      const responses = await this.pool.survey((endpoint) => receiptOf(endpoint, hash, signal), signal, wordingOf);
      const [mostCommon] = ranked(responses, wordingOf).filter(([receipt]) => receipt !== undefined);
      if (mostCommon?.[0] !== undefined) {
        return { kind, mined: mostCommon[0], isAgreed: 2 * mostCommon[1] > responses.length };
      }
    }
    return undefined;
  }

  /**
   * Determines which transaction used a stored transaction's nonce, even before a receipt is available.
   * - `foreign`: a majority of endpoints show a different transaction, or no attempt was ever signed with this nonce.
   * - `own`: otherwise, if any endpoint shows one of this transaction's attempts.
   * - `unknown`: neither is the case.
   */
  async userOf(row: TransactionRow, signal: AbortSignal): Promise<"own" | "foreign" | "unknown"> {
    // Nothing was ever signed with this nonce.
    if (!row.attempts.some(({ nonce }) => nonce === row.nonce)) return "foreign";
    const users = await this.pool.survey((endpoint) => this.userAt(endpoint, row, signal), signal);
    const count = (user: string): number => users.filter((each) => each === user).length;
    if (2 * count("foreign") > users.length) return "foreign";
    return count("own") > 0 ? "own" : "unknown";
  }

  private async userAt(
    endpoint: Endpoint,
    { nonce, attempts }: TransactionRow,
    signal: AbortSignal,
  ): Promise<"own" | "foreign" | "unknown"> {
    const hashes = attempts.filter((attempt) => attempt.nonce === nonce).map(({ hash }) => hash);
    for (const hash of hashes.toReversed()) {
      const found = await endpoint.ask("eth_getTransactionByHash", [hash], signal);
      if (found !== null && (fields(found, "transaction").blockNumber ?? null) !== null) return "own";
    }
    // A node's transaction hash index may lag like its receipts, so look in the block that used the nonce.
    const block = await this.blockOf(endpoint, nonce, signal);
    if (block === undefined) return "unknown";
    const body = fields(await endpoint.ask("eth_getBlockByNumber", [toQuantity(block), true], signal), "block");
    const used = list(body.transactions, "transactions")
      .map((each) => fields(each, "transaction"))
      .find(
        (each) => bytes(each.from, "sender") === this.address.toLowerCase() && quantity(each.nonce, "nonce") === nonce,
      );
    if (used === undefined) return "unknown";
    return hashes.includes(bytes(used.hash, "transaction hash", 32)) ? "own" : "foreign";
  }

  /** Recent block in which the account's nonce was used; undefined if older. */
  private async blockOf(endpoint: Endpoint, nonce: bigint, signal: AbortSignal): Promise<bigint | undefined> {
    const isUsedAt = async (block: bigint): Promise<boolean> => {
      const count = await endpoint.ask("eth_getTransactionCount", [this.address, toQuantity(block)], signal);
      return quantity(count, "nonce") > nonce;
    };
    let after = quantity(await endpoint.ask("eth_blockNumber", [], signal), "block number");
    let before = after > RETAINED_STATES ? after - RETAINED_STATES : 0n;
    if (!(await isUsedAt(after)) || (await isUsedAt(before))) return undefined;
    while (after - before > 1n) {
      const middle = (before + after) / 2n;
      if (await isUsedAt(middle)) after = middle;
      else before = middle;
    }
    return after;
  }
}

async function receiptOf(
  endpoint: Endpoint,
  hash: string,
  signal: AbortSignal,
): Promise<TransactionOutcome | undefined> {
  const receipt = await endpoint.ask("eth_getTransactionReceipt", [hash], signal);
  if (receipt === null) return undefined;
  const { status, blockNumber, gasUsed, transactionHash } = fields(receipt, "receipt");
  if (bytes(transactionHash, "receipt hash", 32) !== hash) return undefined;
  return {
    hash,
    succeeded: quantity(status, "receipt status") === 1n,
    blockNumber: quantity(blockNumber, "receipt block"),
    gasUsed: quantity(gasUsed, "receipt gas"),
  };
}

const wordingOf = (outcome: TransactionOutcome | undefined): string =>
  outcome === undefined ? "" : Object.values(outcome).join();

/** Returns the distinct responses with their counts, most frequent first. */
function ranked<Result>(
  responses: readonly Result[],
  wording: (response: Result) => string,
): readonly (readonly [Result, number])[] {
  const counts = new Map<string, readonly [Result, number]>();
  for (const response of responses) {
    const key = wording(response);
    counts.set(key, [response, (counts.get(key)?.[1] ?? 0) + 1]);
  }
  return [...counts.values()].sort(([, a], [, b]) => b - a);
}
