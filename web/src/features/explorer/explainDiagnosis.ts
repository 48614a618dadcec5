import type { Diagnosis } from "../../../../protocol/api/indexedDiagnosis";
import type { Cause, Failure, NextStep } from "../../../../protocol/api/messageDiagnosis";
import { t } from "../../ui/language";
import { momentText } from "../../ui/text";

/** One paragraph of the explanation why a message is pending or has failed. */
export interface Paragraph {
  readonly text: string;
  /** Untranslated text that follows. A recipient may have chosen it, so it must be set apart. */
  readonly quote?: string | undefined;
  /** The accounts to list after the text. */
  readonly addresses?: readonly string[];
  /** The ID of another message to link to. */
  readonly messageId?: string;
}

type ChainName = (chainId: number) => string;

const REASONS: Readonly<Record<NonNullable<Diagnosis["waiting"]>["reason"], (chain: string) => string>> = {
  NOT_FINAL: (chain) => t("The message’s block on {chain} is not final yet and could still be reorganized.", { chain }),
  NOT_INDEXED: (chain) => t("The indexer does not track this lane on {chain}, so the cause is unknown.", { chain }),
  LANE_PAUSED: (chain) =>
    t(
      "The lane is paused on {chain}. The message stays queued until the multisig unpauses the lane, and cannot be reclaimed before then.",
      { chain },
    ),
  EPOCH_OVER: (chain) =>
    t("The signer set on {chain} has expired. Delivery resumes when the multisig restores one.", { chain }),
  EPOCH_BEHIND: (chain) =>
    t("The signers have changed, and the new set has not been relayed to {chain} yet.", { chain }),
  HEADER_NOT_DUE: (chain) =>
    t("Validators sign every few blocks on {chain}, and the next block to sign is not final yet.", { chain }),
  SIGNERS_UNAVAILABLE: () => t("The indexer cannot reach any signer, so the signatures are unknown."),
  SIGNATURES_MISSING: () => t("Fewer than two thirds of the signers have signed so far."),
  AWAITING_DELIVERY: (chain) =>
    t("It is signed and waiting for delivery to {chain}. Anyone can deliver it.", { chain }),
};

function explainWaiting({ waiting, cause }: Diagnosis, hasFailed: boolean, nameOf: ChainName): Paragraph | undefined {
  if (waiting === undefined) return undefined;
  if (waiting.leg === "message" && cause?.code === "BLOCKED") {
    const text = t("A lane delivers in order, and the earlier message {seq} blocks this one.", { seq: cause.seq });
    return { text, messageId: cause.id };
  }
  if (waiting.leg === "message" && cause?.code === "SIGNATURES_MISSING") {
    const { signed, required, missing } = cause;
    const text = t("It has {signed} of {required} required signatures. These signers are missing:", {
      signed,
      required,
    });
    return { text, addresses: missing };
  }
  const sentences = [
    hasFailed && t("The acknowledgment has not been relayed yet."),
    REASONS[waiting.reason](nameOf(waiting.chainId)),
    waiting.since !== undefined && t("Waiting since {time}.", { time: momentText(waiting.since) }),
  ];
  return { text: sentences.filter(Boolean).join(" ") };
}

function explainRevert({ selector, error }: Extract<Failure, { code: "REVERTED" }>): Paragraph {
  const quote = error === undefined ? selector : `${error.name}(${error.args})`;
  if (quote === undefined) return { text: t("In a simulation, the recipient reverts without a reason.") };
  if (error?.meaning === undefined) {
    return {
      text: t("In a simulation, the recipient reverts with an error that only its developer can explain:"),
      quote,
    };
  }
  return { text: t("In a simulation, the recipient reverts, because {reason}:", { reason: t(error.meaning) }), quote };
}

function explainGas(failure: Extract<Failure, { code: "OUT_OF_GAS" }>): string {
  const gasLimit = failure.gasLimit.toLocaleString("en");
  const sufficientGas = failure.sufficientGas?.toLocaleString("en");
  return sufficientGas === undefined
    ? t("The recipient runs out of gas at the limit of {gasLimit}. No higher limit was found that suffices.", {
        gasLimit,
      })
    : t("The recipient runs out of gas at the limit of {gasLimit}. It succeeds with {sufficientGas}.", {
        gasLimit,
        sufficientGas,
      });
}

function explainFailure(failure: Failure, hasFailed: boolean): Paragraph {
  switch (failure.code) {
    case "REVERTED":
      return explainRevert(failure);
    case "OUT_OF_GAS":
      return { text: explainGas(failure) };
    case "NO_CODE":
      return { text: t("The recipient has no code on the target chain.") };
    case "NOT_A_RECIPIENT":
      return { text: t("The recipient is not a contract that accepts messages.") };
    case "EXPIRED":
      if (hasFailed) return { text: t("The deadline has passed, so the message has failed for good.") };
      return { text: t("The deadline has passed, so the message will fail.") };
  }
}

/** Words the causes of a failed message that are no failure of its recipient. */
function explainFailed(cause: Cause, nameOf: ChainName): string | undefined {
  if (cause.code === "ACCEPTED_NOW") return t("The recipient reverted on delivery, but a simulation now succeeds.");
  if (cause.code === "NOT_SIMULATED") return t("The simulation did not run, so the cause is unknown.");
  if (cause.code !== "LANE_PAUSED") return undefined;
  const chain = nameOf(cause.chainId);
  return t("The lane is paused on {chain}, so the message cannot be retried until the multisig unpauses it.", {
    chain,
  });
}

/** Words the next steps that neither a cause nor a button makes clear. */
function explainNext({ action }: NextStep): string | undefined {
  if (action === "retry") return t("Anyone can retry it now. A retry is not bound by the gas limit.");
  if (action === "fixAndRetry") return t("Anyone can retry it once the recipient can accept it.");
  return action === "sendAgain" ? t("Its sender must send a new message.") : undefined;
}

/** Translates the indexer's diagnosis of a message that is pending or has failed. */
export function explainDiagnosis(diagnosis: Diagnosis, hasFailed: boolean, nameOf: ChainName): readonly Paragraph[] {
  const { cause, failure, next } = diagnosis;
  const waiting = explainWaiting(diagnosis, hasFailed, nameOf);
  const failing = failure && explainFailure(failure, hasFailed);
  const advice = [cause && explainFailed(cause, nameOf), next && explainNext(next)]
    .filter((text) => text !== undefined)
    .map((text) => ({ text }));
  const paragraphs = hasFailed ? [failing, ...advice, waiting] : [waiting, failing];
  return paragraphs.filter((paragraph) => paragraph !== undefined);
}
