import { setTimeout as delay } from "node:timers/promises";
import {
  NonceManager,
  isError,
  isHexString,
  keccak256,
  type JsonRpcApiProvider,
  type Provider,
  type Signer,
  type TransactionReceipt,
  type TransactionRequest,
} from "ethers";
import { classifyRejection, minPriceOf, type BroadcastRejection } from "../../protocol/broadcastError";
import { POLL_MS, awaitReceipt, type SentTransaction, type WaitOptions } from "../../sdk/chain/awaitReceipt";
import { DeploymentError } from "../deploymentError";
import { lostEndpoint, nodeErrorOf } from "../rpcErrors";
import type { Fees } from "./gasPrice";
import { NoWalletResponseError, signOrSend } from "./signOrSend";

/** A transfer or a contract call. The gas limit defaults to the estimate, and the nonce to the account's next one. */
export type Request = Pick<TransactionRequest, "gasLimit"> & {
  readonly to: string;
  readonly data?: string;
  /** In wei. */
  readonly value?: bigint;
  readonly nonce?: number;
};

export interface SendOptions extends WaitOptions {
  /** Returns the gas fees to offer. If omitted, the signer chooses them. */
  readonly fees?: (() => Promise<Fees>) | undefined;
}

/** Thrown when a transaction pool has rejected a transaction, and waiting has not helped or cannot help. */
export class TransactionRejected extends Error {
  constructor(
    readonly kind: Exclude<BroadcastRejection, "other" | "known" | "busy">,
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

/**
 * Sends one transaction at most once, prints its hash, and returns its receipt once it has succeeded.
 *
 * The broadcast is repeated with the same nonce and fees while the endpoint does not respond, or while its pool rejects
 * the transaction for a temporary reason, such as the limit of one pending transaction per EIP-7702 account. Then
 * {@link awaitReceipt} waits for the outcome through any RPC errors.
 *
 * A program that can be killed and rerun should call `awaitPending` before it reads what is left to do.
 * @example
 * ```ts
 * const receipt = await sendAndConfirm(wallet, { to, value }, { say: console.log });
 * ```
 * @throws `UnconfirmedError` if the transaction reverted or was replaced, or if its outcome is still unknown at the
 * deadline.
 * @throws {@link TransactionRejected} if the pool refused it. Any other error is the signer's or a failed simulation's,
 * and means that nothing was paid.
 */
export async function sendAndConfirm(
  signer: Signer,
  request: Request,
  options: SendOptions = {},
): Promise<TransactionReceipt> {
  const provider = providerOf(signer);
  const { to, data = "0x", value = 0n, gasLimit = null, nonce = await signer.getNonce("pending") } = request;
  const from = await signer.getAddress();
  const transaction = { to, data, value, gasLimit, nonce, ...(await options.fees?.()) };
  const afterBlock = await provider.getBlockNumber();
  const result = await broadcast(signer, transaction, afterBlock, options);
  return awaitReceipt(provider, { from, nonce, to, data, value, afterBlock, ...result }, options);
}

/** Returns a signer's provider. Throws a `DeploymentError` if it has none. */
export function providerOf({ provider }: Signer): Provider {
  if (provider === null) throw new DeploymentError("The signer is not connected to a provider.");
  return provider;
}

/** Broadcasts a transaction. Throws only if no attempt can have reached the pool. */
async function broadcast(
  signer: Signer,
  transaction: TransactionRequest & { readonly nonce: number },
  afterBlock: number,
  { say, pollMs = POLL_MS }: SendOptions,
): Promise<Pick<SentTransaction, "hash" | "error"> & { readonly nonce?: number }> {
  const isNonceUsed = async (block: number | "pending"): Promise<boolean> =>
    (await signer.getNonce(block).catch(() => 0)) > transaction.nonce;
  let raw: string | undefined;
  let hash: string | undefined;
  let mayHaveArrived = false;
  let unanswered = 0;
  for (let attempt = 1; ; attempt++) {
    try {
      if (raw === undefined) {
        const signed = await signOrSend(signer, transaction);
        if (!("raw" in signed)) {
          hash = isHexString(signed.hash, 32) ? signed.hash.toLowerCase() : undefined;
          return { hash, nonce: signed.nonce ?? transaction.nonce };
        }
        raw = signed.raw;
        hash = keccak256(raw);
      }
      await (signer.provider as JsonRpcApiProvider).send("eth_sendRawTransaction", [raw]);
      return { hash };
    } catch (error) {
      const { kind, message, isTemporary } = diagnose(error, raw !== undefined);
      // A nonce manager chooses nonces itself, and has counted this attempt.
      if (signer instanceof NonceManager) signer.reset();
      if (kind === "reverted" && attempt === 1) throw error;
      if (isTemporary) await delay(pollMs * Math.min(2 ** (attempt - 1), MAX_PAUSE_POLLS));
      if (kind === "known" || kind === "nonceUsed" || (await isNonceUsed("pending"))) {
        // An earlier transaction can have the same hash as this one, and its receipt would pass for this one's.
        if (await isNonceUsed(afterBlock)) throw new TransactionRejected("nonceUsed", message, error);
        return { hash };
      }
      if (kind === "unanswered") unanswered += 1;
      const isLast = !isTemporary || attempt === ATTEMPTS || unanswered === UNANSWERED_ATTEMPTS;
      if (mayHaveArrived || kind === "unanswered" || kind === "busy" || kind === "other") {
        mayHaveArrived = true;
        if (isLast) return { hash, error };
      } else if (isLast) {
        throw kind === "signer" || kind === "reverted" ? error : new TransactionRejected(kind, message, error);
      }
      say?.(`  not accepted yet (${message}), so sending it again`);
    }
  }
}

/** @param isSigned True if the error is from the broadcast of a signed transaction, and so cannot be the signer's. */
function diagnose(error: unknown, isSigned: boolean) {
  const { code, message } = nodeErrorOf(error);
  // The wallet may still be waiting for its user, who must not be asked twice.
  if (error instanceof NoWalletResponseError) return { kind: "other", message, isTemporary: false } as const;
  // A signer may estimate the gas first, and the reason for a revert can contain any words.
  if (/revert/i.test(message)) return { kind: "reverted", message, isTemporary: false } as const;
  if (code === undefined) {
    // An external wallet's errors arrive wrapped, so they have a cause.
    const isLost = lostEndpoint(error) !== undefined && (error as Error).cause === undefined;
    const isUnanswered = isSigned || isLost || isError(error, "SERVER_ERROR");
    return { kind: isUnanswered ? "unanswered" : "signer", message, isTemporary: isUnanswered } as const;
  }
  const kind = classifyRejection({ code, message });
  // A minimum that the node names is part of its configuration. Other price errors last only while the pool is full.
  const isOutbid = kind === "underpriced" && minPriceOf({ message }) === undefined;
  return { kind, message, isTemporary: isOutbid || kind === "busy" || kind === "reserved" || kind === "nonceAhead" };
}
