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
  return `. To have it executed once in any case: layer2:force --signed ${signed}`;
}

function formatSdkError(rejection: SdkError): string {
  const { error, message, baseUrl, hash } = rejection.context as Told;
  if (rejection.code === "SEQUENCER_UNAVAILABLE") {
    const unavailable = `no sequencer answers at ${baseUrl}: is it running, and is that its URL?`;
    // It may have been taken: who signs again pays twice.
    return hash === undefined
      ? unavailable
      : `${unavailable} It may have taken ${hash} before: look before you run this again`;
  }
  if (message !== undefined) return `${message} (${error ?? rejection.code})`;
  return `${rejection.message.replace(`${rejection.code}: `, "")} (${rejection.code}): ${rejection.remedy}`;
}
