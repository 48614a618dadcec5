import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { Header, Rotation, Target } from "../../protocol/crosschain/header";
import type { Disagreement } from "./headers";

/** The names of the messaging module's background loops. Each loop is retried after a failure. */
export type Part =
  | "watcher"
  | "attestor"
  | "collector"
  | "deliverer"
  | "epoch publisher"
  | "rotation attestor"
  | "rotation deliverer"
  | "liveness";

/** Functions of `Liveness` that the relayer calls. */
export type LivenessCall = "openCheck" | "addSignatures" | "closePeriod";

/** The events that the relayer's messaging module (Cassini) emits. Each one is written to the log. */
export type CassiniEvent =
  | {
      readonly kind: "watched";
      readonly lane: LaneEnds;
      readonly block: bigint;
      readonly toSeq: bigint;
      readonly ackSeq: bigint;
      readonly messages: number;
      readonly results: number;
      readonly headers: number;
    }
  /**
   * A lane that is far behind its source chain has stored the logs up to block `block`, and is catching up to block
   * `to`. These logs have not been verified against proven state yet.
   */
  | { readonly kind: "read_ahead"; readonly lane: LaneEnds; readonly block: bigint; readonly to: bigint }
  /** The fetched logs do not match the proven on-chain state, so the relayer requests them again. */
  | {
      readonly kind: "logs_rejected";
      readonly lane: LaneEnds;
      readonly from: bigint;
      readonly to: bigint;
      readonly attempt: number;
      readonly disagreement: Disagreement;
    }
  /**
   * The relayer is fetching this validator's earlier signatures from its peers. It signs nothing until enough peers
   * have responded.
   */
  | { readonly kind: "recovering"; readonly lane: LaneEnds; readonly responded: number; readonly needed: number }
  | { readonly kind: "recovered"; readonly lane: LaneEnds; readonly responded: number; readonly adopted: number }
  | { readonly kind: "signed"; readonly lane: LaneEnds; readonly header: Header }
  /**
   * The relayer will never sign this lane header, because its signing key has already signed different content for the
   * same block, sequence number or acknowledgment.
   */
  | { readonly kind: "signing_rejected"; readonly lane: LaneEnds; readonly header: Header; readonly error: unknown }
  | {
      readonly kind: "collected";
      readonly lane: LaneEnds;
      readonly peer: string;
      readonly signatures: number;
      readonly newest: bigint;
    }
  | {
      readonly kind: "peer_misbehaved";
      readonly lane: LaneEnds;
      readonly peer: string;
      readonly reason: "wrong_lane" | "wrong_signature" | "malformed";
    }
  | {
      readonly kind: "delivering";
      readonly lane: LaneEnds;
      readonly header: Header;
      readonly first: bigint;
      readonly last: bigint;
      readonly results: number;
    }
  /**
   * This relayer delivered the messages `first` to `last`. Another relayer may have delivered the earliest of them in
   * the meantime.
   */
  | {
      readonly kind: "delivered";
      readonly lane: LaneEnds;
      readonly header: Header;
      readonly first: bigint;
      readonly last: bigint;
      readonly results: number;
      readonly transactionHash: string;
      readonly gasUsed: bigint;
      readonly quorum: string;
    }
  /** Another relayer delivered the same messages first. */
  | { readonly kind: "overtaken"; readonly lane: LaneEnds; readonly reason: string }
  | {
      readonly kind: "delivery_failed";
      readonly lane: LaneEnds;
      readonly reason: string;
      readonly transactionHash?: string;
    }
  /**
   * No delivery is possible in the target gateway's current state. Either the gateway rejected every candidate,
   * including the smallest, or no candidate fits within its limits.
   */
  | {
      readonly kind: "delivery_stuck";
      readonly lane: LaneEnds;
      readonly inSeq: bigint;
      readonly ackSeq: bigint;
      readonly rejections: number;
    }
  /**
   * The validator registry's current set was published to the home chain's gateway as the epoch that follows epoch
   * `after`.
   */
  | {
      readonly kind: "epoch_published";
      readonly target: Target;
      readonly after: bigint;
      readonly transactionHash: string;
    }
  /**
   * A standby validator entered the active set, either by taking a free place or by replacing a lower-ranked validator.
   */
  | {
      readonly kind: "active_set_entered";
      readonly target: Target;
      readonly operator: string;
      readonly transactionHash: string;
    }
  /**
   * A new epoch is due, but publishing it through the validator registry reverts, because the set has too few members
   * or the gateway rejects it.
   */
  | {
      readonly kind: "publication_rejected";
      readonly target: Target;
      readonly after: bigint;
      readonly reason: string;
    }
  /**
   * The relayer made a successful call to the `Liveness` contract. `subject` is the period for `closePeriod`, and the
   * liveness slot for the other calls.
   */
  | {
      readonly kind: "liveness_called";
      readonly target: Target;
      readonly call: LivenessCall;
      readonly subject: bigint;
      readonly transactionHash: string;
    }
  | {
      readonly kind: "liveness_rejected";
      readonly target: Target;
      readonly call: LivenessCall;
      readonly subject: bigint;
      readonly reason: string;
    }
  | { readonly kind: "rotation_signed"; readonly target: Target; readonly rotation: Rotation }
  | {
      readonly kind: "rotation_delivered";
      readonly target: Target;
      readonly rotation: Rotation;
      readonly transactionHash: string;
    }
  /**
   * A gateway cannot be rotated to the next signer set. `reason` is one of:
   * - `NO_QUORUM`: members of the gateway's current set are not signing or have left.
   * - `SET_EXPIRED` or `ROTATION_EXPIRED`: only the RECOVERY role can restore the gateway.
   */
  | {
      readonly kind: "rotation_stuck";
      readonly target: Target;
      readonly epoch: bigint;
      readonly reason: "NO_QUORUM" | "SET_EXPIRED" | "ROTATION_EXPIRED";
    }
  | {
      readonly kind: "failed";
      readonly part: Part;
      readonly lane?: LaneEnds;
      readonly peer?: string;
      readonly error: unknown;
      readonly retryInMs: number;
    };

export type Emit = (event: CassiniEvent) => void;
