import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { headerDigest, recoverSigner, type Target } from "../../../protocol/crosschain/header";
import { quorumOf } from "../../../protocol/crosschain/quorum";
import { within } from "../../../runtime/async/abort";
import { RelayerError } from "../../../runtime/errors";
import type {
  Attestation,
  AttestationPeer,
  AttestationSigner,
  ChainReader,
  Clock,
  EpochReader,
  ProvenEpoch,
} from "../../../runtime/ports";
import type { Store } from "../../store/store";
import type { Emit } from "../cassiniEvents";
import { requireLaneTo, sourceOf, targetOf } from "../lane";
import type { SignerSets } from "../signerSets";

/** Most headers signed per step; steps repeat while there are more. */
const HEADERS_PER_STEP = 256;
/** Pause between rounds of asking peers for this operator's earlier signatures. */
const RECOVERY_PAUSE_MS = 500;
/** Timeout of one round; slower peers continue in the next round if needed. */
const RECOVERY_ROUND_MS = 5_000;

/** Signs a lane's headers in epochs that include this operator. Signatures are stored before they are served. */
export class Attestor {
  private recovered = false;
  private readonly responded = new Set<string>();
  /** Source block up to which each peer has returned this operator's signatures. */
  private readonly heardTo = new Map<string, bigint>();
  private adopted = 0;
  private signedTo: bigint | undefined;
  /** Latest proven epoch of the source. */
  private latest: ProvenEpoch | undefined;

  constructor(
    private readonly lane: LaneEnds,
    private readonly deps: {
      readonly signer: AttestationSigner;
      readonly source: ChainReader & EpochReader;
      readonly target: Pick<ChainReader, "finalized" | "laneState">;
      readonly store: Store;
      readonly sets: SignerSets;
      readonly peers: () => readonly AttestationPeer[];
      readonly clock: Clock;
      readonly emit: Emit;
    },
  ) {}

  /** Signs new headers; false if there were none. */
  async step(signal: AbortSignal): Promise<boolean> {
    if (!this.recovered) {
      await this.requireLaneBack(signal);
      await this.recover(signal);
    }
    if (!this.recovered) return false;
    const { store, signer, emit } = this.deps;
    this.signedTo ??= (await store.attestations.lastBlockOf(this.lane, signer.address)) ?? 0n;
    const headers = await store.blocks.headers(this.lane, this.signedTo, HEADERS_PER_STEP);
    for (const { header } of headers) {
      signal.throwIfAborted();
      if ((await this.signersOf(header.epoch, signal)).includes(signer.address)) {
        try {
          await store.attestations.sign(this.lane, header, signer);
          emit({ kind: "signed", lane: this.lane, header });
        } catch (error) {
          if (!(error instanceof RelayerError) || error.code !== "SIGNING_CONFLICT") throw error;
          emit({ kind: "signing_rejected", lane: this.lane, header, error });
        }
      }
      this.signedTo = header.sourceBlock;
    }
    return headers.length > 0;
  }

  /**
   * Signer set of an epoch. The current one is proven, so that a lying endpoint cannot silence this operator. Earlier
   * ones are read by call from the source, or from the target if the source does not know them: a wrong answer only
   * causes a useless or a missing signature.
   */
  private async signersOf(epoch: bigint, signal: AbortSignal): Promise<readonly string[]> {
    const { sets } = this.deps;
    if (this.latest === undefined || this.latest.epoch < epoch) this.latest = await this.provenEpoch(signal);
    if (this.latest.epoch === epoch) return this.latest.signers;
    return sets.ofAny([sourceOf(this.lane), targetOf(this.lane)], epoch, signal);
  }

  private async provenEpoch(signal: AbortSignal): Promise<ProvenEpoch> {
    const { source } = this.deps;
    return source.currentEpoch(this.lane.sourceGateway, await source.finalized(signal), signal);
  }

  /**
   * Refuses to sign for a target gateway whose own lane leads to a gateway other than this lane's source. Such
   * signatures are useless and would conflict with those for the right gateway. If the target does not respond, signing
   * continues: the store prevents equivocation in any case.
   */
  private async requireLaneBack(signal: AbortSignal): Promise<void> {
    const { target } = this.deps;
    const { sourceChainId, targetGateway } = this.lane;
    const lane = await target
      .finalized(signal)
      .then((block) => target.laneState(targetGateway, sourceChainId, block, signal))
      .catch(() => undefined);
    signal.throwIfAborted();
    if (lane !== undefined) requireLaneTo(sourceOf(this.lane), targetOf(this.lane), lane);
  }

  /**
   * Restores own signatures that this store lost, for example after a restore from a backup; peers kept them. Nothing
   * is signed until enough peers have answered for a quorum with this operator. The set is proven, so that a false one
   * cannot end the recovery early.
   */
  private async recover(signal: AbortSignal): Promise<void> {
    const { store, signer, emit, clock, peers } = this.deps;
    const { signers } = (this.latest = await this.provenEpoch(signal));
    // A gateway without a signer set needs no signatures.
    if (signers.length === 0) return;
    const needed = quorumOf(signers.length) - (signers.includes(signer.address) ? 1 : 0);
    const from = (await store.attestations.lastBlockOf(this.lane, signer.address)) ?? 0n;
    for (;;) {
      const open = peers().filter((peer) => !this.responded.has(peer.publicUrl));
      await Promise.all(
        open.map(async (peer) => {
          try {
            await within(RECOVERY_ROUND_MS, signal, (limited) => this.adoptFrom(peer, from, limited));
            this.responded.add(peer.publicUrl);
          } catch (error) {
            emit({
              kind: "failed",
              part: "attestor",
              lane: this.lane,
              peer: peer.publicUrl,
              error,
              retryInMs: RECOVERY_PAUSE_MS,
            });
          }
        }),
      );
      const responded = this.responded.size;
      if (responded >= needed) {
        emit({ kind: "recovered", lane: this.lane, responded, adopted: this.adopted });
        this.recovered = true;
        return;
      }
      emit({ kind: "recovering", lane: this.lane, responded, needed });
      await clock.sleep(RECOVERY_PAUSE_MS, signal);
      signal.throwIfAborted();
    }
  }

  /** Reads all of this operator's signatures from a peer, page by page. Only valid ones advance the cursor. */
  private async adoptFrom(peer: AttestationPeer, from: bigint, signal: AbortSignal): Promise<void> {
    const { sourceChainId: source, targetChainId: target } = this.lane;
    const { address } = this.deps.signer;
    for (;;) {
      const after = this.heardTo.get(peer.publicUrl) ?? from;
      const page = await peer.attestations({ source, target, after, signer: address, waitMs: 0 }, signal);
      if (page.length === 0) return;
      const own = page.filter(
        (attestation) =>
          attestation.header.source === source &&
          attestation.header.sourceBlock > after &&
          signedBy(attestation, targetOf(this.lane), address),
      );
      const last = own.at(-1);
      if (last === undefined) throw new Error("The peer's response contains none of the requested signatures.");
      for (const attestation of own) await this.adopt(attestation);
      this.heardTo.set(peer.publicUrl, last.header.sourceBlock);
    }
  }

  private async adopt(attestation: Attestation): Promise<void> {
    const { store, signer, emit } = this.deps;
    const signed = { ...attestation, target: targetOf(this.lane), signer: signer.address };
    try {
      if (await store.attestations.adopt(this.lane, signed)) this.adopted += 1;
    } catch (error) {
      if (!(error instanceof RelayerError) || error.code !== "SIGNING_CONFLICT") throw error;
      emit({ kind: "signing_rejected", lane: this.lane, header: attestation.header, error });
    }
  }
}

/** True if `signer` signed the header in `attestation`. */
export function signedBy(attestation: Attestation, target: Target, signer: string): boolean {
  try {
    return recoverSigner(headerDigest(attestation.header, target), attestation.signature) === signer;
  } catch {
    return false;
  }
}
