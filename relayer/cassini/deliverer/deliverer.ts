import { messageSeed, type LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Header } from "../../../protocol/crosschain/header";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import { ContractRevert } from "../../../runtime/errors";
import type { ChainReader, Clock, TransactionOutcome, TxManager } from "../../../runtime/ports";
import type { DeliveryRow } from "../../store/repositories/deliveryRepository";
import { laneId } from "../../store/repositories/laneRepository";
import type { Store } from "../../store/store";
import type { Emit } from "../cassiniEvents";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { resubmissionMsOn, turnMsOn } from "../../../runtime/chain/blockTime";
import { decodeCallResult, revertName } from "../../../runtime/chain/callResult";
import { targetOf } from "../lane";
import { AcknowledgmentAges, areUrgent } from "./acknowledgments";
import {
  batchesOf,
  bringsForward,
  deliveryOf,
  provenHeaders,
  turnOf,
  type Backlog,
  type Batch,
  type DeliveryLimits,
  type Participant,
  type ProvenHeader,
} from "./deliveryPlan";
import type { SignerSets } from "../signerSets";
import { KnownTarget, stateKey, type TargetView } from "./targetView";

export interface DelivererOptions {
  readonly limits: DeliveryLimits;
  /** Address on the source chain that receives delivery fees. */
  readonly payout: string;
  /** The part of a turn that does not depend on the target's block time. */
  readonly staggerMs: number;
  /** The poll interval of the target chain. */
  readonly pollMs: number;
  /** How long an acknowledgment may wait for messages or other acknowledgments that can share its transaction. */
  readonly ackDelayMs: number;
  /** How long to wait for a mined delivery to appear in the target's state, in addition to some of its blocks. */
  readonly resubmissionTimeoutMs: number;
}

/**
 * The maximum number of lane headers considered in one step. The newest header covers all undelivered messages. Older
 * ones are needed if it does not have enough signatures yet.
 */
const HEADERS_PER_STEP = 128;
/** Pause before an epoch that the target rejected is tried again. */
const REJECTED_EPOCH_MS = 10_000;

interface Plan extends ProvenHeader {
  readonly key: string;
  readonly data: string;
  readonly gas: bigint;
  readonly first: bigint;
  readonly last: bigint;
  readonly results: number;
}

/** What a deliverer finds for one view of the target. */
interface Outlook {
  /** The lane headers that can be delivered, newest first. */
  readonly proven: readonly ProvenHeader[];
  /** The time until this validator's turn, or until its next step if the turns have not begun. */
  readonly waitMs: number;
  /**
   * True if the turns have begun, and another validator's delivery may leave something behind. The turns then start
   * over in a new order, which all validators must notice at the same time.
   */
  readonly isBusy: boolean;
}

/**
 * Delivers a lane's messages and acknowledgments to the target gateway, using lane headers that a quorum of validators
 * has signed.
 *
 * The deliverer does not depend on any state of its own. Each step starts from the target's on-chain state, and the
 * target executes each message only once, no matter how often it is delivered.
 */
export class Deliverer {
  /** The monotonic time at which the turns for the target's state `at` began. */
  private since: { readonly at: string; readonly time: number } | undefined;
  private readonly target: KnownTarget;
  private readonly ages = new AcknowledgmentAges();
  private hasLooked = false;
  private readonly rejectedEpochs = new Map<bigint, number>();
  private sweptAt: string | undefined;
  private settledBlock = 0n;
  /**
   * The numbers of planned deliveries that reverted in simulation (`rejections`) or ran out of gas there (`failures`)
   * while the target was in state `at`.
   */
  private rehearsed = { at: "", rejections: 0, failures: 0 };

  constructor(
    private readonly lane: LaneEnds,
    private readonly deps: {
      readonly target: ChainReader;
      readonly txManager: TxManager;
      readonly store: Store;
      readonly sets: SignerSets;
      readonly clock: Clock;
      readonly emit: Emit;
      /** The addresses that determine this validator's position in the delivery order. */
      readonly operator: Participant;
      readonly options: DelivererOptions;
    },
  ) {
    this.target = new KnownTarget(lane, deps.target, deps.clock, () => this.resubmissionMs);
  }

  /**
   * Makes one delivery if there is something to deliver and it is this validator's turn.
   * @returns The number of milliseconds until the next step, or undefined if the caller should wait for new activity on
   * the lane.
   */
  async step(signal: AbortSignal): Promise<number | undefined> {
    const { target } = this;
    const { pollMs } = this.deps.options;
    let outlook = await this.look(await target.known(signal), signal);
    if (outlook.waitMs <= 0 || (outlook.isBusy && target.ageMs >= pollMs)) {
      // A delivery is never planned from cached state.
      const view = await target.fresh(signal);
      outlook = await this.look(view, signal);
      if (outlook.waitMs <= 0) return this.deliver(view, outlook.proven, signal);
    }
    const pollInMs = outlook.isBusy ? Math.max(1, pollMs - target.ageMs) : Infinity;
    const dueMs = Math.min(outlook.waitMs, pollInMs, target.overridesForMs ?? Infinity);
    return dueMs === Infinity ? undefined : dueMs;
  }

  private get turnMs(): number {
    return turnMsOn(this.deps.target, this.deps.options.staggerMs);
  }

  private get resubmissionMs(): number {
    return resubmissionMsOn(this.deps.target, this.deps.options.resubmissionTimeoutMs);
  }

  private async look(view: TargetView, signal: AbortSignal): Promise<Outlook> {
    const { clock, sets, operator, options } = this.deps;
    const at = stateKey(view);
    await this.advanceTo(view);
    for (const [epoch, until] of this.rejectedEpochs) {
      if (until <= clock.monotonic()) this.rejectedEpochs.delete(epoch);
    }
    const proven = view.paused ? [] : await this.prove(view, signal);
    const header = proven[0]?.header;
    // Acknowledgments from before a restart may already have waited long enough.
    const seenAt = this.hasLooked ? clock.monotonic() : -Infinity;
    const waitingSince = this.ages.note(view.ackSeq, header?.ackSeq ?? 0n, seenAt);
    this.hasLooked = true;
    if (header === undefined) {
      this.since = undefined;
      return { proven, waitMs: this.untilEpochRetry(), isBusy: false };
    }
    // The turn depends on the target's state, not on the header, so that new headers do not change the order.
    if (this.since?.at !== at) {
      const waitMs = waitingSince + options.ackDelayMs - clock.monotonic();
      if (waitMs > 0 && (await this.mayWait(view, header, signal))) return { proven, waitMs, isBusy: false };
      this.since = { at, time: clock.monotonic() };
    }
    const { time } = this.since;
    const set = await sets.of(targetOf(this.lane), header.epoch, signal);
    const turn = turnOf(laneId(this.lane), view, set, operator);
    const waitMs = time + turn * this.turnMs - clock.monotonic();
    const items = header.toSeq - view.inSeq + (header.ackSeq - view.ackSeq);
    return { proven, waitMs, isBusy: items > 1n };
  }

  private async advanceTo(view: TargetView): Promise<void> {
    const at = stateKey(view);
    if (this.sweptAt === at) return;
    await this.sweep(view);
    // Headers that the target has processed are not read again.
    this.settledBlock = (await this.deps.store.blocks.lastPassed(this.lane, view.inSeq, view.ackSeq)) ?? 0n;
    this.sweptAt = at;
  }

  /** Returns the time until a rejected epoch is tried again, or infinity if none is rejected. */
  private untilEpochRetry(): number {
    const now = this.deps.clock.monotonic();
    const waits = [...this.rejectedEpochs.values()].map((until) => Math.max(1, until - now));
    return Math.min(...waits);
  }

  /** Returns true if the header brings only acknowledgments, and nothing depends on them. */
  private async mayWait(view: TargetView, header: Header, signal: AbortSignal): Promise<boolean> {
    if (header.toSeq > view.inSeq) return false;
    const { store, clock, options } = this.deps;
    return !areUrgent({
      results: await store.blocks.results(this.lane, view.ackSeq, header.ackSeq),
      maxResults: options.limits.maxResults,
      inFlight: view.outSeq - view.ackSeq,
      validForMs: 1_000 * Number(await this.validUntil(header.epoch, signal)) - clock.now(),
    });
  }

  /** @returns The number of milliseconds until the next step. */
  private async deliver(view: TargetView, proven: readonly ProvenHeader[], signal: AbortSignal): Promise<number> {
    const { store } = this.deps;
    const at = stateKey(view);
    const before = await store.deliveries.plannedOn(this.lane, view);
    const waitMs = await this.followUp(before, signal);
    // An endpoint that lags behind a mined delivery may catch up at any time.
    if (waitMs !== undefined) return Math.min(waitMs, this.turnMs);
    if (this.rehearsed.at !== at) this.rehearsed = { at, rejections: 0, failures: 0 };
    const rejections = before.filter(({ status }) => status !== "delivered").length + this.rehearsed.rejections;
    // Only a transaction that was mined can have run out of gas. One that a node rejected needs no higher gas limit.
    const reverted = before.filter((row) => row.status === "failed" && row.transactionHash !== undefined);
    const failures = reverted.length + this.rehearsed.failures;
    const plan = await this.plan(view, proven, { attempt: before.length, rejections, failures });
    if (plan === undefined) return this.resubmissionMs;
    await this.send(view, plan, signal);
    return 0;
  }

  /**
   * Follows up on earlier deliveries that any of this operator's processes planned for the same target state. It
   * completes pending transactions, and allows time for mined ones to appear in the target's state.
   * @returns The number of milliseconds until the next step, or undefined if a new delivery may be planned.
   */
  private async followUp(before: readonly DeliveryRow[], signal: AbortSignal): Promise<number | undefined> {
    const { store, txManager, clock } = this.deps;
    const { resubmissionMs } = this;
    for (const { key, settledAt, transactionHash } of before.toReversed()) {
      if (settledAt !== undefined) {
        const age = clock.now() - settledAt;
        // Use the absolute age, because the system clock may have been set back since.
        const isFresh = Math.abs(age) < resubmissionMs;
        if (transactionHash !== undefined && isFresh) return resubmissionMs - age;
        continue;
      }
      const row = await store.transactions.find({ ...this.account, key });
      if (row?.outcome !== undefined) {
        await this.settleDelivery(key, row.outcome);
        return resubmissionMs;
      }
      if (row === undefined || row.status === "abandoned") continue;
      const { to, data, gasLimit } = row;
      await this.settleDelivery(key, await txManager.submit({ key, to, data, gasLimit }, signal));
      return 0;
    }
    return undefined;
  }

  private get account(): TransactionAccount {
    return { chainId: this.lane.targetChainId, sender: this.deps.txManager.address };
  }

  private async prove(view: TargetView, signal: AbortSignal): Promise<readonly ProvenHeader[]> {
    const attested = await this.deps.store.attestations.attested(this.lane, this.settledBlock, HEADERS_PER_STEP);
    const candidates = attested.filter(({ header }) => bringsForward(view, header));
    const sets = new Map<bigint, readonly string[]>();
    for (const epoch of new Set(candidates.map(({ header }) => header.epoch))) {
      if (this.rejectedEpochs.has(epoch) || (await this.validUntil(epoch, signal)) === 0n) continue;
      sets.set(epoch, await this.deps.sets.of(targetOf(this.lane), epoch, signal));
    }
    return provenHeaders(view, candidates, sets);
  }

  /** Returns the Unix time until which the target accepts an epoch, or 0. The simulation checks it again. */
  private async validUntil(epoch: bigint, signal: AbortSignal): Promise<bigint> {
    const call = GATEWAY.encodeFunctionData("epochValidUntil", [epoch]);
    const data = await this.deps.target.cachedCall(this.lane.targetGateway, call, signal);
    return decodeCallResult(GATEWAY, "epochValidUntil", data);
  }

  /** Returns the lane's hash chain head after the last message that the target executed. */
  private async accBefore(view: TargetView): Promise<string> {
    if (view.inSeq === 0n) return messageSeed(this.lane);
    const [message] = await this.deps.store.blocks.messages(this.lane, view.inSeq, view.inSeq);
    if (message === undefined) {
      throw new Error(
        `Message ${view.inSeq} was executed on the target chain but is missing from the relayer's database.`,
      );
    }
    return message.acc;
  }

  private async backlog(view: TargetView, proven: ProvenHeader): Promise<Backlog> {
    const { blocks } = this.deps.store;
    const from = view.inSeq + 1n;
    const { toSeq, ackSeq } = proven.header;
    const upTo = view.inSeq + BigInt(this.deps.options.limits.maxMessages);
    return {
      proven,
      accBefore: await this.accBefore(view),
      leaves: await blocks.leaves(this.lane, from, toSeq),
      messages: await blocks.messages(this.lane, from, upTo < toSeq ? upTo : toSeq),
      results: await blocks.results(this.lane, view.ackSeq, ackSeq),
    };
  }

  /**
   * Plans the next delivery, starting with the largest one that the newest lane header allows. After each rejection,
   * the next smaller delivery is chosen. The last options use the oldest header, which needs the fewest leaf hashes.
   * Returns undefined if no delivery fits within the limits.
   */
  private async plan(
    view: TargetView,
    proven: readonly ProvenHeader[],
    { attempt, rejections, failures }: Readonly<Record<"attempt" | "rejections" | "failures", number>>,
  ): Promise<Plan | undefined> {
    const plans: { readonly backlog: Backlog; readonly batch: Batch }[] = [];
    for (const header of proven.filter((_, index) => index === 0 || index === proven.length - 1)) {
      if (rejections < plans.length) continue;
      const backlog = await this.backlog(view, header);
      const batches = batchesOf(backlog, this.deps.options.limits, { minGas: view.minGas, failures });
      plans.push(...batches.map((batch) => ({ backlog, batch })));
    }
    const chosen = plans[rejections % plans.length];
    if (chosen === undefined || (rejections > 0 && rejections % plans.length === 0)) {
      this.deps.emit({ kind: "delivery_stuck", lane: this.lane, inSeq: view.inSeq, ackSeq: view.ackSeq, rejections });
    }
    if (chosen === undefined) return undefined;
    const { backlog, batch } = chosen;
    const first = view.inSeq + 1n;
    return {
      ...backlog.proven,
      key: `${laneId(this.lane)}:${backlog.proven.digest}:${first}:${view.ackSeq + 1n}:${attempt}`,
      data: GATEWAY.encodeFunctionData("deliver", [deliveryOf(backlog, batch, this.deps.options.payout)]),
      gas: batch.gas,
      first,
      last: view.inSeq + BigInt(batch.messages),
      results: batch.results,
    };
  }

  private async send(view: TargetView, plan: Plan, signal: AbortSignal): Promise<void> {
    const { txManager, store, clock, emit } = this.deps;
    const { key, header, first, last } = plan;
    if (!(await this.rehearse(plan, signal))) return;
    await store.deliveries.plan(this.lane, {
      key,
      sourceBlock: header.sourceBlock,
      inSeq: view.inSeq,
      ackSeq: view.ackSeq,
      first,
      last,
      results: BigInt(plan.results),
      plannedAt: clock.now(),
    });
    const { results } = plan;
    emit({ kind: "delivering", lane: this.lane, header, first, last, results });
    const gasLimit = plan.gas;
    const outcome = await txManager.submit({ key, to: this.lane.targetGateway, data: plan.data, gasLimit }, signal);
    await this.settleDelivery(key, outcome);
    const { hash: transactionHash, gasUsed } = outcome;
    if (outcome.succeeded) {
      const { quorum } = plan;
      emit({ kind: "delivered", lane: this.lane, header, first, last, results, transactionHash, gasUsed, quorum });
    } else {
      emit({ kind: "delivery_failed", lane: this.lane, reason: "reverted on chain", transactionHash });
    }
  }

  /**
   * Simulates a delivery with `eth_call` against the target's current state, with the gas limit that it will be sent
   * with. Returns false if that limit is too low, another validator has already delivered or the gateway does not
   * accept the epoch, and throws on any other revert.
   *
   * This does not estimate gas, because estimation would execute the delivery about twenty times and the plan already
   * includes an upper bound. If a hard fork has made that bound too low, the next attempt doubles it.
   */
  private async rehearse(plan: Plan, signal: AbortSignal): Promise<boolean> {
    const { target, clock, emit, sets } = this.deps;
    try {
      await target.call(this.lane.targetGateway, plan.data, signal, plan.gas);
      return true;
    } catch (error) {
      if (!(error instanceof ContractRevert)) throw error;
      const reason = revertName(GATEWAY, error);
      if (reason === "NothingToDeliver") {
        emit({ kind: "overtaken", lane: this.lane, reason });
        return false;
      }
      if (await this.needsMoreGas(plan, signal)) {
        emit({ kind: "delivery_failed", lane: this.lane, reason: "out of gas in simulation" });
        this.rehearsed = { ...this.rehearsed, failures: this.rehearsed.failures + 1 };
        return false;
      }
      const { epoch } = plan.header;
      emit({ kind: "delivery_failed", lane: this.lane, reason });
      sets.forget(targetOf(this.lane), epoch);
      if (reason !== "EpochNotAccepted") {
        this.rehearsed = { ...this.rehearsed, rejections: this.rehearsed.rejections + 1 };
        throw error;
      }
      this.rejectedEpochs.set(epoch, clock.monotonic() + REJECTED_EPOCH_MS);
      return false;
    }
  }

  /**
   * Returns true if a delivery that reverted in simulation succeeds with the highest gas limit. The revert data cannot
   * show this, because running out of gas leaves none.
   */
  private async needsMoreGas({ data, gas }: Plan, signal: AbortSignal): Promise<boolean> {
    const { maxGas } = this.deps.options.limits;
    if (gas >= maxGas) return false;
    // Any failure counts as a revert, because a node may reject a gas limit above its chain's block gas limit.
    return this.deps.target.call(this.lane.targetGateway, data, signal, maxGas).then(
      () => true,
      () => false,
    );
  }

  /**
   * Records the final status of deliveries that are still marked as planned, for example after a crash. A delivery
   * without a transaction outcome is marked as overtaken once the target has advanced past the state that it was
   * planned for.
   */
  private async sweep(view: TargetView): Promise<void> {
    const { store, clock } = this.deps;
    for (const row of await store.deliveries.planned(this.lane)) {
      const outcome = (await store.transactions.find({ ...this.account, key: row.key }))?.outcome;
      if (outcome !== undefined) await this.settleDelivery(row.key, outcome);
      else if (view.inSeq > row.inSeq || view.ackSeq > row.ackSeq) {
        const settledAt = clock.now();
        await store.deliveries.settle(this.lane, row.key, { status: "failed", reason: "overtaken", settledAt });
      }
    }
  }

  private async settleDelivery(key: string, outcome: Pick<TransactionOutcome, "hash" | "succeeded" | "gasUsed">) {
    const { store, clock } = this.deps;
    await store.deliveries.settle(this.lane, key, {
      status: outcome.succeeded ? "delivered" : "failed",
      transactionHash: outcome.hash,
      gasUsed: outcome.gasUsed,
      reason: outcome.succeeded ? undefined : "reverted",
      settledAt: clock.now(),
    });
  }
}
