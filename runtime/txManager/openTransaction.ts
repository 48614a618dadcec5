import { setImmediate } from "node:timers/promises";
import { Transaction, formatUnits, keccak256 } from "ethers";
import { hexToBytes } from "../../protocol/hex";
import { RelayerError, describeError } from "../errors";
import type { Clock, TransactionOutcome } from "../ports";
import { broadcast, type Broadcast } from "./broadcast";
import { type EndpointPool } from "../chain/endpoints/endpointPool";
import { broadcastForm, isRemote, signAttempt, type TransactionSigner } from "./envelope";
import type { FeeMarket } from "./fees/feeMarket";
import { bumpedFees, priceCap, raisedFees, type FeePolicy, type Fees } from "./fees/gasPrice";
import { estimateNoopGas } from "./fees/noopGas";
import type { TxManagerEvent } from "./txManagerEvents";
import type { Obstacle } from "./senderDuties";
import { GAS_PER_BLOB } from "./sidecar";
import { simulateCall } from "./simulateCall";
import { gapKey, type TransactionAttempt, type TransactionRow, type TransactionStore } from "./transactionStore";

export interface SendingLimits {
  readonly pollMs: number;
  readonly stuckMs: number;
  readonly rebroadcastMs: number;
  readonly displacedMs: number;
  readonly maxBumps: number;
}

export interface SendingDeps {
  readonly signer: TransactionSigner;
  readonly store: TransactionStore;
  readonly clock: Clock;
  readonly fees: FeePolicy;
  readonly limits: SendingLimits;
  readonly pool: EndpointPool;
  readonly market: FeeMarket;
  /** Reads the account's first nonce that no block has used. */
  readonly nextNonce: (signal: AbortSignal) => Promise<bigint>;
  readonly observe: (event: TxManagerEvent) => void;
}

/** What this process knows about a transaction beyond its stored row. */
export interface Background {
  /** The monotonic time at which the caller simulated the call, if it has just done so. */
  readonly simulatedAt?: number | undefined;
  /** True if no transaction pool has ever had the stored attempts. */
  readonly isUnsent?: boolean;
}

/** Number of polls for which a broadcast waits for a simulation. A call that cannot be simulated is still sent. */
const MAX_UNKNOWN_SIMULATIONS = 3;

/** True if an attempt offers the current price. */
const isAbove = (offered: TransactionAttempt, market: Fees): boolean =>
  offered.maxFeePerGas >= market.maxFeePerGas && (offered.maxFeePerBlobGas ?? 0n) >= (market.maxFeePerBlobGas ?? 0n);

/** Rounds up to thousandths of a gwei. */
const roundUp = (price: bigint): bigint => (price / 1_000_000n + 1n) * 1_000_000n;

/** Manages one open transaction: signs, broadcasts and replaces it until it is mined or abandoned. */
export class OpenTransaction {
  readonly outcome: Promise<TransactionOutcome>;
  /**
   * Set while the nonce has been used but no receipt is confirmed. Holds the monotonic times at which this was first
   * seen and at which to check next which transaction used the nonce.
   */
  missing: { readonly since: number; askAt: number } | undefined;
  private readonly result = Promise.withResolvers<TransactionOutcome>();
  private working: Promise<void> = Promise.resolve();
  /**
   * `isTaken` is true if a transaction pool has the latest attempt. `wasTaken` is true if a pool may ever have had any
   * attempt with the current nonce.
   */
  private isTaken = false;
  private wasTaken: boolean;
  /** True once this process has seen a pool accept an attempt with the current nonce. It is then no longer simulated. */
  private isAccepted = false;
  /** The monotonic time until which the caller's own simulation allows a first broadcast. */
  private simulatedUntil: number;
  private unknownSimulations = 0;
  /** Monotonic times: when a pool accepted the latest attempt, and until when it is not rebroadcast. */
  private takenAt = Number.NEGATIVE_INFINITY;
  private restsUntil = Number.NEGATIVE_INFINITY;
  /**
   * Set while transaction pools reject the transaction permanently. Holds the time of the first rejection and the
   * reason.
   */
  private rejected: { readonly since: number; readonly reason: string } | undefined;
  /**
   * Set while transaction pools are busy or accept no more transactions from this account. Holds the time of the first
   * rejection and the reason.
   */
  private putOff: { readonly since: number; readonly reason: string } | undefined;
  /** True if the pools rejected the latest broadcast because they ask for a higher price. */
  private isUnderpriced = false;
  private bumps = 0;
  /** The reason of the last alert, so that the same alert is not reported repeatedly. */
  private alerted: string | undefined;
  private isClosed = false;
  /** Set while a remote signer is being asked for a signature. Aborting it cancels the request. */
  private signing: AbortController | undefined;
  private onSigning: () => void = () => undefined;
  /** The monotonic time before which a signer that has failed is not asked again. */
  private signsFrom = Number.NEGATIVE_INFINITY;

  constructor(
    private current: TransactionRow,
    private readonly deps: SendingDeps,
    private readonly onClosed: (transaction: OpenTransaction) => void,
    { simulatedAt = Number.NEGATIVE_INFINITY, isUnsent = false }: Background = {},
  ) {
    this.outcome = this.result.promise;
    // It may fail before a caller awaits it.
    this.outcome.catch(() => undefined);
    if (current.outcome !== undefined) this.result.resolve(current.outcome);
    this.wasTaken = this.latest !== undefined && !isUnsent;
    this.simulatedUntil = simulatedAt + deps.limits.rebroadcastMs;
  }

  get row(): TransactionRow {
    return this.current;
  }

  /** True if a pool has the latest attempt. */
  get isInPool(): boolean {
    return this.isTaken;
  }

  /** True if no pool has ever had an attempt with the current nonce. */
  get isUnsent(): boolean {
    return !this.wasTaken;
  }

  private get maySign(): boolean {
    return !this.isClosed && this.deps.clock.monotonic() >= this.signsFrom;
  }

  /** Latest attempt with the current nonce. */
  private get latest(): TransactionAttempt | undefined {
    return this.current.attempts.findLast(({ nonce }) => nonce === this.current.nonce);
  }

  /** Returns what this transaction is waiting for, assuming that no earlier one holds it up. */
  async obstacle(signal: AbortSignal): Promise<Obstacle> {
    const { latest } = this;
    if (this.signing !== undefined || !this.maySign) return "sign";
    if (latest === undefined) return "broadcast";
    if (this.isUnderpriced) return "price";
    if (!this.isTaken) return "broadcast";
    if (this.missing !== undefined) return "mine";
    const { gas, blobGas = 0n } = await this.deps.market.prices(signal);
    return latest.maxFeePerGas < gas || (latest.maxFeePerBlobGas ?? blobGas) < blobGas ? "price" : "mine";
  }

  /** Signs if necessary and broadcasts, in the background. */
  start(): void {
    void this.runExclusive(async () => {
      if (this.isClosed) return;
      const { signal } = new AbortController();
      const { latest } = this;
      if (latest !== undefined) return this.broadcast(latest, signal);
      if (!this.maySign) return;
      const { market } = this.deps;
      const fees = await (this.current.blobs === undefined ? market.fees(signal) : market.blobFees(signal));
      await this.replace("call", fees, "sent", signal);
    });
  }

  /**
   * Retries immediately if no transaction pool has the transaction, because the account may have been funded in the
   * meantime.
   */
  hurry(): void {
    if (!this.isTaken && this.signing === undefined) this.start();
  }

  /** Continues with another nonce. */
  async restart(row: TransactionRow): Promise<void> {
    // A signature for the old nonce would be useless, so do not wait for one.
    while (!(await this.isIdle())) {
      this.signing?.abort(new Error("the transaction has a new nonce"));
      await setImmediate();
    }
    this.current = row;
    this.alerted = undefined;
    this.putOff = undefined;
    this.rejected = undefined;
    this.missing = undefined;
    this.isTaken = false;
    this.isAccepted = false;
    this.wasTaken = this.latest !== undefined;
    this.signsFrom = Number.NEGATIVE_INFINITY;
    this.restsUntil = Number.NEGATIVE_INFINITY;
    this.bumps = 0;
    this.start();
  }

  async settleMined(mined: TransactionOutcome): Promise<void> {
    await this.deps.store.settleMined(this.current, mined);
    this.close();
    this.result.resolve(mined);
  }

  /** Abandons the transaction. The caller gets a retriable error and may submit it again. */
  async abandon(why: string): Promise<void> {
    const { key, nonce } = this.current;
    await this.deps.store.settleAbandoned(this.current);
    this.close();
    this.result.reject(
      new RelayerError("TRANSACTION_ABANDONED", `${key} ${why}`, { retriable: true, context: { key, nonce } }),
    );
  }

  /**
   * Rebroadcasts the transaction if nodes may have dropped it, and raises its price if it is stuck.
   * @param isNext Whether this transaction has the account's next nonce.
   * @param isHoldingUp Whether a later transaction from this account is in a pool and waiting for this one.
   */
  async push(isNext: boolean, isHoldingUp: boolean, signal: AbortSignal): Promise<void> {
    if (!(await this.isIdle()) || this.isClosed) return;
    if (await this.isDue(signal)) {
      this.start();
      if (!(await this.isIdle())) return;
    }
    const { latest } = this;
    // If pools accept later transactions, they are not really busy, so treat this one as rejected.
    const rejected = this.rejected ?? (isHoldingUp && !this.wasTaken ? this.putOff : undefined);
    if (this.isClosed || latest === undefined || (!this.isTaken && rejected === undefined)) return;
    const { clock, limits, market, fees: policy } = this.deps;
    if (clock.monotonic() - (rejected?.since ?? this.takenAt) < limits.stuckMs) return;
    // No pool ever had it, so its nonce is free without a no-op.
    if (rejected !== undefined && !this.wasTaken) {
      return this.abandon(`was rejected by every transaction pool: ${rejected.reason}`);
    }

    if (!this.maySign) return;
    const fees = await (latest.maxFeePerBlobGas === undefined ? market.fees(signal) : market.blobFees(signal));
    // A later transaction may just be waiting for an earlier one. Its own price can be the cause only if it is below
    // the market price.
    if (!isNext && rejected === undefined && isAbove(latest, fees)) return;
    const mayRise = latest.kind === "call" && rejected === undefined && this.bumps < limits.maxBumps;
    const raised = mayRise ? bumpedFees(latest, fees, policy, "call") : undefined;
    if (raised !== undefined) {
      // Count the replacement only once it is signed, so that a signer's outage does not use up the allowed number.
      return this.advance(() =>
        this.replace("call", raised, "bumped", signal, () => {
          this.bumps += 1;
        }),
      );
    }
    const noop = bumpedFees(latest, fees, policy, "noop");
    if (noop !== undefined) return this.advance(() => this.replace("noop", noop, "given_up", signal));
    if (rejected !== undefined && (await this.lacksGas(latest, signal))) {
      // No pool has this attempt, so its replacement needs no higher price.
      return this.advance(() => this.replace("noop", { ...latest, legacy: fees.legacy }, "given_up", signal));
    }
    this.alert({ kind: "stuck", reason: await this.whyStuck(latest, rejected?.reason, signal) });
  }

  /** Returns true if an attempt is a no-op whose gas limit is below the current estimate. */
  private async lacksGas({ kind, raw }: TransactionAttempt, signal: AbortSignal): Promise<boolean> {
    return kind === "noop" && Transaction.from(raw).gasLimit < (await this.gasLimitOf(kind, signal));
  }

  /** Explains why an attempt at the highest allowed price is not mined. It names a setting only if that is the cause. */
  private async whyStuck(
    { maxFeePerGas, maxFeePerBlobGas }: TransactionAttempt,
    rejection: string | undefined,
    signal: AbortSignal,
  ): Promise<string> {
    if (rejection !== undefined) return `is rejected by the transaction pools: ${rejection}`;
    const { gas, blobGas = 0n } = await this.deps.market.prices(signal);
    const offered = `${formatUnits(maxFeePerGas, "gwei")} gwei per gas`;
    if (gas > maxFeePerGas) return `is not mined at ${offered}, the highest price that maxGasPriceGwei allows`;
    if (blobGas > (maxFeePerBlobGas ?? blobGas)) {
      return "is not mined at the highest blob gas price that maxBlobGasPriceGwei allows";
    }
    return (
      `is not mined, although ${offered} covers the price that the RPC endpoints report. ` +
      "Check whether they forward transactions, and whether the chain produces blocks."
    );
  }

  /**
   * Returns the gas limit for a new attempt. A no-op is estimated each time, because its cost can change while it waits.
   * If that fails, it gets the stored limit, since no call needs less gas than a no-op.
   */
  private async gasLimitOf(kind: TransactionAttempt["kind"], signal: AbortSignal): Promise<bigint> {
    const { key, nonce, sender, gasLimit } = this.current;
    if (kind === "call" && key !== gapKey(nonce)) return gasLimit;
    return estimateNoopGas(this.deps.pool, sender, gasLimit, signal).catch(() => {
      signal.throwIfAborted();
      return gasLimit;
    });
  }

  /**
   * Resolves to true when the queued steps have finished, or to false as soon as one waits for a remote signer. The
   * account's polling loop uses this to move on, so that a slow signer does not delay the other transactions.
   */
  private isIdle(): Promise<boolean> {
    return new Promise((resolve) => {
      if (this.signing !== undefined) return resolve(false);
      this.onSigning = () => resolve(false);
      void this.working.then(() => resolve(true));
    });
  }

  /** Queues a step, and waits until it has finished or is waiting for a remote signer. */
  private async advance(step: () => Promise<void>): Promise<void> {
    void this.runExclusive(step);
    await this.isIdle();
  }

  /** Runs steps one at a time. A failure is reported, and the next poll retries. */
  private async runExclusive(step: () => Promise<void>): Promise<void> {
    this.working = this.working.then(step).catch((error: unknown) => {
      this.simulatedUntil = Number.NEGATIVE_INFINITY;
      this.reportRejected(describeError(error));
      // If the store is unavailable, keep the transaction open: its nonce must not stay unused.
      if (!(error instanceof RelayerError && error.code === "INSUFFICIENT_BALANCE")) return;
      // The stored transaction keeps its nonce, and the next submit with the same key resumes it.
      this.close();
      this.result.reject(error);
    });
    await this.working;
  }

  private close(): void {
    this.isClosed = true;
    this.signing?.abort(new Error("the transaction is settled"));
    this.onClosed(this);
  }

  /**
   * Returns true if the transaction should be broadcast again. Blob transactions are large, so they are resent only if
   * nodes have dropped them.
   */
  private async isDue(signal: AbortSignal): Promise<boolean> {
    const { clock, limits } = this.deps;
    const { latest } = this;
    if (latest === undefined) return true;
    if (clock.monotonic() < this.restsUntil) return false;
    if (latest.maxFeePerBlobGas === undefined || !(await this.isKnown(latest, signal))) return true;
    this.restsUntil = clock.monotonic() + limits.rebroadcastMs;
    this.take();
    return false;
  }

  /** Records that a pool accepted the latest attempt; from now on it can be stuck. */
  private take(): void {
    this.putOff = undefined;
    this.rejected = undefined;
    if (this.isTaken) return;
    this.wasTaken = true;
    this.isAccepted = true;
    this.isTaken = true;
    this.takenAt = this.deps.clock.monotonic();
    this.alerted = undefined;
  }

  /** Signs an attempt. After a failure, the stored transaction keeps its nonce, and a later poll tries again. */
  private async sign(row: TransactionRow, kind: TransactionAttempt["kind"], fees: Fees): Promise<string> {
    const { signer, clock, limits } = this.deps;
    const request = new AbortController();
    if (isRemote(signer)) {
      this.signing = request;
      this.onSigning();
    }
    try {
      return await signAttempt(signer, row, kind, fees, request.signal);
    } catch (error) {
      this.signsFrom = clock.monotonic() + limits.rebroadcastMs;
      throw error;
    } finally {
      this.signing = undefined;
    }
  }

  /** Signs, stores and broadcasts, always in this order. */
  private async replace(
    kind: TransactionAttempt["kind"],
    fees: Fees,
    event: "sent" | "bumped" | "given_up",
    signal: AbortSignal,
    onSigned?: () => void,
  ): Promise<void> {
    const { store, clock, observe } = this.deps;
    const row = this.current;
    const { maxFeePerGas, maxPriorityFeePerGas, maxFeePerBlobGas } = fees;
    const gasLimit = await this.gasLimitOf(kind, signal);
    const raw = await this.sign({ ...row, gasLimit }, kind, fees);
    onSigned?.();
    const attempt: TransactionAttempt = {
      hash: keccak256(hexToBytes(raw)),
      raw,
      nonce: row.nonce,
      kind,
      maxFeePerGas,
      maxPriorityFeePerGas,
      ...(maxFeePerBlobGas !== undefined && { maxFeePerBlobGas }),
      createdAt: clock.now(),
    };
    if (!(await store.addAttempt(row, attempt))) {
      // Another process has since changed this stored transaction.
      this.current = (await store.find(row)) ?? row;
      return;
    }
    this.current = { ...row, status: "pending", attempts: [...row.attempts, attempt] };
    this.isTaken = false;
    observe({ kind: event, key: row.key, nonce: row.nonce, hash: attempt.hash });
    await this.broadcast(attempt, signal);
  }

  /**
   * Returns true if a call should be broadcast now. Until a pool accepts it, others may do its work, so a call that was
   * delayed is simulated again, and cancelled if it would revert.
   */
  private async isStillWanted(attempt: TransactionAttempt, signal: AbortSignal): Promise<boolean> {
    const { pool, nextNonce, clock } = this.deps;
    const isPrompt = clock.monotonic() < this.simulatedUntil;
    this.simulatedUntil = Number.NEGATIVE_INFINITY;
    if (isPrompt || this.isAccepted || this.current.key === gapKey(attempt.nonce)) return true;
    const simulation = await simulateCall(pool, this.current, signal);
    if (simulation === "unknown" && ++this.unknownSimulations < MAX_UNKNOWN_SIMULATIONS) return false;
    this.unknownSimulations = 0;
    if (simulation !== "reverts") return true;
    // A pool may have the call after all, and it may revert only because it has been mined.
    if ((await this.isKnown(attempt, signal)) || (await nextNonce(signal)) > attempt.nonce) return true;
    if (!this.isClosed) await this.cancel(attempt, signal);
    return false;
  }

  /** Gives up a call that would revert. If it might still be mined, only a no-op with its nonce can rule that out. */
  private async cancel(attempt: TransactionAttempt, signal: AbortSignal): Promise<void> {
    const { market, fees: policy, observe } = this.deps;
    const { key, nonce, value = 0n } = this.current;
    observe({ kind: "obsolete", key, nonce });
    // A pool that answered with a timeout may have the call all the same, which is too great a risk for a payment.
    if (!this.wasTaken && value === 0n) return this.abandon("was not sent, because it would now revert");
    if (!this.maySign) return;
    const fees = await (attempt.maxFeePerBlobGas === undefined ? market.fees(signal) : market.blobFees(signal));
    const noop = bumpedFees(attempt, fees, policy, "noop") ?? { ...attempt, legacy: fees.legacy };
    await this.replace("noop", noop, "given_up", signal);
  }

  private async broadcast(attempt: TransactionAttempt, signal: AbortSignal): Promise<void> {
    if (attempt.kind === "call" && !(await this.isStillWanted(attempt, signal))) return;
    const { pool, clock, limits } = this.deps;
    const response = await broadcast(pool, broadcastForm(this.current, attempt), signal);
    this.isUnderpriced = response.kind === "underpriced";
    const isLost = response.kind === "unavailable" || response.kind === "nonceAhead";
    this.restsUntil = isLost ? Number.NEGATIVE_INFINITY : clock.monotonic() + limits.rebroadcastMs;
    const isKnown = response.kind === "other" && (await this.isKnown(attempt, signal));
    if (response.kind === "taken" || response.kind === "nonceUsed" || isKnown) return this.take();
    // An endpoint that did not respond may still have accepted the transaction.
    this.wasTaken ||= response.kind === "unavailable";
    if (response.kind !== "unavailable" && response.kind !== "busy") this.isTaken = false;
    const rejection = { since: clock.monotonic(), reason: response.reason };
    this.rejected = response.kind === "other" ? (this.rejected ?? rejection) : undefined;
    this.putOff = response.kind === "busy" ? (this.putOff ?? rejection) : undefined;
    this.reportRejected(response.reason);
    if (response.kind === "insufficientFunds") throw this.insufficientBalance(attempt);
    if (response.kind === "underpriced") await this.raise(attempt, response, signal);
  }

  /** Offers the price that pools ask for, up to the limit. */
  private async raise(attempt: TransactionAttempt, { minPrice }: Broadcast, signal: AbortSignal): Promise<void> {
    const { market, fees: policy } = this.deps;
    const { kind, maxFeePerGas: offered, maxFeePerBlobGas } = attempt;
    const current = await (maxFeePerBlobGas === undefined ? market.fees(signal) : market.blobFees(signal));
    const fees = raisedFees(attempt, current, policy, kind, minPrice);
    if (fees !== undefined) return this.maySign ? this.replace(kind, fees, "bumped", signal) : undefined;
    const cap = priceCap(policy, kind, maxFeePerBlobGas !== undefined);
    const needed = roundUp(((minPrice ?? 2n * offered) * policy.maxGasPrice) / cap);
    const [max, allowed, raised] = [policy.maxGasPrice, offered, needed].map((price) => formatUnits(price, "gwei"));
    const asked = minPrice === undefined ? "more than that" : `at least ${formatUnits(minPrice, "gwei")} gwei per gas`;
    const reason =
      `maxGasPriceGwei ${max} allows ${allowed} gwei per gas, but transaction pools ask for ${asked}. ` +
      `Set maxGasPriceGwei to ${raised}.`;
    this.alert({ kind: "underpriced", asked: minPrice, offered, reason });
  }

  private alert(
    event:
      | { readonly kind: "stuck"; readonly reason: string }
      | {
          readonly kind: "underpriced";
          readonly asked: bigint | undefined;
          readonly offered: bigint;
          readonly reason: string;
        },
  ): void {
    if (this.alerted === event.reason) return;
    this.alerted = event.reason;
    const { key, nonce } = this.current;
    this.deps.observe({ ...event, alert: true, key, nonce });
  }

  private reportRejected(reason: string): void {
    const { key, nonce } = this.current;
    this.deps.observe({ kind: "rejected", key, nonce, reason });
  }

  private async isKnown({ hash }: TransactionAttempt, signal: AbortSignal): Promise<boolean> {
    const found = await this.deps.pool.survey(
      async (endpoint) => (await endpoint.ask("eth_getTransactionByHash", [hash], signal)) !== null,
      signal,
    );
    return found.includes(true);
  }

  private insufficientBalance(attempt: TransactionAttempt): RelayerError {
    const { chainId, sender, key, gasLimit, blobs, value = 0n } = this.current;
    const blobGas = GAS_PER_BLOB * BigInt(blobs?.length ?? 0);
    const needed = value + gasLimit * attempt.maxFeePerGas + blobGas * (attempt.maxFeePerBlobGas ?? 0n);
    return new RelayerError(
      "INSUFFICIENT_BALANCE",
      `The balance of ${sender} is too low for transaction ${key}, which costs up to ${needed} wei.`,
      {
        retriable: true,
        alert: true,
        context: { chainId, sender, key, needed },
      },
    );
  }
}
