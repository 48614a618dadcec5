import { Mutex } from "../../sdk/mutex";
import { RelayerError, describeError } from "../errors";
import type { Clock, GasMarket, GasPrices, TransactionCall, TransactionOutcome, TxManager } from "../ports";
import { orAborted } from "../async/abort";
import { AccountNonces } from "./nonces/accountNonces";
import { EndpointPool, type EndpointPoolOptions } from "../chain/endpoints/endpointPool";
import { FeeMarket } from "./fees/feeMarket";
import type { FeePolicy } from "./fees/gasPrice";
import { NonceGaps } from "./nonces/nonceGaps";
import { OpenTransaction, type Background, type SendingDeps, type SendingLimits } from "./openTransaction";
import type { TransactionSigner } from "./envelope";
import type { Obstacle } from "./senderDuties";
import { Receipts } from "./transactionReceipts";
import type { TxManagerEvent } from "./txManagerEvents";
import {
  gapKey,
  type TransactionAccount,
  type TransactionRequest,
  type TransactionRow,
  type TransactionStore,
} from "./transactionStore";

export interface TxManagerOptions extends Omit<EndpointPoolOptions, "observe"> {
  readonly signer: TransactionSigner;
  readonly store: TransactionStore;
  readonly clock: Clock;
  readonly fees: FeePolicy;
  /** Poll interval for receipts. Default 400. */
  readonly pollMs?: number;
  /**
   * Time after which an unmined transaction is replaced at a higher price, or given up if every pool rejects it.
   * Default 15,000.
   */
  readonly stuckMs?: number;
  /** Time after which an unmined transaction is rebroadcast. Default 3,000. */
  readonly rebroadcastMs?: number;
  /**
   * How long a used nonce may have no receipt before blocks are searched for the transaction that used it, in
   * milliseconds. Defaults to 10,000.
   */
  readonly displacedMs?: number;
  /** Replacements of one call before a no-op takes its nonce. Default 5. */
  readonly maxBumps?: number;
  readonly observe?: (event: TxManagerEvent) => void;
}

/** Multiple of `displacedMs` after which a used nonce without a known transaction counts as used by someone else. */
const TIMEOUT_MULTIPLIER = 6;

/** Sends the transactions of one account on one chain. */
export class SimpleTxManager implements TxManager, GasMarket {
  readonly address: string;
  private readonly account: TransactionAccount;
  private readonly deps: SendingDeps;
  private readonly nonces: AccountNonces;
  private readonly receipts: Receipts;
  private readonly gaps: NonceGaps;
  private readonly open = new Map<string, OpenTransaction>();
  /** The keys of the transactions that were closed for lack of funds before any pool had them. */
  private readonly unsent = new Set<string>();
  private waiters = 0;
  private pumping = false;
  private wake: (() => void) | undefined;
  /** Nonces are assigned in the order of the calls. */
  private readonly assigning = new Mutex();
  private recovered: Promise<void> | undefined;
  /** The monotonic time at which a transaction was last rejected for lack of funds. */
  private unfundedAt = Number.NEGATIVE_INFINITY;

  constructor(options: TxManagerOptions) {
    const { observe = () => undefined, ...endpoints } = options;
    const { signer, store, clock, fees, chainId } = options;
    const pool = new EndpointPool(endpoints);
    this.address = signer.address;
    this.account = { chainId, sender: this.address };
    const market = new FeeMarket(pool, fees, clock);
    this.nonces = new AccountNonces(pool, this.address);
    const nextNonce = (signal: AbortSignal): Promise<bigint> => this.nonces.next(signal);
    this.deps = { signer, store, clock, fees, pool, market, nextNonce, observe, limits: limitsOf(options) };
    this.receipts = new Receipts(pool, this.address);
    this.gaps = new NonceGaps(this.account, this.nonces, this.deps, (row) => this.track(row).start());
  }

  async recover(signal: AbortSignal): Promise<AbortSignal> {
    this.recovered ??= this.finishOpen(signal).catch((error: unknown) => {
      this.recovered = undefined;
      throw error;
    });
    await this.recovered;
    return signal;
  }

  prices(signal: AbortSignal): Promise<GasPrices> {
    return this.deps.market.prices(signal);
  }

  /** @param simulatedAt The monotonic time at which the caller simulated the call, if it has waited since. */
  async submit(
    request: TransactionCall,
    signal: AbortSignal,
    simulatedAt = this.deps.clock.monotonic(),
  ): Promise<TransactionOutcome> {
    signal.throwIfAborted();
    const known = this.open.get(request.key);
    if (known !== undefined) {
      known.hurry();
      return this.waitFor(known.outcome, signal);
    }
    const { market } = this.deps;
    const affordable = request.blobs === undefined ? market.fees(signal) : market.requireBlobs(signal);
    const [next] = await Promise.all([this.nonces.next(signal), affordable]);
    const transaction = await orAborted(
      this.assigning.runExclusive(() => this.assign(request, next, simulatedAt, signal)),
      signal,
    );
    // If no other transaction can have used a nonce in the meantime, the first poll need not read it again.
    const isAlone = this.open.size === 1 && transaction.row.nonce === next;
    return this.waitFor(transaction.outcome, signal, isAlone ? next : undefined);
  }

  /** Returns what the account's next transaction is waiting for, or undefined if no transaction is open. */
  async obstacle(signal: AbortSignal): Promise<Obstacle | undefined> {
    const { clock, limits } = this.deps;
    // An unfunded transaction is closed but keeps its nonce, so the later ones wait for the funds too.
    if (clock.monotonic() - this.unfundedAt < limits.stuckMs) return "funds";
    const [next] = this.byNonce();
    return next?.obstacle(signal);
  }

  private byNonce(): readonly OpenTransaction[] {
    return [...this.open.values()].sort((a, b) => (a.row.nonce < b.row.nonce ? -1 : 1));
  }

  private async finishOpen(signal: AbortSignal): Promise<void> {
    const rows = await this.deps.store.open(this.account);
    const left = rows.map((row) => this.track(row));
    for (const transaction of left) transaction.start();
    await this.waitFor(Promise.allSettled(left.map(({ outcome }) => outcome)), signal);
  }

  private async assign(
    request: TransactionCall,
    next: bigint,
    simulatedAt: number,
    signal: AbortSignal,
  ): Promise<OpenTransaction> {
    const known = this.open.get(request.key);
    if (known !== undefined) return known;
    const { store, clock } = this.deps;
    const { key, blobs, ...call } = request;
    const carried = blobs !== undefined && { blobs };
    const wanted: TransactionRequest = { ...this.account, key, ...call, ...carried, createdAt: clock.now() };
    let row = await store.reserve(wanted, next);
    const isNew = row.createdAt === wanted.createdAt && row.attempts.length === 0;
    // The caller has simulated its own request, which may differ from a stored call that it resumes. An abandoned call
    // is sent regardless, because its caller moves on to a new key only after a revert on chain.
    const isChecked = isNew || row.status === "abandoned";
    // A pruned payment is final. Its receipt cannot be checked again, and it must never be resent.
    if (row.status === "mined" && row.attempts.length === 0) return this.track(row);
    if (row.status === "mined" || row.status === "abandoned") {
      // An abandoned transaction may have been mined anyway.
      const receipt = await this.receipts.find(row, signal);
      const isDone = receipt?.kind === "call" || row.status === "mined";
      if (receipt !== undefined && isDone) return this.track({ ...row, status: "mined", outcome: receipt.mined });
    }
    if (blobs !== undefined && row.blobs === undefined) row = await store.keepBlobs(row, blobs);
    if (row.status === "abandoned") row = await store.reassign(row, row.nonce, next);
    if (row.status === "mined") row = await store.reopen(row);
    const transaction = this.track(row, isChecked ? simulatedAt : undefined);
    transaction.start();
    return transaction;
  }

  private track(row: TransactionRow, simulatedAt?: number): OpenTransaction {
    const known = this.open.get(row.key);
    if (known !== undefined) return known;
    const background: Background = { simulatedAt, isUnsent: this.unsent.delete(row.key) };
    const transaction = new OpenTransaction(row, this.deps, () => this.open.delete(row.key), background);
    if (row.status !== "mined" || row.outcome === undefined) this.open.set(row.key, transaction);
    transaction.outcome.catch((error: unknown) => {
      const isUnfunded = error instanceof RelayerError && error.code === "INSUFFICIENT_BALANCE";
      if (!isUnfunded) return;
      this.unfundedAt = this.deps.clock.monotonic();
      if (transaction.isUnsent) this.unsent.add(row.key);
    });
    return transaction;
  }

  /**
   * Waits for a result while keeping the polling loop running. The loop runs only while at least one caller is waiting.
   */
  private async waitFor<Result>(result: Promise<Result>, signal: AbortSignal, next?: bigint): Promise<Result> {
    signal.throwIfAborted();
    this.waiters += 1;
    if (!this.pumping) void this.pump(next);
    try {
      return await orAborted(result, signal);
    } finally {
      this.waiters -= 1;
      if (this.waiters === 0) this.wake?.();
    }
  }

  /** @param next The account's next nonce, if it has just been read. */
  private async pump(next?: bigint): Promise<void> {
    const { clock, limits, observe } = this.deps;
    let known = next;
    this.pumping = true;
    try {
      while (this.waiters > 0) {
        const stop = new AbortController();
        this.wake = () => stop.abort(new Error("no waiters left"));
        try {
          if (this.open.size > 0) await this.poll(known ?? (await this.nonces.next(stop.signal)), stop.signal);
        } catch (error) {
          if (!stop.signal.aborted) observe({ kind: "poll_failed", reason: describeError(error) });
        }
        known = undefined;
        await clock.sleep(limits.pollMs, stop.signal).catch(() => undefined);
      }
    } finally {
      this.pumping = false;
      this.wake = undefined;
      if (this.waiters > 0) void this.pump();
    }
  }

  /** Settles mined transactions, and rebroadcasts or reprices the others as needed. */
  private async poll(next: bigint, signal: AbortSignal): Promise<void> {
    const all = this.byNonce();
    await Promise.all(all.filter(({ row }) => row.nonce < next).map((each) => this.settle(each, next, signal)));
    const waiting = all.filter(({ row }) => row.nonce >= next && this.open.has(row.key));
    // The nonce reported earlier may have been briefly too high, so reset any state derived from it.
    for (const each of waiting) each.missing = undefined;
    const near = await this.gaps.close(next, waiting, signal);
    for (const [index, each] of near.entries()) {
      const isHoldingUp = near.slice(index + 1).some(({ isInPool }) => isInPool);
      await each.push(each.row.nonce === next, isHoldingUp, signal);
    }
  }

  /**
   * Handles a transaction whose nonce has been used on chain. Normally the transaction itself used the nonce. If
   * another one did, it is resent with a new nonce.
   */
  private async settle(transaction: OpenTransaction, next: bigint, signal: AbortSignal): Promise<void> {
    const { clock, limits, store, observe } = this.deps;
    const { row } = transaction;
    const receipt = await this.receipts.find(row, signal);
    const conclude = ({ kind, mined }: NonNullable<typeof receipt>): Promise<void> =>
      kind === "call"
        ? transaction.settleMined(mined)
        : transaction.abandon("was replaced by a no-op, because it was not mined at any allowed price or would revert");
    if (receipt?.isAgreed === true) return conclude(receipt);

    const now = clock.monotonic();
    transaction.missing ??= { since: now, askAt: now + limits.displacedMs };
    const missing = transaction.missing;
    if (now < missing.askAt) return;
    missing.askAt = now + limits.rebroadcastMs;
    const user = await this.receipts.userOf(row, signal);
    // Mined, but most endpoints have no receipt yet.
    if (receipt !== undefined && user !== "foreign") return conclude(receipt);
    if (user === "own") return;
    if (user === "unknown" && now - missing.since < TIMEOUT_MULTIPLIER * limits.displacedMs) return;
    // The transaction that used the nonce before a reorg was mined again.
    if (row.key === gapKey(row.nonce)) return transaction.abandon("is not needed any more");

    const { key, nonce } = row;
    if (!(await this.hasUsed(row, signal))) {
      const reason =
        `Nonce ${nonce} was used by a transaction that this relayer did not send. ` +
        `Do not use ${this.address} for anything else.`;
      observe({ kind: "displaced", alert: true, key, nonce, reason });
    }
    await this.assigning.runExclusive(async () => {
      await transaction.restart(await store.reassign(row, nonce, next > nonce ? next : nonce + 1n));
    });
  }

  /**
   * Returns true if another stored transaction used this transaction's nonce, such as a gap-filling no-op that was
   * abandoned too early.
   */
  private async hasUsed({ key, nonce }: TransactionRow, signal: AbortSignal): Promise<boolean> {
    const others = (await this.deps.store.findByNonce(this.account, nonce)).filter((row) => row.key !== key);
    const users = await Promise.all(others.map((row) => this.receipts.userOf({ ...row, nonce }, signal)));
    return users.includes("own");
  }
}

function limitsOf(options: TxManagerOptions): SendingLimits {
  return {
    pollMs: options.pollMs ?? 400,
    stuckMs: options.stuckMs ?? 15_000,
    rebroadcastMs: options.rebroadcastMs ?? 3_000,
    displacedMs: options.displacedMs ?? 10_000,
    maxBumps: options.maxBumps ?? 5,
  };
}
