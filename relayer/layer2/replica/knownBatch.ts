import type { Batch } from "../../../protocol/layer2/batch";

/** A batch without its data, identified by its hash. */
export interface KnownBatch {
  readonly batch: Batch;
  /** Lowercase hex. */
  readonly hash: string;
}
