import { concat } from "ethers";
import type { Args, FunctionName, Returned } from "../../../protocol/contractAbi";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Target } from "../../../protocol/crosschain/header";
import { quorumOf, type QuorumProof } from "../../../protocol/crosschain/quorum";
import { ContractRevert } from "../../../runtime/errors";
import type { ChainReader, Clock, TxManager } from "../../../runtime/ports";
import type { AttestedHeader } from "../../store/repositories/attestationRepository";
import type { Store } from "../../store/store";
import { submitAttempt } from "../../store/submitAttempt";
import type { Emit, LivenessCall } from "../cassiniEvents";
import { LIVENESS, type LivenessAbi } from "../../../protocol/abi/liveness";
import { gasLimitFor } from "../../../runtime/txManager/fees/gasLimit";
import { turnMsOn } from "../../../runtime/chain/blockTime";
import { decodeCallResult, revertName, revertOf, type RevertName } from "../../../runtime/chain/callResult";
import { msUntil } from "../chainTime";
import { turnOf, type Participant } from "../deliverer/deliveryPlan";
import { type SignerSets, calledEpoch } from "../signerSets";

/** The seed of the pseudorandom order in which validators take turns to send liveness transactions. */
const LIVENESS_TURN = "0x6c6976656e657373";
/**
 * The maximum age, in blocks, of the lane header used for a liveness check. The contract accepts up to 256 blocks, and
 * the margin allows time for the transaction to be mined.
 */
const FRESH_BLOCKS = 192n;
/** The maximum number of headers per lane that are considered when opening a liveness check. */
const HEADERS_PER_LANE = 32;
/**
 * How long to wait before re-reading a liveness slot that needed no action. It is read again because the RPC endpoint
 * may have been lagging or malicious.
 */
const RECHECK_MS = 600_000;
/**
 * The maximum number of liveness slots inspected per step, regardless of how many slots per period the RPC endpoint
 * reports.
 */
const MAX_SLOTS = 256n;
/** The maximum number of liveness transactions that this validator sends per slot. */
const TRANSACTIONS_PER_SLOT = 4;

/** Expected revert reasons, which mean that another validator was faster or the chain's clock lags. */
const OVERTAKEN: ReadonlySet<RevertName<LivenessAbi>> = new Set([
  "CheckExists",
  "CheckNotFound",
  "SourceBlockOutOfRange",
  "PeriodStillOpen",
  "PeriodAlreadyClosed",
]);

interface Shown {
  readonly lane: LaneEnds;
  readonly attested: AttestedHeader;
  readonly proof: QuorumProof;
  readonly count: number;
}

/**
 * Records validators' uptime in the `Liveness` contract. Time is divided into periods, and each period into slots. In
 * each slot, a liveness check records which validators signed a recent lane header.
 *
 * The keeper opens each slot's check, adds this validator's signature if it is missing, and closes finished periods.
 * Every step reads the chain, and the in-memory state only serves to save requests and gas.
 */
export class LivenessKeeper {
  /** For each slot, the time at which it was last found to need no action from this validator. */
  private readonly settled = new Map<bigint, number>();
  /** Time since which each transaction has been due. */
  private due = new Map<string, number>();
  private spent: { readonly slot: bigint; readonly keys: Set<string> } = { slot: -1n, keys: new Set() };
  /** Slots per period. */
  private slots = 0n;
  private rejected = "";

  constructor(
    private readonly target: Target & { readonly liveness: string },
    /** Lanes that start at the target's gateway. */
    private readonly lanes: readonly LaneEnds[],
    private readonly deps: {
      readonly reader: ChainReader;
      readonly txManager: TxManager;
      readonly store: Store;
      readonly sets: SignerSets;
      readonly clock: Clock;
      readonly emit: Emit;
      /** The addresses that determine this validator's turn to send transactions. */
      readonly operator: Participant;
      /** The addresses of this validator's signing keys. Without one, the keeper has no signature of its own to add. */
      readonly ownKeys: readonly string[];
      readonly staggerMs: number;
    },
  ) {}

  /** @returns The number of milliseconds until the next step is due, unless a change or a signature comes first. */
  async step(signal: AbortSignal): Promise<number> {
    this.slots = await this.view("SLOTS", [], signal);
    const slotSeconds = (await this.view("PERIOD", [], signal)) / this.slots;
    const slot = (await this.deps.reader.finalized(signal)).timestamp / slotSeconds;
    const period = await this.view("openPeriod", [], signal);
    if (this.spent.slot !== slot) this.spent = { slot, keys: new Set() };
    const before = this.due;
    this.due = new Map();
    const epoch = await calledEpoch(this.deps.reader, this.target, signal);
    const set = await this.deps.sets.of(this.target, epoch, signal);

    /** Validators take turns to send each transaction, counting from when they first see that it is due. */
    const isTurn = (what: LivenessCall, subject: bigint, places = 0): boolean => {
      const { clock, reader, operator, staggerMs } = this.deps;
      // The `openCheck` timer carries over between slots, because a short slot may end before any validator's turn.
      const key = what === "openCheck" ? what : `${what}:${subject}`;
      const since = before.get(key) ?? clock.monotonic();
      this.due.set(key, since);
      const turn = turnOf(LIVENESS_TURN, { inSeq: this.target.chainId, ackSeq: subject }, set, operator);
      return clock.monotonic() >= since + (turn + places) * turnMsOn(reader, staggerMs);
    };
    await this.addMissing(period * this.slots, slot, isTurn, signal);
    await this.open(slot, epoch, set, isTurn, signal);
    const closableInMs = await msUntil(await this.view("closableAt", [], signal), this.deps, signal);
    if (closableInMs === 0 && isTurn("closePeriod", period)) {
      await this.send("closePeriod", [], period, `${period}`, signal);
    }
    return this.due.size > 0 ? 0 : closableInMs;
  }

  private async view<Name extends FunctionName<LivenessAbi>>(
    name: Name,
    args: Args<LivenessAbi, Name>,
    signal: AbortSignal,
  ): Promise<Returned<LivenessAbi, Name>> {
    const data = LIVENESS.encodeFunctionData(name, args);
    return decodeCallResult(LIVENESS, name, await this.deps.reader.cachedCall(this.target.liveness, data, signal));
  }

  /**
   * Adds this validator's signature to the liveness checks that lack it, along with any other missing signatures that
   * it has collected. Only the two oldest open periods are handled. Later periods are handled once those have been
   * closed.
   */
  private async addMissing(first: bigint, current: bigint, isTurn: IsTurn, signal: AbortSignal): Promise<void> {
    const { ownKeys } = this.deps;
    if (ownKeys.length === 0) return;
    const end = first + (2n * this.slots < MAX_SLOTS ? 2n * this.slots : MAX_SLOTS);
    const now = this.deps.clock.monotonic();
    for (const [slot, seen] of this.settled) {
      if (slot < first || now >= seen + RECHECK_MS) this.settled.delete(slot);
    }
    for (let slot = first; slot <= current && slot < end; slot++) {
      if (this.settled.has(slot)) continue;
      const check = await this.view("checkOf", [slot], signal);
      if (check.epoch === 0n) {
        // A liveness check can no longer be opened for a past slot.
        if (slot < current) this.settled.set(slot, now);
        continue;
      }
      const set = await this.deps.sets.of(this.target, check.epoch, signal);
      const index = set.findIndex((member) => ownKeys.includes(member));
      if (set.length > 0 && (index < 0 || has(check.signed, index))) {
        this.settled.set(slot, now);
        continue;
      }
      const known = await this.signaturesOf(check.digest);
      if (!known.has(set[index] ?? "") || !isTurn("addSignatures", slot)) continue;
      const { signers, signatures } = proofOf(set, known, check.signed);
      await this.send("addSignatures", [slot, signers, signatures], slot, check.digest, signal);
    }
  }

  private async signaturesOf(digest: string): Promise<ReadonlyMap<string, string>> {
    for (const lane of this.lanes) {
      const known = await this.deps.store.attestations.signaturesOf(lane, digest);
      if (known.size > 0) return known;
    }
    return new Map();
  }

  private async open(
    slot: bigint,
    epoch: bigint,
    set: readonly string[],
    isTurn: IsTurn,
    signal: AbortSignal,
  ): Promise<void> {
    if ((await this.view("checkOf", [slot], signal)).epoch !== 0n) return;
    const best = await this.bestShown(epoch, set, signal);
    // If signatures are missing, wait one extra turn for them, because adding them later costs another transaction.
    if (best === undefined || !isTurn("openCheck", slot, best.count < set.length ? 1 : 0)) return;
    const { lane, attested, proof } = best;
    const args = [lane.targetChainId, attested.header, proof.signers, proof.signatures] as const;
    await this.send("openCheck", args, slot, `${slot}`, signal);
  }

  /**
   * Returns the recent lane header with the most known signatures from the current signer set. A tie goes to the newest
   * header.
   */
  private async bestShown(epoch: bigint, set: readonly string[], signal: AbortSignal): Promise<Shown | undefined> {
    const last = await this.view("lastCheckedBlock", [], signal);
    const { number } = await this.deps.reader.finalized(signal);
    const after = number - FRESH_BLOCKS > last ? number - FRESH_BLOCKS : last;
    const min = quorumOf(set.length);
    let best: Shown | undefined;
    for (const lane of this.lanes) {
      for (const attested of await this.deps.store.attestations.attested(lane, after, HEADERS_PER_LANE)) {
        const { header, signatures } = attested;
        const count = set.filter((signer) => signatures.has(signer)).length;
        if (header.epoch !== epoch || count === 0 || count < min) continue;
        const newer = best !== undefined && header.sourceBlock > best.attested.header.sourceBlock;
        if (best !== undefined && (count < best.count || (count === best.count && !newer))) continue;
        best = { lane, attested, proof: proofOf(set, signatures, 0n), count };
      }
    }
    return best;
  }

  /**
   * Sends a liveness transaction at most once per slot. The transaction is skipped if it would revert, for example
   * because another validator was faster.
   */
  private async send<Name extends LivenessCall>(
    call: Name,
    args: Args<LivenessAbi, Name>,
    subject: bigint,
    content: string,
    signal: AbortSignal,
  ): Promise<void> {
    const { reader, txManager, store, emit } = this.deps;
    const { chainId, liveness: to } = this.target;
    const key = `${call}:${to.toLowerCase()}:${content}`;
    const { keys } = this.spent;
    if (keys.has(key) || keys.size >= TRANSACTIONS_PER_SLOT) return;
    const data = LIVENESS.encodeFunctionData(call, args);
    const gas = await reader.estimateGas({ from: txManager.address, to, data }, signal).catch(revertOf);
    if (gas instanceof ContractRevert) {
      const reason = revertName(LIVENESS, gas);
      if (!OVERTAKEN.has(reason)) this.reject(call, subject, reason);
      return;
    }
    keys.add(key);
    const outcome = await submitAttempt(
      store,
      txManager,
      { chainId, key, to, data, gasLimit: gasLimitFor(gas) },
      signal,
    );
    if (!outcome.succeeded) return;
    emit({ kind: "liveness_called", target: this.target, call, subject, transactionHash: outcome.hash });
  }

  /** Emits a `liveness_rejected` event, unless the previous one had the same call, subject and reason. */
  private reject(call: LivenessCall, subject: bigint, reason: string): void {
    if (this.rejected === `${call}:${subject}:${reason}`) return;
    this.rejected = `${call}:${subject}:${reason}`;
    this.deps.emit({ kind: "liveness_rejected", target: this.target, call, subject, reason });
  }
}

type IsTurn = (what: LivenessCall, subject: bigint, places?: number) => boolean;

const has = (bits: bigint, index: number): boolean => ((bits >> BigInt(index)) & 1n) === 1n;

/**
 * Builds a proof from all known signatures of the signer set, leaving out the signers whose bits are set in the bitmap
 * `shown`.
 */
function proofOf(set: readonly string[], known: ReadonlyMap<string, string>, shown: bigint): QuorumProof {
  let signers = 0n;
  const signatures: string[] = [];
  for (const [index, member] of set.entries()) {
    const signature = known.get(member);
    if (signature === undefined || has(shown, index)) continue;
    signers |= 1n << BigInt(index);
    signatures.push(signature);
  }
  return { signers, signatures: concat(signatures) };
}
