import { SdkError } from "../../sdk/errors";
import { TaskError } from "../taskError";
import { oneLine } from "../../sdk/printable";

/** Optional fields in the `context` of an SDK error. */
interface Told {
  readonly error?: string;
  readonly message?: string;
  readonly baseUrl?: string;
  readonly hash?: string;
  readonly signed?: string;
  readonly nonce?: bigint;
}

/**
 * Runs `action`, and converts any SDK error, such as a rejection by the sequencer, into a `TaskError` with a readable
 * message.
 */
export async function onLayer2<Result>(action: () => Promise<Result>): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    throw new TaskError(oneLine(formatSdkError(error)) + howToForce(error), error);
  }
}

/**
 * If the sequencer did not respond to a signed transaction, returns instructions for forcing its inclusion through
 * layer 1. Otherwise, returns an empty string.
 */
function howToForce({ code, context }: SdkError): string {
  const { signed, nonce } = context as Told;
  if (code !== "SEQUENCER_UNAVAILABLE" || signed === undefined || nonce === undefined) return "";
  return `\nIf the sequencer stays down, force the transaction instead (it executes at most once): layer2:force --signed ${signed}`;
}

function formatSdkError(rejection: SdkError): string {
  const { error, message, baseUrl, hash } = rejection.context as Told;
  if (rejection.code === "SEQUENCER_UNAVAILABLE") {
    const unavailable = `The sequencer at ${baseUrl} did not respond. Check that it is running and that the URL is correct.`;
    return hash === undefined ? unavailable : `${unavailable} It may already have accepted transaction ${hash}.`;
  }
  if (message !== undefined) return `${message} (${error ?? rejection.code})`;
  return `${rejection.message.replace(`${rejection.code}: `, "")} (${rejection.code}): ${rejection.remedy}`;
}
