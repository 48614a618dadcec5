import { getAddress } from "ethers";
import { headerPositions } from "../../../protocol/crosschain/equivocation";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Attestation, AttestationPeer, ChainReader, Clock } from "../../../runtime/ports";
import type { Store } from "../../store/store";
import { signedBy } from "./attestor";
import type { Emit } from "../cassiniEvents";
import { sourceOf, targetOf } from "../lane";
import type { SignerSets } from "../signerSets";
import { WAIT_LIMIT_MS } from "./peerMessages";
import { readTarget } from "../deliverer/targetView";

/** Minimum interval between requests after an empty response. */
const EMPTY_MS = 250;
/**
 * The minimum interval between resets of the cursor to the last lane header that the target has processed. Requesting
 * signatures again covers a peer that signed out of order or restarted.
 */
const REWIND_MS = 30_000;
/**
 * The maximum number of lane headers stored per signer that this relayer has not yet reproduced from the source chain.
 * The same number again is allowed for headers that conflict with stored ones, so that a signer cannot hide an
 * equivocation by filling the limit with fabricated headers.
 */
const UNVERIFIED_HEADERS = 1_024;

/**
 * The maximum number of epochs whose signer sets are looked up for one response. The limit is needed because a peer's
 * response can refer to arbitrarily many epochs.
 */
const EPOCHS_PER_PAGE = 4;

/**
 * Collects one peer's signatures for one lane and verifies each. Because signatures are fetched per signer, the source
 * block can serve as a cursor without skipping a signature that arrives late.
 */
export class Collector {
  private after: bigint | undefined;
  private rewoundAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly lane: LaneEnds,
    private readonly peer: AttestationPeer,
    private readonly deps: {
      readonly store: Store;
      readonly sets: SignerSets;
      readonly emit: Emit;
      readonly clock: Clock;
      readonly target: ChainReader;
      /** Called with the newest source block of the signatures that a step has stored. */
      readonly onCollected: (sourceBlock: bigint) => void;
    },
  ) {}

  /**
   * Requests one page of attestations from the peer. Throws if a non-empty response contains nothing useful, so that
   * the caller backs off from a misbehaving peer.
   */
  async step(signal: AbortSignal): Promise<void> {
    const { emit } = this.deps;
    this.after ??= await this.settled(signal);
    const asked = this.deps.clock.monotonic();
    const page = await this.peer.attestations(
      { source: this.lane.sourceChainId, target: this.lane.targetChainId, after: this.after, waitMs: WAIT_LIMIT_MS },
      signal,
    );
    if (page.length === 0) {
      await this.rewind(signal);
      // Limits the request rate for peers that ignore `waitMs`.
      const early = asked + EMPTY_MS - this.deps.clock.monotonic();
      if (early > 0) await this.deps.clock.sleep(early, signal);
      return;
    }
    const checked = await this.check(page, signal);
    let signatures = 0;
    for (const part of consistentParts(checked)) signatures += await this.keep(part);
    const newest = checked.reduce((max, { header }) => (header.sourceBlock > max ? header.sourceBlock : max), 0n);
    const moved = newest > this.after;
    if (moved) this.after = newest;
    if (signatures > 0) {
      emit({ kind: "collected", lane: this.lane, peer: this.peer.publicUrl, signatures, newest });
      this.deps.onCollected(newest);
    }
    if (!moved) throw new Error("The peer's response contains none of the requested attestations.");
    if (signatures === 0) {
      throw new Error(
        "Either the peer is signing invalid lane headers, or this relayer is far behind the source chain.",
      );
    }
  }

  /**
   * Returns the source block of the last lane header that the target has fully processed. Signatures for older headers
   * are no longer needed.
   */
  private async settled(signal: AbortSignal): Promise<bigint> {
    const { inSeq, ackSeq } = await readTarget(this.lane, this.deps.target, signal, "cachedCall");
    return (await this.deps.store.blocks.lastPassed(this.lane, inSeq, ackSeq)) ?? 0n;
  }

  private async rewind(signal: AbortSignal): Promise<void> {
    const now = this.deps.clock.monotonic();
    if (now - this.rewoundAt < REWIND_MS) return;
    this.rewoundAt = now;
    this.after = await this.settled(signal);
  }

  /** Returns the valid attestations for this lane; invalid ones are reported as misbehaviour of the peer. */
  private async check(page: readonly Attestation[], signal: AbortSignal): Promise<readonly Attestation[]> {
    const { emit, sets } = this.deps;
    const target = targetOf(this.lane);
    const checked: Attestation[] = [];
    const epochs = new Set<bigint>();
    for (const attestation of page) {
      const { header } = attestation;
      const misbehaved = (reason: "wrong_lane" | "wrong_signature"): void =>
        emit({ kind: "peer_misbehaved", lane: this.lane, peer: this.peer.publicUrl, reason });
      if (
        header.source !== this.lane.sourceChainId ||
        attestation.target.chainId !== target.chainId ||
        getAddress(attestation.target.gateway) !== getAddress(target.gateway)
      ) {
        misbehaved("wrong_lane");
        continue;
      }
      const signer = getAddress(attestation.signer);
      if (!signedBy(attestation, target, signer)) {
        misbehaved("wrong_signature");
        continue;
      }
      // Each epoch may cost an RPC call, so leave the remaining attestations for the next request.
      if (epochs.add(header.epoch).size > EPOCHS_PER_PAGE) break;
      // Skip non-members without reporting them, because a validator may keep signing for a while after leaving the
      // set.
      const set = await sets.ofAny([sourceOf(this.lane), target], header.epoch, signal);
      if (set.includes(signer)) checked.push({ ...attestation, signer, target });
    }
    return checked;
  }

  /**
   * Stores attestations and returns how many were stored. Those that conflict with a stored one are kept too, because
   * misbehavior detection (`relayer/evidence`) searches the store for them.
   */
  private async keep(attestations: readonly Attestation[]): Promise<number> {
    const { store } = this.deps;
    const fresh: Attestation[] = [];
    const evidence: Attestation[] = [];
    for (const attestation of attestations) {
      const conflicts = await store.attestations.contradicting(this.lane, attestation.signer, attestation.header);
      (conflicts.length === 0 ? fresh : evidence).push(attestation);
    }
    return (
      (await store.attestations.collect(this.lane, fresh, UNVERIFIED_HEADERS)) +
      (await store.attestations.collect(this.lane, evidence, 2 * UNVERIFIED_HEADERS))
    );
  }
}

/**
 * Splits a peer's attestations into consecutive groups that contain no conflicting lane headers. The groups must be
 * stored one after another, because an equivocation is only detected against attestations that are already in the
 * database.
 */
function* consistentParts(attestations: readonly Attestation[]): Generator<readonly Attestation[]> {
  const part = [] as Attestation[];
  const contents = new Map<string, string>();
  for (const attestation of attestations) {
    for (const { kind, position, content } of headerPositions(attestation.header, attestation.target)) {
      const key = `${attestation.signer} ${kind} ${position}`;
      if ((contents.get(key) ?? content) !== content) yield part.splice(0);
      contents.set(key, content);
    }
    part.push(attestation);
  }
  yield part;
}
