import type { Cause, Failure, NextStep, Obstacle } from "../../../protocol/api/messageDiagnosis";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { messageId, type Message } from "../../../protocol/crosschain/message";
import { simulateDelivery, type Simulator } from "./simulateDelivery";

/** What has become of a message. `delivered` means that it has been executed or has failed, and that nobody knows which. */
export type Outcome = "pending" | "delivered" | "executed" | "failed" | "retried" | "reclaimed";

interface Facts {
  readonly lane: LaneEnds;
  /** Why the message, or else its acknowledgment, is still in transit. */
  readonly obstacle: Obstacle | undefined;
}

interface SettledFacts extends Facts {
  readonly status: Exclude<Outcome, "pending" | "failed">;
}

interface OpenFacts extends Facts {
  readonly status: "pending" | "failed";
  readonly message: Message;
  /** The number of messages that the target has received on the lane. */
  readonly received: bigint;
  /** True if the target has paused the lane. */
  readonly isPaused: boolean;
  /** The time of the delivery if that was the last possible attempt, and otherwise the target's current time. */
  readonly attemptTime: bigint;
  /** Undefined if the target chain cannot be reached. */
  readonly simulator: Simulator | undefined;
}

/** What is known about a message, either from the chains or from an index of them. */
export type MessageFacts = SettledFacts | OpenFacts;

export interface MessageDiagnosis {
  readonly status: Outcome;
  /** Why the message is in its state. */
  readonly cause: Cause;
  /** Why the message would fail now. It is the `cause` too, unless something else comes first. */
  readonly failure?: Failure;
  /** What holds up the acknowledgment that a refund needs. */
  readonly acknowledgment?: Obstacle;
  readonly next: NextStep;
}

const SETTLED = {
  delivered: { cause: { code: "OUTCOME_UNKNOWN" }, next: { action: "wait" } },
  executed: { cause: { code: "SUCCEEDED" }, next: { action: "none" } },
  retried: { cause: { code: "RETRIED" }, next: { action: "none" } },
  reclaimed: { cause: { code: "RECLAIMED" }, next: { action: "none" } },
} as const;

/** Explains why a cross-chain message is pending or has failed, and what to do next. Every interface shows this result. */
export async function diagnoseMessage(facts: MessageFacts): Promise<MessageDiagnosis> {
  if (facts.status !== "pending" && facts.status !== "failed") {
    return { status: facts.status, ...SETTLED[facts.status] };
  }
  const trial = facts.obstacle?.code === "NOT_FINAL" ? undefined : await tryMessage(facts);
  const failure = typeof trial === "object" ? { failure: trial } : {};
  const verdict = facts.status === "pending" ? whyPending(facts) : whyFailed(facts, trial);
  return { status: facts.status, ...failure, ...verdict };
}

type Trial = Failure | "accepted" | undefined;
type Verdict = Pick<MessageDiagnosis, "cause" | "acknowledgment" | "next">;

async function tryMessage({ lane, message, attemptTime, simulator }: OpenFacts): Promise<Trial> {
  const { deadline } = message;
  if (deadline !== 0n && attemptTime > deadline) return { code: "EXPIRED", deadline: Number(deadline) };
  return simulator && simulateDelivery(simulator, lane, message);
}

function whyPending({ lane, message, received, obstacle: found }: OpenFacts): Verdict {
  const obstacle = found ?? { code: "SIGNERS_UNAVAILABLE", chainId: Number(lane.sourceChainId) };
  const mayBeSigned = obstacle.code === "AWAITING_DELIVERY" || obstacle.code === "SIGNERS_UNAVAILABLE";
  const seq = received + 1n;
  if (!mayBeSigned || seq >= message.seq) return { cause: obstacle, next: stepPast(obstacle) };
  const id = messageId({ ...lane, seq });
  return { cause: { code: "BLOCKED", id, seq: Number(seq) }, next: { action: "diagnose", id } };
}

function whyFailed({ lane, message, isPaused, obstacle }: OpenFacts, trial: Trial): Verdict {
  const cause: Cause = typeof trial === "object" ? trial : { code: trial ? "ACCEPTED_NOW" : "NOT_SIMULATED" };
  if (message.reclaimable) {
    if (obstacle === undefined) return { cause, next: { action: "reclaim" } };
    return { cause, acknowledgment: obstacle, next: stepPast(obstacle) };
  }
  // The gateway never calls itself, so no retry of such a message can succeed.
  const isToGateway = message.recipient.toLowerCase() === lane.targetGateway.toLowerCase();
  if (cause.code === "EXPIRED" || isToGateway) return { cause, next: { action: "sendAgain" } };
  if (isPaused) {
    const pause = { code: "LANE_PAUSED", chainId: Number(lane.targetChainId) } as const;
    return { cause: pause, next: stepPast(pause) };
  }
  // A retry passes all of its gas to the recipient.
  const mayPass = typeof trial !== "object" || (trial.code === "OUT_OF_GAS" && trial.sufficientGas !== undefined);
  return { cause, next: { action: mayPass ? "retry" : "fixAndRetry" } };
}

function stepPast({ code, chainId }: Obstacle): NextStep {
  if (code === "LANE_PAUSED") return { action: "unpause", chainId };
  if (code === "EPOCH_BEHIND") return { action: "rotate", chainId };
  return code === "EPOCH_OVER" ? { action: "restoreSigners", chainId } : { action: "wait" };
}
