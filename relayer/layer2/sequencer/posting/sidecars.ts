import { encodeBlobs } from "../../../../protocol/layer2/batches/blobs";
import type { Clock, SidecarBlob } from "../../../../runtime/ports";
import type { BlobProver } from "../../kzg/blobProver";
import type { SealedBatch } from "../execution/engine";
import type { EmitSequencer } from "../sequencerEvents";

/** Caches the blobs and blob proofs of sealed batches. An entry is garbage collected together with its batch. */
export class Sidecars {
  private readonly made = new WeakMap<SealedBatch, Promise<readonly SidecarBlob[]>>();

  constructor(
    private readonly prover: Pick<BlobProver, "prove">,
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly emit: EmitSequencer,
  ) {}

  of(batch: SealedBatch): Promise<readonly SidecarBlob[]> {
    const known = this.made.get(batch);
    if (known !== undefined) return known;
    const making = this.make(batch);
    making.catch(() => this.made.delete(batch));
    this.made.set(batch, making);
    return making;
  }

  private async make({ header, segments }: SealedBatch): Promise<readonly SidecarBlob[]> {
    const { clock, prover, emit } = this;
    const began = clock.monotonic();
    const blobs = await Promise.all(encodeBlobs(segments).map((blob) => prover.prove(blob)));
    emit({
      kind: "blobs_proven",
      batch: header.number,
      blobs: blobs.length,
      milliseconds: Math.round(clock.monotonic() - began),
    });
    return blobs;
  }
}
