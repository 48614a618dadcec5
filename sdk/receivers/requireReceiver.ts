import { SdkError } from "../errors";
import { findLoss, knownLoss, type Loss, type ReceiverFacts, type ReceiverSources } from "./receiverRule";

/** Describes a receiver that would lose funds, in words that can follow "it is". */
export function describeLoss(loss: Loss): string {
  if (loss.reason === "contract") return `${loss.name === "token" ? "a" : "the"} ${loss.name} contract`;
  return loss.reason === "zero" ? "the zero address" : "a guest's address";
}

function refuse(receiver: string, loss: Loss | undefined): void {
  if (loss === undefined) return;
  const message = `${receiver} is ${describeLoss(loss)}`;
  throw new SdkError("NOT_A_RECEIVER", { context: { receiver, ...loss, message } });
}

/** Throws `NOT_A_RECEIVER` if a receiver is known to lose funds. It makes no request. */
export function requireReceiver(receiver: string, facts: ReceiverFacts): void {
  refuse(receiver, knownLoss(receiver, facts));
}

/**
 * Like {@link requireReceiver}, but also asks the chain and the sequencer.
 * @throws `CHAIN_FAILED` if the chain cannot be read.
 */
export async function checkReceiver(receiver: string, sources: ReceiverSources): Promise<void> {
  const loss = await findLoss(receiver, sources).catch((cause: unknown) => {
    throw new SdkError("CHAIN_FAILED", { context: { receiver }, cause });
  });
  refuse(receiver, loss);
}
