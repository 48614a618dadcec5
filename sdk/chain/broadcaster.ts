import {
  NonceManager,
  Transaction,
  isError,
  isHexString,
  keccak256,
  type Provider,
  type Signer,
  type TransactionRequest,
} from "ethers";
import { classifyRejection, minPriceOf, type BroadcastRejection } from "../../protocol/broadcastError";
import { backoffMs } from "../backoff";
import { sleep } from "../sleep";
import { POLL_MS, hashesOf, type SentTransaction, type WaitOptions } from "./awaitReceipt";
import { CEILING_FACTOR, outbids, priceOf, raised, tipOf, type Fees } from "./fees";
import { broadcastRaw, nonceAt } from "./freshReads";
import { lostEndpoint, nodeErrorOf } from "./rpcErrors";
import { NoWalletResponseError, kindOf, signOrSend } from "./signOrSend";

/** A transaction that may have been broadcast, with all that is needed to find, resend or replace it. */
export interface InFlight extends Omit<SentTransaction, "error"> {
  readonly gasLimit?: bigint | undefined;
  /** The fees of the latest version. Undefined if the signer chooses them, and has not shown them. */
  readonly fees?: Fees | undefined;
  /** The signed bytes of the latest version. Undefined if the signer broadcasts. */
  readonly raw?: string | undefined;
  /** True if a wallet was asked to broadcast it. The wallet may have chosen another nonce. */
  readonly isSentByWallet: boolean;
}

export interface SendOptions extends WaitOptions {
  /** Returns the gas fees to offer now. If omitted, the signer chooses them. */
  readonly fees?: (() => Promise<Fees>) | undefined;
  /** The highest gas price of a replacement, in wei. The default is twice the first price. */
  readonly maxPrice?: bigint | undefined;
  /** Set to true to outbid another transaction that is pending with the same nonce. */
  readonly mayDisplace?: boolean;
  /** Stores the transaction before each version can reach a node, and again once a hash becomes known. */
  readonly record?: (transaction: InFlight) => Promise<void>;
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
/** The number of nudges after which a pending transaction counts as stuck. With polls of 500 ms, they take 16 s. */
const STUCK_NUDGES = 8;

/** Gets one call into the transaction pool, and keeps it there. Every version that it sends has the same nonce. */
export class Broadcaster {
  private ceiling: bigint | undefined;
  private nudges = 0;
  /** False once the ceiling is reached, or the signer has refused a replacement. */
  private mayRaise = true;

  /** @param walletRequest What to ask of a wallet that broadcasts, which chooses whatever the caller has left open. */
  constructor(
    private readonly signer: Signer,
    private readonly provider: Provider,
    public transaction: InFlight,
    private readonly options: SendOptions,
    private readonly walletRequest?: TransactionRequest,
  ) {
    this.ceiling = options.maxPrice;
  }

  /**
   * Broadcasts the transaction for the first time. Returns the last error if it is unknown whether it has arrived.
   * Throws only if no attempt can have reached the pool.
   */
  async start(): Promise<unknown> {
    const { say, pollMs = POLL_MS, mayDisplace = false } = this.options;
    let mayHaveArrived = false;
    let unanswered = 0;
    for (let attempt = 1; ; attempt++) {
      const error = await this.offer();
      if (error === undefined) return undefined;
      const isFromNode = this.transaction.raw !== undefined || kindOf(this.signer) === "node";
      const { kind, message, isTemporary } = diagnose(error, isFromNode);
      // A nonce manager chooses nonces itself, and has counted this attempt.
      if (this.signer instanceof NonceManager) this.signer.reset();
      const isUnsent = kind === "reverted" || (kind === "signer" && !this.transaction.isSentByWallet);
      if (isUnsent && attempt === 1) throw error;
      const mayRepeat = isTemporary && !this.transaction.isSentByWallet;
      if (mayRepeat) await sleep(backoffMs(attempt - 1, { firstMs: pollMs, maxMs: MAX_PAUSE_POLLS * pollMs }));
      if (kind === "known" || kind === "nonceUsed" || (await this.isNonceUsed(mayDisplace ? "latest" : "pending"))) {
        // An earlier transaction can have the same hash as this one, and its receipt would pass for this one's.
        const isOld = await this.isNonceUsed(this.transaction.afterBlock);
        if (isOld) throw new TransactionRejected("nonceUsed", message, error);
        return undefined;
      }
      if (kind === "unanswered") unanswered += 1;
      if (kind === "unanswered" || kind === "busy" || kind === "other") mayHaveArrived = true;
      const isLast = attempt === ATTEMPTS || unanswered === UNANSWERED_ATTEMPTS;
      const isRaised = kind === "underpriced" && !isLast && (await this.meetPrice(message));
      if (isLast || !(mayRepeat || isRaised)) {
        if (mayHaveArrived || kind === "unanswered" || kind === "busy" || kind === "other") return error;
        throw kind === "signer" || kind === "reverted" ? error : new TransactionRejected(kind, message, error);
      }
      say?.(`  not accepted yet (${message}), so sending it again`);
    }
  }

  /**
   * Takes over a transaction of an earlier run whose nonce is still unused. Replaces it if the price to offer has risen
   * since, and otherwise sends it again if the pool has dropped it. Returns the error if the pool refuses it.
   */
  async resume(): Promise<unknown> {
    const { fees, isSentByWallet } = this.transaction;
    const isPending = await this.isNonceUsed("pending");
    if (isSentByWallet) return isPending ? undefined : new Error("the RPC endpoint has not seen it");
    if (isPending && !(await this.isOwnPending())) return undefined;
    const wanted = await this.options.fees?.();
    if (wanted !== undefined) this.ceiling ??= CEILING_FACTOR * priceOf(wanted);
    const isRaised = fees !== undefined && wanted !== undefined && outbids(wanted, fees) && (await this.raise(wanted));
    if (!isPending && wanted !== undefined) await this.lowerTo(wanted);
    if (!isPending) return this.start().catch((error: unknown) => error);
    if (isRaised) await this.offer();
    return undefined;
  }

  /** Looks after an accepted transaction that is not mined yet, and returns its latest version. */
  async nudge(): Promise<InFlight> {
    const { from, nonce, hash, isSentByWallet } = this.transaction;
    if (isSentByWallet) {
      const known = hash === undefined ? null : await this.provider.getTransaction(hash);
      if (known?.from === from && known.nonce !== nonce) await this.update({ nonce: known.nonce });
      return this.transaction;
    }
    this.nudges += 1;
    const isPending = (await nonceAt(this.provider, from, "pending")) > nonce;
    const isStuck = this.mayRaise && this.nudges % STUCK_NUDGES === 0;
    const isOurs = isStuck && (!isPending || (await this.isOwnPending()));
    const isRaised = isOurs && (await this.raise(await this.options.fees?.()));
    if (isRaised || !isPending) await this.offer();
    return this.transaction;
  }

  /** Signs the latest version if necessary, and broadcasts it once. Returns the error if that fails. */
  private async offer(): Promise<unknown> {
    if (this.transaction.raw === undefined) {
      if (kindOf(this.signer) !== "signs") await this.update({});
      const outcome = await signOrSend(this.signer, this.request()).catch((error: unknown) => ({ error }));
      if ("error" in outcome) return outcome.error;
      if (!("raw" in outcome)) {
        const hash = isHexString(outcome.hash, 32) ? outcome.hash.toLowerCase() : undefined;
        await this.update({ hash, nonce: outcome.nonce ?? this.transaction.nonce });
        return undefined;
      }
      await this.update(versionOf(outcome.raw));
    }
    return broadcastRaw(this.provider, this.transaction.raw as string).catch((error: unknown) => error);
  }

  private request(fees = this.transaction.fees): TransactionRequest {
    const { to, data, value, gasLimit = null, nonce } = this.transaction;
    return this.walletRequest ?? { to, data, value, gasLimit, nonce, ...fees };
  }

  /** Raises the fees in response to a pool's rejection, unless that cannot help or would displace a stranger. */
  private async meetPrice(message: string): Promise<boolean> {
    const { fees, isSentByWallet } = this.transaction;
    if (isSentByWallet || fees === undefined) return false;
    if (/replac/i.test(message) && this.options.mayDisplace !== true) return false;
    const minimum = minPriceOf({ message });
    if (minimum === undefined) return this.raise(undefined);
    return minimum > tipOf(fees) && minimum <= this.ceilingOver(fees) && this.raise({ gasPrice: minimum });
  }

  /** Makes a version with higher fees the latest one. Returns false if there is none. */
  private async raise(wanted: Fees | undefined): Promise<boolean> {
    const { fees: offered } = this.transaction;
    if (offered === undefined || !this.mayRaise) return false;
    const ceiling = this.ceilingOver(offered);
    const fees = raised(offered, wanted ?? offered, ceiling);
    const version = fees === undefined ? undefined : await this.versionAt(fees);
    if (fees === undefined || version === undefined) {
      this.mayRaise = false;
      const reason = fees === undefined ? `the ceiling is ${gwei(ceiling)}` : "the signer did not sign a replacement";
      this.options.say?.(`  its price stays at ${gwei(priceOf(offered))}, because ${reason}`);
      return false;
    }
    await this.update({ ...version, replacedHashes: hashesOf(this.transaction) });
    this.options.say?.(`  raising its price to ${gwei(priceOf(fees))}${version.hash ? `: ${version.hash}` : ""}`);
    return true;
  }

  /** Signs the transaction again if it offers more than the ceiling, as it does after a mistyped price. */
  private async lowerTo(wanted: Fees): Promise<void> {
    if (priceOf(this.transaction.fees ?? wanted) <= this.ceilingOver(wanted)) return;
    const version = await this.versionAt(wanted);
    if (version === undefined) throw new Error("The signer did not sign the transaction at its new gas price.");
    await this.update({ ...version, replacedHashes: hashesOf(this.transaction) });
  }

  /** Signs a replacement, unless the signer would broadcast it. Returns undefined if the signer refuses. */
  private async versionAt(fees: Fees): Promise<Partial<InFlight> | undefined> {
    const kind = kindOf(this.signer);
    if (kind === "node") return { fees, raw: undefined, hash: undefined };
    if (kind === "wallet") return undefined;
    const signed = await signOrSend(this.signer, this.request(fees)).catch(() => undefined);
    return signed !== undefined && "raw" in signed ? versionOf(signed.raw) : undefined;
  }

  private ceilingOver(first: Fees): bigint {
    this.ceiling ??= CEILING_FACTOR * priceOf(first);
    return this.ceiling;
  }

  /** Returns true if the pending transaction with this nonce is a version of this one, or may be outbid anyway. */
  private async isOwnPending(): Promise<boolean> {
    if (this.options.mayDisplace === true || (await isKnown(this.provider, this.transaction))) return true;
    if (this.transaction.hash !== undefined) return false;
    // The node's response was lost, so only the node can recognize the transaction.
    const error = await this.offer();
    return error === undefined || classifyRejection(nodeErrorOf(error)) === "known";
  }

  private async isNonceUsed(block: number | "latest" | "pending"): Promise<boolean> {
    const { from, nonce } = this.transaction;
    return (await nonceAt(this.provider, from, block).catch(() => 0)) > nonce;
  }

  /** Changes the transaction only once the change is recorded, so that an unrecorded version is never broadcast. */
  private async update(changes: Partial<InFlight>): Promise<void> {
    const changed = { ...this.transaction, ...changes };
    await this.options.record?.(changed);
    this.transaction = changed;
  }
}

/** Returns true if the node has any version of a transaction. */
export async function isKnown(provider: Provider, transaction: SentTransaction): Promise<boolean> {
  for (const hash of hashesOf(transaction)) {
    if ((await provider.getTransaction(hash)) !== null) return true;
  }
  return false;
}

/** Reads the fields of a signed version, because a signer may fill in or change the gas settings. */
function versionOf(raw: string): Partial<InFlight> {
  const { gasLimit, gasPrice, maxFeePerGas, maxPriorityFeePerGas } = Transaction.from(raw);
  const isLegacy = maxFeePerGas === null || maxPriorityFeePerGas === null;
  const fees = isLegacy ? { gasPrice: gasPrice ?? 0n } : { maxFeePerGas, maxPriorityFeePerGas };
  return { raw, hash: keccak256(raw), gasLimit, fees, isSentByWallet: false };
}

/** @param isFromNode True if the request has gone to the node, so that the error cannot be the signer's. */
function diagnose(error: unknown, isFromNode: boolean) {
  const { code, message } = nodeErrorOf(error);
  // The wallet may still be waiting for its user, who must not be asked twice.
  if (error instanceof NoWalletResponseError) return { kind: "other", message, isTemporary: false } as const;
  if (isError(error, "ACTION_REJECTED")) return { kind: "signer", message, isTemporary: false } as const;
  // A signer may estimate the gas first, and the reason for a revert can contain any words.
  if (/revert/i.test(message)) return { kind: "reverted", message, isTemporary: false } as const;
  if (code === undefined) {
    // An external wallet's errors arrive wrapped, so they have a cause.
    const isLost = lostEndpoint(error) !== undefined && (error as Error).cause === undefined;
    const isUnanswered = isFromNode || isLost || isError(error, "SERVER_ERROR");
    return { kind: isUnanswered ? "unanswered" : "signer", message, isTemporary: isUnanswered } as const;
  }
  const kind = classifyRejection({ code, message });
  // A minimum that the node names is part of its configuration. Other price errors last only while the pool is full.
  const isOutbid = kind === "underpriced" && minPriceOf({ message }) === undefined && !/replac/i.test(message);
  return { kind, message, isTemporary: isOutbid || kind === "busy" || kind === "reserved" || kind === "nonceAhead" };
}

/** Avoids ethers' `formatUnits`, which would add its fixed-point library to every page that sends. */
const gwei = (wei: bigint): string => `${Number(wei) / 1e9} gwei`;
