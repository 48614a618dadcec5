import { getAddress } from "ethers";
import { certificateDigest, type RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { isSignatureOf } from "../../../runtime/signers/isSignatureOf";
import type { SignedCertificate } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import type { Certifier } from "./certifier";
import type { CertifierEpochs } from "./certifierEpochs";
import type { EmitRollup } from "../follower/followerEvents";
import type { Follower } from "../follower/follower";

/** Another validator's relayer, which serves the batch certificates that it has signed. */
export interface CertificatePeer {
  readonly publicUrl: string;
  certificates(query: { readonly after: bigint }, signal: AbortSignal): Promise<readonly SignedCertificate[]>;
}

/** Collects one peer's certificates of batches that this node has executed, and verifies each. */
export class CertificateCollector {
  /** The keys of the valid certificates in the previous response, which do not need to be verified again. */
  private known: ReadonlySet<string> = new Set();

  constructor(
    private readonly rollup: RollupTarget,
    private readonly peer: CertificatePeer,
    private readonly deps: {
      readonly node: Pick<Follower, "at" | "replica">;
      readonly certifier: Pick<Certifier, "pending">;
      readonly epochs: Pick<CertifierEpochs, "of">;
      readonly store: Pick<Layer2Store, "rollup">;
      readonly emit: EmitRollup;
    },
  ) {}

  async step(signal: AbortSignal): Promise<void> {
    const { certifier, store, emit } = this.deps;
    const first = certifier.pending[0];
    if (first === undefined) return;
    const page = await this.peer.certificates({ after: first.batch.number - 1n }, signal);
    const fresh: SignedCertificate[] = [];
    const known = new Set<string>();
    for (const certificate of page) {
      const key = `${certificate.batchHash}:${certificate.epoch}:${certificate.signer}`;
      if (known.has(key)) continue;
      if (!this.known.has(key)) {
        if (!(await this.isGenuine(certificate, signal))) continue;
        fresh.push(certificate);
      }
      known.add(key);
    }
    await store.rollup.collect(this.rollup, fresh);
    this.known = known;
    if (fresh.length > 0) {
      emit({ kind: "certificates_collected", peer: this.peer.publicUrl, signatures: fresh.length });
    }
  }

  /**
   * Returns true if the certificate is for a known batch and is validly signed by a member of its epoch's signer set. A
   * certificate for an unknown batch is skipped without being reported, because this node may be behind. The peer will
   * serve it again later.
   */
  private async isGenuine(certificate: SignedCertificate, signal: AbortSignal): Promise<boolean> {
    const { node, epochs, emit } = this.deps;
    const { at, replica } = node;
    const batch = replica.find(certificate.batchHash);
    if (at === undefined || batch === undefined) return false;
    const misbehaved = (reason: string): false => {
      emit({ kind: "peer_misbehaved", peer: this.peer.publicUrl, reason });
      return false;
    };
    if (batch.batch.number !== certificate.number) return misbehaved("wrong number");
    const { signers } = await epochs.of(certificate.epoch, at.block, signal);
    if (!signers.includes(getAddress(certificate.signer))) return misbehaved("not a member");
    return isSignedBy(certificate, this.rollup) || misbehaved("forged");
  }
}

function isSignedBy(certificate: SignedCertificate, rollup: RollupTarget): boolean {
  try {
    return isSignatureOf(certificate.signer, certificateDigest(certificate, rollup), certificate.signature);
  } catch {
    return false;
  }
}
