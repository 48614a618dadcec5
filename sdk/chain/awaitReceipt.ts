import type { Provider, TransactionReceipt } from "ethers";
import { sleep } from "../sleep";
import { latestBlock, nonceAt, type BlockTransaction } from "./freshReads";
import { NonceSearch, isSameHex } from "./nonceSearch";
import { nodeErrorOf } from "./rpcErrors";

/** A transaction that was broadcast, whatever the response to the broadcast was. */
export interface SentTransaction {
  readonly from: string;
  readonly nonce: number;
  /** Null for a contract creation. */
  readonly to: string | null;
  readonly data: string;
  /** In wei. */
  readonly value: bigint;
  /** Undefined if a wallet or a node signed the transaction, and its response was lost. */
  readonly hash?: string | undefined;
  /** The hashes of its earlier versions, which offered lower fees and may still be mined instead. */
  readonly replacedHashes?: readonly string[] | undefined;
  /** The number of the latest block before the broadcast. */
  readonly afterBlock: number;
  /** The error with which the broadcast ended, unless the transaction is known to have arrived. */
  readonly error?: unknown;
}

export interface WaitOptions {
  /** Prints the hash at once, and a reminder every 30 seconds. */
  readonly say?: ((line: string) => void) | undefined;
  /** The number of blocks to wait for, including the transaction's own. The default is 1. */
  readonly confirmations?: number;
  /** Set to true to wait for a finalized block instead of a number of confirmations. */
  readonly needsFinality?: boolean;
  /** Milliseconds between two polls. The default is 500. */
  readonly pollMs?: number;
  /** The deadline in milliseconds. The default is 10 minutes. */
  readonly timeoutMs?: number;
}

/**
 * Thrown when a broadcast transaction has not succeeded. After `reverted` and `replaced`, its call has had no effect
 * and never will. After `unknown`, it may have been mined or may still be, so only the same nonce is safe to use again.
 * After `untraced`, the nonce was used so long ago that the endpoint cannot show by which transaction.
 */
export class UnconfirmedError extends Error {
  constructor(
    readonly outcome: "reverted" | "replaced" | "unknown" | "untraced",
    { hash, nonce, from }: Pick<SentTransaction, "hash" | "nonce" | "from">,
    detail: string,
    cause?: unknown,
  ) {
    super(`The transaction ${hash ?? `from ${from}`} with nonce ${nonce} ${detail}.`, { cause });
  }
}

export const hasReverted = (error: unknown): boolean =>
  error instanceof UnconfirmedError && error.outcome === "reverted";

export const POLL_MS = 500;
/** The polling interval for a local chain, in milliseconds. */
export const LOCAL_POLL_MS = 20;
export const TIMEOUT_MS = 600_000;
const REMINDER_MS = 30_000;
/** The nonce is checked less often than the receipt, because it rarely decides the outcome. */
const POLLS_PER_NONCE_CHECK = 4;
/** The number of polls for which a failure must persist, because a reorganization could still undo it. */
const FAILURE_POLLS = 6;
/** The wait ends early after this many checks find the nonce untraced, or unused after a failed broadcast. */
const FRUITLESS_CHECKS = 5;

/**
 * Waits for the outcome of a broadcast, and returns the receipt if the transaction succeeded.
 *
 * Only a receipt shows the outcome. An RPC error never does, so polling continues through every error until the
 * deadline. A used nonce does not either, because one node behind a load balancer can be ahead of another. It only
 * starts a search for the transaction that used the nonce. If that one makes the same call, as it does when a wallet
 * raises the fee, it counts as this transaction.
 * @param whileUnmined Is called after every fourth poll while the nonce is unused, and returns the transaction to
 * watch from then on.
 * @throws {@link UnconfirmedError}, and no other error.
 */
export async function awaitReceipt(
  provider: Provider,
  first: SentTransaction,
  options: WaitOptions,
  whileUnmined?: () => Promise<SentTransaction>,
): Promise<TransactionReceipt> {
  const { say, pollMs = POLL_MS, timeoutMs = TIMEOUT_MS } = options;
  const deadline = performance.now() + timeoutMs;
  const search = new NonceSearch(provider, first.from, first.afterBlock);
  let sent = first;
  let lastError = sent.error;
  let unusedChecksLeft = lastError === undefined ? Infinity : FRUITLESS_CHECKS;
  let failurePolls = 0;

  const note = (error: unknown): undefined => {
    lastError = error;
  };
  const findReceipt = async (): Promise<TransactionReceipt | undefined> => {
    for (const hash of new Set([...hashesOf(sent), search.found?.hash])) {
      const receipt = hash === undefined ? undefined : await settledReceipt(provider, hash, options).catch(note);
      if (receipt !== undefined) return receipt;
    }
    return undefined;
  };
  const checkNonce = async (): Promise<void> => {
    if (unusedChecksLeft < Infinity) {
      const isUsed = (await nonceAt(provider, sent.from, "pending")) > sent.nonce;
      unusedChecksLeft = isUsed ? Infinity : unusedChecksLeft - 1;
    }
    const isMined = await search.check(sent.nonce);
    if (!isMined && unusedChecksLeft === Infinity) sent = (await whileUnmined?.()) ?? sent;
  };
  const isOver = (): boolean =>
    unusedChecksLeft === 0 || performance.now() >= deadline || Reflect.get(provider, "destroyed") === true;

  const waiting = (): string =>
    `  waiting for transaction ${sent.hash ?? `from ${sent.from}`} with nonce ${sent.nonce}`;
  say?.(waiting());
  const reminder = setInterval(() => say?.(waiting() + reasonOf(lastError)), REMINDER_MS);
  try {
    for (let polls = 1; polls === 1 || !isOver(); polls++) {
      const receipt = await findReceipt();
      if (receipt === undefined) {
        if (polls % POLLS_PER_NONCE_CHECK === 0) await checkNonce().catch(note);
        if (search.untracedChecks === FRUITLESS_CHECKS) throw new UnconfirmedError("untraced", sent, UNTRACED);
      } else {
        const isOwn = hashesOf(sent).includes(receipt.hash) || isSameCall(search.found, sent);
        if (isOwn && receipt.status === 1) return receipt;
        failurePolls += 1;
        if (failurePolls === FAILURE_POLLS) {
          throw isOwn
            ? new UnconfirmedError("reverted", { ...sent, hash: receipt.hash }, "reverted")
            : new UnconfirmedError("replaced", sent, `was replaced by ${receipt.hash}`);
        }
      }
      await sleep(pollMs);
    }
  } finally {
    clearInterval(reminder);
  }
  const state = isSameCall(search.found, sent) ? "is in a block, but is not confirmed yet" : "has no receipt yet";
  throw new UnconfirmedError("unknown", sent, `${state}${reasonOf(lastError)}, and may still succeed`, lastError);
}

const UNTRACED = "has no receipt, and the RPC endpoint no longer shows which transaction has used that nonce";

/** Returns the known hashes of a transaction's versions, newest first. */
export function hashesOf({ hash, replacedHashes = [] }: SentTransaction): readonly string[] {
  return hash === undefined ? replacedHashes : [hash, ...replacedHashes];
}

/** Returns a transaction's receipt once its block is deep enough. */
async function settledReceipt(
  provider: Provider,
  hash: string,
  { confirmations = 1, needsFinality = false }: WaitOptions,
): Promise<TransactionReceipt | undefined> {
  // The block is read first, so that the receipt is known to have survived until then.
  let settledBlock = Infinity;
  if (needsFinality) settledBlock = (await provider.getBlock("finalized"))?.number ?? 0;
  else if (confirmations > 1) settledBlock = (await latestBlock(provider)) - confirmations + 1;
  const receipt = await provider.getTransactionReceipt(hash);
  const isValid = receipt?.hash === hash && receipt.status != null;
  return isValid && receipt.blockNumber <= settledBlock ? receipt : undefined;
}

function isSameCall(mined: BlockTransaction | undefined, { to, data, value }: SentTransaction): boolean {
  return (
    mined !== undefined && isSameHex(mined.to, to) && isSameHex(mined.input, data) && BigInt(mined.value) === value
  );
}

const reasonOf = (error: unknown): string => (error === undefined ? "" : ` (${nodeErrorOf(error).message})`);
