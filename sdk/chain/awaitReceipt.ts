import { toQuantity, type JsonRpcApiProvider, type Provider, type TransactionReceipt } from "ethers";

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
  readonly hash: string | undefined;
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
  /** Milliseconds between two polls. The default is 500. */
  readonly pollMs?: number;
  /** The deadline in milliseconds. The default is 10 minutes. */
  readonly timeoutMs?: number;
}

/**
 * Thrown when a broadcast transaction has not succeeded. After `reverted` and `replaced`, its call has had no effect
 * and never will. After `unknown`, it may have been mined or may still be, so only the same nonce is safe to use again.
 */
export class UnconfirmedError extends Error {
  constructor(
    readonly outcome: "reverted" | "replaced" | "unknown",
    { hash, nonce, from }: SentTransaction,
    detail: string,
    cause?: unknown,
  ) {
    super(`The transaction ${hash ?? `from ${from}`} with nonce ${nonce} ${detail}.`, { cause });
  }
}

export const POLL_MS = 500;
export const TIMEOUT_MS = 600_000;
const REMINDER_MS = 30_000;
/** The nonce is checked less often than the receipt, because it rarely decides the outcome. */
const POLLS_PER_NONCE_CHECK = 4;
/** The number of polls for which a failure must persist, because a reorganization could still undo it. */
const FAILURE_POLLS = 6;
/** After a failed broadcast, the wait ends early once the endpoint has reported the nonce as unused this often. */
const UNUSED_CHECKS = 5;

/**
 * Waits for the outcome of a broadcast, and returns the receipt if the transaction succeeded. The tasks, the deployment
 * and the SDK's command all wait with this function.
 *
 * Only a receipt shows the outcome. An RPC error never does, so polling continues through every error until the
 * deadline. A used nonce does not either, because one node behind a load balancer can be ahead of another. It only
 * starts a search for the transaction that used the nonce. If that one makes the same call, as it does when a wallet
 * raises the fee, it counts as this transaction.
 * @throws {@link UnconfirmedError}, and no other error.
 */
export async function awaitReceipt(
  provider: Provider,
  sent: SentTransaction,
  { say, confirmations = 1, pollMs = POLL_MS, timeoutMs = TIMEOUT_MS }: WaitOptions,
): Promise<TransactionReceipt> {
  const { from, nonce, hash } = sent;
  const deadline = performance.now() + timeoutMs;
  let lastError = sent.error;
  let unusedChecksLeft = lastError === undefined ? Infinity : UNUSED_CHECKS;
  let nextBlock = sent.afterBlock + 1;
  let mined: BlockTransaction | undefined;
  let failurePolls = 0;

  const receiptOf = async (wanted: string | undefined): Promise<TransactionReceipt | undefined> => {
    if (wanted === undefined) return undefined;
    // The block number is read first, so that the receipt is known to have survived that many blocks.
    const head = confirmations > 1 ? await provider.getBlockNumber() : Infinity;
    const receipt = await provider.getTransactionReceipt(wanted);
    const isValid = receipt?.hash === wanted && receipt.status != null;
    return isValid && head - receipt.blockNumber + 1 >= confirmations ? receipt : undefined;
  };
  const checkNonce = async (): Promise<void> => {
    if (unusedChecksLeft < Infinity) {
      const isUsed = (await provider.getTransactionCount(from, "pending")) > nonce;
      unusedChecksLeft = isUsed ? Infinity : unusedChecksLeft - 1;
    }
    const head = await provider.getBlockNumber();
    if ((await provider.getTransactionCount(from, head)) <= nonce) nextBlock = head + 1;
    for (; nextBlock <= head && performance.now() < deadline; nextBlock++) {
      mined = await findInBlock(provider, nextBlock, sent);
      if (mined !== undefined) return;
    }
  };
  const note = (error: unknown): undefined => {
    lastError = error;
  };

  const waiting = `  waiting for transaction ${hash ?? `from ${from}`} with nonce ${nonce}`;
  say?.(waiting);
  const reminder = setInterval(() => say?.(waiting + reasonOf(lastError)), REMINDER_MS);
  try {
    for (let polls = 1; unusedChecksLeft > 0 && performance.now() < deadline; polls++) {
      const receipt = (await receiptOf(hash).catch(note)) ?? (await receiptOf(mined?.hash).catch(note));
      if (receipt === undefined) {
        if (polls % POLLS_PER_NONCE_CHECK === 0) await checkNonce().catch(note);
      } else {
        const isOwn = receipt.hash === hash || (mined !== undefined && isSameCall(mined, sent));
        if (isOwn && receipt.status === 1) return receipt;
        failurePolls += 1;
        if (failurePolls === FAILURE_POLLS) {
          throw isOwn
            ? new UnconfirmedError("reverted", { ...sent, hash: receipt.hash }, "reverted")
            : new UnconfirmedError("replaced", sent, `was replaced by ${receipt.hash}`);
        }
      }
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  } finally {
    clearInterval(reminder);
  }
  throw new UnconfirmedError("unknown", sent, `has no receipt yet${reasonOf(lastError)}, but may be mined`, lastError);
}

/** A transaction as JSON-RPC returns it, in lowercase hex. */
type BlockTransaction = Readonly<Record<"hash" | "from" | "nonce" | "input" | "value", string>> & {
  readonly to?: string | null;
};

/** Uses raw JSON-RPC, because ethers rejects a whole block if it cannot parse one of its transactions. */
async function findInBlock(
  provider: Provider,
  number: number,
  { from, nonce }: SentTransaction,
): Promise<BlockTransaction | undefined> {
  const block = await (provider as JsonRpcApiProvider).send("eth_getBlockByNumber", [toQuantity(number), true]);
  const transactions: readonly BlockTransaction[] = block.transactions;
  return transactions.find((each) => isSameHex(each.from, from) && Number(each.nonce) === nonce);
}

const isSameHex = (first: string | null | undefined, second: string | null): boolean =>
  first?.toLowerCase() === second?.toLowerCase();

const isSameCall = (mined: BlockTransaction, { to, data, value }: SentTransaction): boolean =>
  isSameHex(mined.to, to) && isSameHex(mined.input, data) && BigInt(mined.value) === value;

function reasonOf(error: unknown): string {
  if (error === undefined) return "";
  const wrapper = error as Error & { readonly error?: Error; readonly shortMessage?: string };
  // The full message of an ethers error contains the request's URL, which may have an API key.
  return ` (${wrapper.error?.message ?? wrapper.shortMessage ?? wrapper.message})`;
}
