import { setTimeout as delay } from "node:timers/promises";
import {
  NonceManager,
  toQuantity,
  type JsonRpcApiProvider,
  type Provider,
  type Signer,
  type TransactionRequest,
  type TransactionResponse,
} from "ethers";
import { classifyRejection, minPriceOf, type BroadcastRejection } from "../../protocol/broadcastError";
import { lostEndpoint, nodeErrorOf } from "../rpcErrors";

/** A transaction with a fixed nonce. However often it is sent, it can be mined only once. */
export type FixedTransaction = TransactionRequest & {
  readonly to: string;
  readonly data: string;
  readonly value?: bigint;
  readonly nonce: number;
};

export interface SendOptions {
  readonly signer: Signer;
  readonly provider: Provider;
  /** Milliseconds between two polls, and before the first retry. */
  readonly pollMs: number;
  /** Called with the node's error message before each retry. */
  readonly onRetry?: (reason: string) => void | Promise<void>;
}

/** Thrown when a transaction pool has rejected a transaction, and waiting has not helped or cannot help. */
export class TransactionRejected extends Error {
  constructor(
    readonly kind: Exclude<BroadcastRejection, "other">,
    message: string,
    cause: unknown,
  ) {
    super(message, { cause });
  }
}

/** Number of attempts. The pause between them doubles up to 64 polls, so with polls of 500 ms they take 4 minutes. */
const ATTEMPTS = 12;
const MAX_PAUSE_POLLS = 64;
/** Number of attempts while the endpoint does not respond at all. */
const UNANSWERED_ATTEMPTS = 5;
/** Number of polls for which a pending transaction with the same nonce is awaited. */
const MAX_POLLS = 1_200;
/** Number of blocks that are searched for it. A slow endpoint may never catch up with the chain, and so never be polled. */
const MAX_BLOCKS = 2_400;

/**
 * Sends a transaction, and repeats it with the same nonce and fees while the node's transaction pool rejects it for a
 * temporary reason, such as a full pool or the limit of one pending transaction per EIP-7702 account.
 *
 * A failed attempt may still have reached the pool, for example if its response was lost. So if the nonce turns out to
 * be used, this waits for that transaction to be mined, and returns it if it makes the same call.
 * @throws {@link TransactionRejected} for an error of the transaction pool. Other errors are rethrown.
 */
export async function sendOnce(options: SendOptions, transaction: FixedTransaction): Promise<TransactionResponse> {
  const { signer, provider, pollMs, onRetry } = options;
  const start = await provider.getBlockNumber();
  let unanswered = 0;
  for (let attempt = 1; ; attempt++) {
    try {
      return await signer.sendTransaction(transaction);
    } catch (error) {
      const { kind, message, isTemporary } = diagnose(error);
      if (kind === "other" && attempt === 1) throw error;
      // A nonce manager chooses nonces itself, and has counted this attempt.
      if (signer instanceof NonceManager) signer.reset();
      if (isTemporary) await delay(pollMs * Math.min(2 ** (attempt - 1), MAX_PAUSE_POLLS));
      const next = await signer.getNonce("pending").catch(() => 0);
      if (kind === "known" || kind === "nonceUsed" || next > transaction.nonce) {
        const mined = await findMined(options, transaction, start);
        if (mined !== undefined) return mined;
        throw new TransactionRejected("nonceUsed", message, error);
      }
      if (kind === "unanswered") unanswered += 1;
      if (!isTemporary || attempt === ATTEMPTS || unanswered === UNANSWERED_ATTEMPTS) {
        throw kind === "unanswered" || kind === "other" ? error : new TransactionRejected(kind, message, error);
      }
      await onRetry?.(message);
    }
  }
}

function diagnose(error: unknown) {
  const { code, message } = nodeErrorOf(error);
  // Only errors from the node count. An external wallet's errors arrive wrapped, and the wallet may still be waiting
  // for its user, who must not be asked twice.
  if (code === undefined) {
    const isLost = lostEndpoint(error) !== undefined && (error as Error).cause === undefined;
    return { kind: isLost ? "unanswered" : "other", message, isTemporary: isLost } as const;
  }
  // A signer may estimate the gas first, and the reason for a revert can contain any words.
  const kind = /revert/i.test(message) ? "other" : classifyRejection({ code, message });
  // A minimum that the node names is part of its configuration. Other price errors last only while the pool is full.
  const isOutbid = kind === "underpriced" && minPriceOf({ message }) === undefined;
  return { kind, message, isTemporary: isOutbid || kind === "busy" || kind === "reserved" || kind === "nonceAhead" };
}

interface BlockTransaction {
  readonly hash: string;
  readonly from: string;
  readonly to: string | null;
  readonly nonce: string;
  readonly input: string;
  readonly value: string;
}

/**
 * Searches the blocks after `start` for the transaction with this nonce. Its hash is unknown, because a signer reveals
 * the hash only after a successful broadcast. Returns undefined if it makes another call, or does not appear.
 */
async function findMined(
  { signer, provider, pollMs }: SendOptions,
  { to, data, value = 0n, nonce }: FixedTransaction,
  start: number,
): Promise<TransactionResponse | undefined> {
  const sender = (await signer.getAddress()).toLowerCase();
  let number = start + 1;
  let pollsSinceMined = 0;
  // A few more polls follow once the nonce is mined, because a node behind a load balancer may lack the newest blocks.
  for (let polls = 0; polls < MAX_POLLS && pollsSinceMined < ATTEMPTS && number <= start + MAX_BLOCKS;) {
    // A failed request counts as a poll. Throwing its error would hide that the transaction may have been sent.
    const block = (await (provider as JsonRpcApiProvider)
      .send("eth_getBlockByNumber", [toQuantity(number), true])
      .catch(() => null)) as { readonly transactions: readonly BlockTransaction[] } | null;
    const found = block?.transactions.find(
      (each) => each.from.toLowerCase() === sender && Number(each.nonce) === nonce,
    );
    if (found !== undefined) {
      const isSameCall = found.to?.toLowerCase() === to.toLowerCase() && found.input === data.toLowerCase();
      if (!isSameCall || BigInt(found.value) !== value) return undefined;
      const mined = await provider.getTransaction(found.hash).catch(() => null);
      if (mined !== null) return mined;
    } else if (block !== null) {
      number += 1;
      continue;
    }
    polls += 1;
    if ((await provider.getTransactionCount(sender, "latest").catch(() => 0)) > nonce) pollsSinceMined += 1;
    await delay(pollMs);
  }
  return undefined;
}
