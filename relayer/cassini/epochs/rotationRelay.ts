import { getAddress } from "ethers";
import { rotationDigest, type Rotation, type Target } from "../../../protocol/crosschain/header";
import { isSignatureOf } from "../../../runtime/signers/isSignatureOf";
import { quorumProof, type QuorumProof } from "../../../protocol/crosschain/quorum";
import { ContractRevert } from "../../../runtime/errors";
import { gasLimitFor } from "../../../runtime/txManager/fees/gasLimit";
import { whileSending } from "../../../runtime/txManager/whileSending";
import type { AttestationPeer, ChainReader, Clock, RotationAttestation, TxManager } from "../../../runtime/ports";
import type { Store } from "../../store/store";
import { submitAttempt } from "../../store/submitAttempt";
import { EPOCHS_BACK, type AuthorityEpochs } from "./authorityEpochs";
import type { Emit } from "../cassiniEvents";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { turnMsOn } from "../../../runtime/chain/blockTime";
import { contractError, revertOf } from "../../../runtime/chain/callResult";
import { turnOf, type Participant } from "../deliverer/deliveryPlan";
import { type SignerSets, calledEpoch } from "../signerSets";

/** The seed of the pseudorandom order in which validators take turns to deliver a rotation. */
const ROTATION_TURN = "0x726f746174696f6e";

/**
 * The maximum pause between attempts to deliver a rotation. A gateway may reject rotations for hours, but the waiting
 * time comes from an untrusted RPC endpoint that could report years.
 */
const LONGEST_CLOSED_SECONDS = 600n;

/** How long validators have to sign a rotation before a missing quorum is reported. */
const SIGNING_MS = 60_000;

/**
 * Updates one gateway's signer set to the newest epoch of the authority gateway. If too few of the gateway's current
 * signers have signed the newest rotation, it advances through intermediate epochs.
 */
export class RotationRelay {
  /** Last known epoch of the gateway. */
  private known: bigint | undefined;
  private since: { readonly at: string; readonly time: number } | undefined;
  private closed: { readonly at: string; readonly until: number; readonly opens: bigint } | undefined;
  private behindSince: { readonly epoch: bigint; readonly time: number } | undefined;
  private said = "";

  constructor(
    private readonly target: Target,
    private readonly deps: {
      readonly epochs: AuthorityEpochs;
      readonly reader: ChainReader;
      readonly store: Store;
      readonly sets: SignerSets;
      readonly clock: Clock;
      readonly emit: Emit;
      readonly txManager: TxManager;
      readonly operator: Participant;
      readonly staggerMs: number;
    },
  ) {}

  /**
   * Collects rotation signatures from peers, and then delivers one rotation if it has a quorum and it is this
   * validator's turn. Signatures are collected even while the gateway is unreachable, because their signers may no
   * longer be available later.
   * @returns True if this process holds the sender's lease, and has found the gateway up to date.
   */
  async step(peers: readonly AttestationPeer[], signal: AbortSignal): Promise<boolean> {
    const { epochs } = this.deps;
    const { epoch: newest } = await epochs.current(signal);
    const oldest = newest > EPOCHS_BACK ? newest - EPOCHS_BACK : 1n;
    // A gateway's epoch never decreases, so signatures for epochs up to the last known one are not needed.
    if (this.known === undefined || this.known < newest) {
      await this.collect(peers, this.known === undefined || this.known < oldest ? oldest : this.known, newest, signal);
    }
    const advance = (term: AbortSignal): Promise<boolean> => this.advance(newest, term);
    return (await whileSending(this.deps.txManager, "rotation deliverer", advance, signal)) === true;
  }

  /** Returns true if the gateway already has the newest epoch. */
  private async advance(newest: bigint, signal: AbortSignal): Promise<boolean> {
    const { sets, clock } = this.deps;
    const current = await calledEpoch(this.deps.reader, this.target, signal);
    this.known = current;
    if (current >= newest) {
      this.behindSince = undefined;
      this.since = undefined;
      return true;
    }
    if (this.behindSince?.epoch !== current) this.behindSince = { epoch: current, time: clock.monotonic() };
    const set = await sets.of(this.target, current, signal);
    const next = await this.provable(current, await this.missing(current, newest, signal), set);
    if (next !== undefined) await this.deliver(next.rotation, next.proof, current, set, signal);
    else if (clock.monotonic() > this.behindSince.time + SIGNING_MS) this.stuck(current, "NO_QUORUM");
    return false;
  }

  /** Rotations after `current`, newest first. */
  private async missing(current: bigint, newest: bigint, signal: AbortSignal): Promise<readonly Rotation[]> {
    const oldest = newest - current > EPOCHS_BACK ? newest - EPOCHS_BACK : current;
    const found: Rotation[] = [];
    for (let epoch = newest; epoch > oldest; epoch--) {
      const rotation = await this.deps.epochs.rotation(epoch, signal);
      if (rotation !== undefined) found.push(rotation);
    }
    return found;
  }

  private async collect(
    peers: readonly AttestationPeer[],
    current: bigint,
    newest: bigint,
    signal: AbortSignal,
  ): Promise<void> {
    const { epochs, store, emit } = this.deps;
    const missing = await this.missing(current, newest, signal);
    const digests = new Set(missing.map((rotation) => rotationDigest(rotation, this.target)));
    const before = await epochs.signers(current, signal);
    const members = new Set([...before, ...missing.flatMap(({ signers }) => signers)]);
    await Promise.all(
      peers.map(async (peer) => {
        try {
          const received = await peer.rotations({ target: this.target.chainId, afterEpoch: current }, signal);
          const valid = received.filter((attestation) => this.isValid(attestation, digests, members));
          await store.attestations.collectRotations(
            valid.map((attestation) => ({ ...attestation, target: this.target })),
          );
        } catch (error) {
          emit({ kind: "failed", part: "rotation deliverer", peer: peer.publicUrl, error, retryInMs: 0 });
        }
      }),
    );
  }

  /**
   * Returns true if the attestation is a valid signature by one of `members` over one of the rotations in `digests`.
   */
  private isValid(
    { rotation, signer, signature, target }: RotationAttestation,
    digests: ReadonlySet<string>,
    members: ReadonlySet<string>,
  ): boolean {
    try {
      const digest = rotationDigest(rotation, this.target);
      return (
        target.chainId === this.target.chainId &&
        getAddress(target.gateway) === getAddress(this.target.gateway) &&
        digests.has(digest) &&
        members.has(getAddress(signer)) &&
        isSignatureOf(signer, digest, signature)
      );
    } catch {
      return false;
    }
  }

  /**
   * Returns the newest missing rotation that a quorum of the gateway's current signer set has signed, together with the
   * quorum proof.
   */
  private async provable(
    current: bigint,
    missing: readonly Rotation[],
    set: readonly string[],
  ): Promise<{ readonly rotation: Rotation; readonly proof: QuorumProof } | undefined> {
    const { attestations } = this.deps.store;
    const collected = await attestations.rotations(this.target, current, { own: false, limit: 1_024 });
    for (const rotation of missing) {
      const digest = rotationDigest(rotation, this.target);
      const signatures = new Map(
        collected
          .filter((attestation) => rotationDigest(attestation.rotation, this.target) === digest)
          .map((attestation) => [attestation.signer, attestation.signature]),
      );
      const proof = quorumProof(set, signatures);
      if (proof !== undefined) return { rotation, proof };
    }
    return undefined;
  }

  private async deliver(
    rotation: Rotation,
    proof: QuorumProof,
    current: bigint,
    set: readonly string[],
    signal: AbortSignal,
  ): Promise<void> {
    const { txManager, store, clock, reader, emit, operator, staggerMs, sets } = this.deps;
    const at = `${current}:${rotation.epoch}`;
    if (await this.isClosed(at, signal)) return;
    if (this.since?.at !== at) this.since = { at, time: clock.monotonic() };
    const turn = turnOf(ROTATION_TURN, { inSeq: this.target.chainId, ackSeq: current }, set, operator);
    if (clock.monotonic() < this.since.time + turn * turnMsOn(reader, staggerMs)) return;

    const to = this.target.gateway;
    const data = GATEWAY.encodeFunctionData("rotate", [rotation, proof.signers, proof.signatures]);
    const gas = await reader.estimateGas({ from: txManager.address, to, data }, signal).catch(revertOf);
    if (gas instanceof ContractRevert) {
      const rejection = contractError(GATEWAY, gas);
      // Another validator has already delivered the rotation.
      if (rejection?.name === "EpochNotNewer") return;
      if (rejection?.name === "RotationTooEarly" || rejection?.name === "ValidityOutOfRange") {
        const [first, second] = rejection.args;
        const seconds = rejection.name === "RotationTooEarly" ? second - first : first - second;
        const closed = seconds < LONGEST_CLOSED_SECONDS ? seconds : LONGEST_CLOSED_SECONDS;
        if (closed > 0n) await this.close(at, closed, signal);
        else this.stuck(current, "ROTATION_EXPIRED");
        return;
      }
      sets.forget(this.target, current);
      if (rejection?.name !== "EpochNotAccepted") throw gas;
      this.stuck(current, "SET_EXPIRED");
      return;
    }
    const key = `rotation:${this.target.chainId}:${rotationDigest(rotation, this.target)}`;
    const call = { chainId: this.target.chainId, key, to, data, gasLimit: gasLimitFor(gas) };
    const outcome = await submitAttempt(store, txManager, call, signal);
    // The transaction reverted. Either another validator was faster, or the next step will find the cause.
    if (!outcome.succeeded) return;
    emit({ kind: "rotation_delivered", target: this.target, rotation, transactionHash: outcome.hash });
  }

  /**
   * Pauses delivery attempts for `seconds`. This is needed because a gateway enforces a minimum time between rotations,
   * and its chain's clock may lag.
   */
  private async close(at: string, seconds: bigint, signal: AbortSignal): Promise<void> {
    const { timestamp } = await this.deps.reader.finalized(signal);
    this.closed = { at, until: this.deps.clock.monotonic() + Number(seconds) * 1_000, opens: timestamp + seconds };
  }

  /**
   * Returns true while delivery attempts are paused. The pause ends when it has elapsed on either the local clock or
   * the chain's clock, and the validators' turns then start over.
   */
  private async isClosed(at: string, signal: AbortSignal): Promise<boolean> {
    if (this.closed?.at !== at) return false;
    const { until, opens } = this.closed;
    if (this.deps.clock.monotonic() < until && (await this.deps.reader.finalized(signal)).timestamp < opens) {
      return true;
    }
    this.since = undefined;
    this.closed = undefined;
    return false;
  }

  /** Emits a `rotation_stuck` event, which needs an operator's attention. Consecutive duplicates are suppressed. */
  private stuck(epoch: bigint, reason: "NO_QUORUM" | "SET_EXPIRED" | "ROTATION_EXPIRED"): void {
    if (this.said === `${epoch}:${reason}`) return;
    this.said = `${epoch}:${reason}`;
    this.deps.emit({ kind: "rotation_stuck", target: this.target, epoch, reason });
  }
}
