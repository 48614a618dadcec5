import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { Header, Rotation, Target } from "../../protocol/crosschain/header";
import type { Disagreement } from "./headers";
import type { Attestation } from "../../runtime/ports";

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
  /** A lane that is far behind has stored the logs up to `block`, out of those up to `to`. They are not proven yet. */
  | { readonly kind: "read_ahead"; readonly lane: LaneEnds; readonly block: bigint; readonly to: bigint }
  /** The logs do not match the proven state and are requested again. */
  | {
      readonly kind: "logs_rejected";
      readonly lane: LaneEnds;
      readonly from: bigint;
      readonly to: bigint;
      readonly attempt: number;
      readonly disagreement: Disagreement;
    }
  /** Peers are being asked for this operator's earlier signatures; nothing is signed until enough have answered. */
  | { readonly kind: "recovering"; readonly lane: LaneEnds; readonly responded: number; readonly needed: number }
  | { readonly kind: "recovered"; readonly lane: LaneEnds; readonly responded: number; readonly adopted: number }
  | { readonly kind: "signed"; readonly lane: LaneEnds; readonly header: Header }
  /**
   * This key has signed another content for the same block, sequence or acknowledgement, so this one is never signed.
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
  /** One key signed two different headers. Its line in the log is evidence for `validator:slash`. */
  | {
      readonly kind: "equivocation";
      readonly lane: LaneEnds;
      readonly signer: string;
      readonly attestations: readonly Attestation[];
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
   * The delivery contained messages `first … last`; another operator may have delivered the first of them meanwhile.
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
  /** Another operator delivered the same messages first. */
  | { readonly kind: "overtaken"; readonly lane: LaneEnds; readonly reason: string }
  | {
      readonly kind: "delivery_failed";
      readonly lane: LaneEnds;
      readonly reason: string;
      readonly transactionHash?: string;
    }
  /**
   * The target rejected every possible delivery for its current state, the smallest included, or none fits its limits.
   */
  | {
      readonly kind: "delivery_stuck";
      readonly lane: LaneEnds;
      readonly inSeq: bigint;
      readonly ackSeq: bigint;
      readonly rejections: number;
    }
  /** The registry's set became the authority's next epoch after `after`. */
  | {
      readonly kind: "epoch_published";
      readonly target: Target;
      readonly after: bigint;
      readonly transactionHash: string;
    }
  /** A standby operator took a free seat, or that of a lower-ranked one. */
  | {
      readonly kind: "active_set_entered";
      readonly target: Target;
      readonly operator: string;
      readonly transactionHash: string;
    }
  /** The registry should accept a new epoch but rejects it: too few members, or the gateway refuses. */
  | {
      readonly kind: "publication_rejected";
      readonly target: Target;
      readonly after: bigint;
      readonly reason: string;
    }
  /** `subject` is a slot, or the closed period. */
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
   * A gateway cannot follow. NO_QUORUM: members of its set do not sign or are gone. SET_EXPIRED, ROTATION_EXPIRED: only
   * RECOVERY can restore it.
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
