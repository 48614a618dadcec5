import type { Duty } from "./duties";
import type { RejectionCode } from "./rejections";
import type { SessionEnded } from "./storage/logPort";

/** What a sequencer's process is doing. */
export interface RoleReport {
  /**
   * A `leader` serves clients, and a `standby` replays the log of another process. A process is `recovering` while it
   * has the log to itself but cannot serve, for example because it is starting or its lease has lapsed.
   */
  readonly role: "leader" | "standby" | "recovering";
  /** The term of this process's lease. It is 0 on a standby, and for a log in files. */
  readonly term: number;
  /** True on a leader, and on a recovering process whose lease on the log has not lapsed. */
  readonly holdsLease: boolean;
  /** True on a leader, and on a standby that could take over now. */
  readonly isReady: boolean;
  /** Time since a standby last reached the end of the log. It is 0 in the other roles. */
  readonly lagSeconds: number;
}

/** Events that the sequencer emits for logging and metrics. */
export type SequencerEvent =
  | {
      readonly kind: "recovered";
      readonly batch: bigint;
      readonly transactions: number;
      readonly milliseconds: number;
    }
  | { readonly kind: "rebased"; readonly from: bigint; readonly again: number; readonly dropped: number }
  | { readonly kind: "accepted"; readonly count: number; readonly waiting: number }
  | { readonly kind: "transaction_rejected"; readonly code: RejectionCode }
  | {
      readonly kind: "sealed";
      readonly batch: bigint;
      readonly transactions: number;
      readonly segments: number;
      readonly entries: number;
      readonly bytes: number;
    }
  | {
      readonly kind: "posted";
      readonly batch: bigint;
      readonly transactionHash: string;
      readonly gasUsed: bigint;
      /** Number of blobs, or 0 if the batch was posted in calldata. */
      readonly blobs: number;
      readonly transactions: number;
    }
  /**
   * Reports the latest sealed batch and the latest posted batch. It is emitted after a recovery, and whenever the
   * latest posted batch on layer 1 changes.
   */
  | { readonly kind: "progressed"; readonly sealed: bigint; readonly posted: bigint }
  /** Reports this sequencer's latest certified batch and its latest final batch on layer 1. */
  | { readonly kind: "confirmed"; readonly certified: bigint; readonly final: bigint }
  | { readonly kind: "blobs_proven"; readonly batch: bigint; readonly blobs: number; readonly milliseconds: number }
  | { readonly kind: "posting_rejected"; readonly batch: bigint; readonly error: string; readonly message: string }
  | { readonly kind: "rolled_back"; readonly to: bigint; readonly from: bigint }
  /** The balance has fallen to the reserve, or exceeds it. `neededWei` includes what is accepted but not posted. */
  | { readonly kind: "funds"; readonly isOnReserve: boolean; readonly balanceWei: bigint; readonly neededWei: bigint }
  /** An unknown fork keeps the sequencer from posting gas limits. The time is undefined once there is none. */
  | { readonly kind: "unknown_fork"; readonly activatesAt: number | undefined }
  | { readonly kind: "checkpointed"; readonly batch: bigint; readonly milliseconds: number }
  /** Emitted when the role changes, and about once a second if the log is shared. */
  | { readonly kind: "role"; readonly report: RoleReport }
  | { readonly kind: "session_ended"; readonly reason: SessionEnded["reason"] }
  /** The leader has passed its lease to a standby. The next handover is possible after `backoffMs`. */
  | { readonly kind: "handed_over"; readonly duties: readonly Duty[]; readonly backoffMs: number }
  | { readonly kind: "frames_lost"; readonly position: bigint; readonly term: number }
  /** The process is stopping, and these many batches stay in the log until its next start. */
  | { readonly kind: "left_unposted"; readonly unposted: number }
  | { readonly kind: "failed"; readonly part: string; readonly error: unknown; readonly retryInMs: number };

export type EmitSequencer = (event: SequencerEvent) => void;
