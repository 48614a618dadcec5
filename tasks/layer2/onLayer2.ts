import { SdkError } from "../../sdk/errors";
import { TaskError } from "../taskError";

/** Details of an SDK error, where they are known. */
interface Told {
  readonly error?: string;
  readonly message?: string;
  readonly baseUrl?: string;
  readonly hash?: string;
  readonly signed?: string;
  readonly nonce?: bigint;
}

/** Runs `action`; what layer 2 refuses ends the task in words. */
export async function onLayer2<Result>(action: () => Promise<Result>): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    throw new TaskError(formatSdkError(error) + howToForce(error), error);
  }
}

/** Offers the way around a sequencer that has not answered a signed transaction. */
function howToForce({ code, context }: SdkError): string {
  const { signed, nonce } = context as Told;
  if (code !== "SEQUENCER_UNAVAILABLE" || signed === undefined || nonce === undefined) return "";
  return `\nTo force its inclusion (it executes at most once), run: layer2:force --signed ${signed}`;
}

function formatSdkError(rejection: SdkError): string {
  const { error, message, baseUrl, hash } = rejection.context as Told;
  if (rejection.code === "SEQUENCER_UNAVAILABLE") {
    const unavailable = `The sequencer at ${baseUrl} did not respond. Check that it is running and that the URL is correct.`;
    // It may have been taken: who signs again pays twice.
    return hash === undefined
      ? unavailable
      : `${unavailable} It may already have accepted transaction ${hash}, so check before you run this command again.`;
  }
  if (message !== undefined) return `${message} (${error ?? rejection.code})`;
  return `${rejection.message.replace(`${rejection.code}: `, "")} (${rejection.code}): ${rejection.remedy}`;
}
