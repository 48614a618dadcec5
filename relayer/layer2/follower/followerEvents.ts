import type { KnownBatch } from "../replica/knownBatch";
import type { InvalidSegment } from "../replica/replica";

/** The names of a rollup node's components, as used in `failed` events. */
export type RollupPart =
  | "node"
  | "queue"
  | "challenger"
  | "certifier"
  | "certificate collector"
  | "snapshots"
  | "pruning";

/** The events that a rollup node emits. They are reported through the log and metrics. */
export type FollowerEvent =
  | {
      readonly kind: "batch_applied";
      readonly number: bigint;
      readonly batchHash: string;
      readonly transactions: number;
    }
  /** A node that is far behind first finds the missing batches, from the newest one back, and then executes them. */
  | { readonly kind: "catching_up"; readonly phase: "finding" | "executing"; readonly remaining: bigint }
  | { readonly kind: "batch_invalid"; readonly proof: InvalidSegment }
  /** An invalid batch became final, so it can no longer be challenged. */
  | { readonly kind: "invalid_batch_final"; readonly number: bigint; readonly batchHash: string }
  /** The rollup contract on layer 1 rolled back every batch after the batch `to`. */
  | { readonly kind: "rolled_back"; readonly to: KnownBatch; readonly from: bigint }
  | {
      readonly kind: "followed";
      readonly number: bigint;
      readonly final: bigint;
      /**
       * The number of the contract's latest batch. It is greater than `number` while the node is catching up or has
       * stopped at an invalid batch.
       */
      readonly latest: bigint;
      readonly queueLength: bigint;
      /** Queue entries not yet consumed by a batch. */
      readonly waiting: bigint;
      readonly frozen: boolean;
    }
  /** Reports the number of the highest batch that is certified on chain. */
  | { readonly kind: "certified_on_chain"; readonly number: bigint }
  | { readonly kind: "frozen"; readonly number: bigint }
  | {
      readonly kind: "proof_committed";
      readonly number: bigint;
      readonly segment: number;
      readonly transactionHash: string;
    }
  | {
      readonly kind: "fraud_proven";
      readonly number: bigint;
      readonly segment: number;
      readonly transactionHash: string;
    }
  /** The contract rejected the fraud proof for a reason other than another prover submitting one first. */
  | { readonly kind: "proof_rejected"; readonly number: bigint; readonly segment: number; readonly reason: string }
  | { readonly kind: "reward_withdrawn"; readonly amount: bigint; readonly transactionHash: string }
  | { readonly kind: "freeze_sent"; readonly number: bigint; readonly transactionHash: string }
  | { readonly kind: "certificate_signed"; readonly number: bigint; readonly batchHash: string; readonly epoch: bigint }
  | {
      readonly kind: "certifying_rejected";
      readonly number: bigint;
      readonly batchHash: string;
      readonly error: unknown;
    }
  | { readonly kind: "certificates_collected"; readonly peer: string; readonly signatures: number }
  | { readonly kind: "peer_misbehaved"; readonly peer: string; readonly reason: string }
  | {
      readonly kind: "certified";
      readonly number: bigint;
      readonly batchHash: string;
      readonly transactionHash: string;
    }
  | { readonly kind: "snapshot_written"; readonly number: bigint; readonly leaves: number }
  | { readonly kind: "snapshot_rejected"; readonly source: string; readonly reason: string }
  | { readonly kind: "failed"; readonly part: RollupPart; readonly error: unknown; readonly retryInMs?: number };

export type EmitRollup = (event: FollowerEvent) => void;
