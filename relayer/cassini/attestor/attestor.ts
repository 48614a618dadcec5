import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { headerDigest, type Target } from "../../../protocol/crosschain/header";
import { isSignatureOf } from "../../../runtime/signers/isSignatureOf";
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

/** The maximum number of lane headers that are signed in one step. Further steps follow while more remain. */
const HEADERS_PER_STEP = 256;
/** The pause between rounds of requesting this validator's earlier signatures from its peers. */
const RECOVERY_PAUSE_MS = 500;
/**
 * The timeout of one round of signature recovery. If a slow peer's response is still needed, the download resumes in
 * the next round.
 */
const RECOVERY_ROUND_MS = 5_000;

/**
 * Signs a lane's headers with one key, for the epochs whose signer set contains that key. Each signature is stored in
 * the database before it is served to peers.
 *
 * During a key rotation, each key has its own attestor, so that an unavailable key does not hold up the other.
 */
export class Attestor {
  private recovered = false;
  private readonly responded = new Set<string>();
  /** For each peer, the source block up to which this validator's earlier signatures have been recovered from it. */
  private readonly heardTo = new Map<string, bigint>();
  private adopted = 0;
  private signedTo: bigint | undefined;
  /** The latest epoch of the source gateway that has been verified with a storage proof. */
  private latest: ProvenEpoch | undefined;

  constructor(
    private readonly lane: LaneEnds,
    private readonly deps: {
      readonly signer: AttestationSigner;
      /** The addresses of all of this validator's signing keys, if it holds more than one. */
      readonly ownKeys?: readonly string[];
      readonly source: ChainReader & EpochReader;
      readonly target: Pick<ChainReader, "finalized" | "laneState">;
      readonly store: Store;
      readonly sets: SignerSets;
      readonly peers: () => readonly AttestationPeer[];
      readonly clock: Clock;
      readonly emit: Emit;
    },
  ) {}

  /** Signs new lane headers. Returns false if there were none. */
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
          await store.attestations.sign(this.lane, header, signer, signal);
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
   * Returns the signer set of an epoch.
   *
   * The current set is verified with a storage proof, so that a malicious RPC endpoint cannot stop this validator from
   * signing. Earlier sets are read with an unverified call to the source gateway, or to the target gateway if the
   * source does not have them. A wrong response there can only cause an unnecessary or a missing signature.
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
   * Throws if the target gateway's return lane points to a gateway other than this lane's source. Signatures for such a
   * lane would be useless and would conflict with those for the correct gateway.
   *
   * If the target chain does not respond, the check is skipped. This is safe because the database prevents equivocation
   * in any case.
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
   * Downloads this validator's own earlier signatures from its peers, in case the database has lost them, for example
   * after being restored from a backup.
   *
   * Nothing is signed until enough peers have responded to form a quorum together with this validator. The signer set
   * is verified with a storage proof, so that a forged set cannot end the recovery early.
   */
  private async recover(signal: AbortSignal): Promise<void> {
    const { store, signer, emit, clock, peers } = this.deps;
    this.latest = await this.provenEpoch(signal);
    const { signers } = this.latest;
    // A gateway without a signer set needs no signatures.
    if (signers.length === 0) return;
    const { ownKeys = [signer.address] } = this.deps;
    const needed = quorumOf(signers.length) - (ownKeys.some((key) => signers.includes(key)) ? 1 : 0);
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

  /**
   * Downloads all of this validator's signatures from one peer, page by page. Only valid signatures advance the cursor.
   */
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
      await store.evidence.addCandidate(signed, "peer");
    }
  }
}

/** True if `signer` signed the header in `attestation`. */
export function signedBy(attestation: Attestation, target: Target, signer: string): boolean {
  try {
    return isSignatureOf(signer, headerDigest(attestation.header, target), attestation.signature);
  } catch {
    return false;
  }
}
