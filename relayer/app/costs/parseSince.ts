import { parseDuration } from "../../../protocol/input/duration";
import { InputError } from "../../../protocol/input/inputError";
import { requireText } from "../../../protocol/input/text";
import { parseTime } from "../../../protocol/input/time";

/** A duration starts with a number and its unit. A date has two separators before any letter. */
const DURATION = /^\d+([.,]\d+)? *[a-z]/i;

/**
 * Parses the start of a period, and returns Unix seconds. It is a time, which is in UTC unless it has a zone, or a
 * duration before now.
 * @param nowMs The current time, in Unix milliseconds.
 */
export function parseSince(text: string, nowMs: number): bigint {
  if (DURATION.test(requireText(text))) {
    const since = BigInt(Math.floor(nowMs / 1_000)) - parseDuration(text, "seconds");
    return since > 0n ? since : 0n;
  }
  try {
    return parseTime(text, "UTC");
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== "NOT_A_TIME") throw error;
    throw new InputError("NOT_A_TIME", `${error.message} A duration needs its unit, as in 7d.`);
  }
}
