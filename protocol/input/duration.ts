import { parseAmount, parseWhole } from "./amount";
import { InputError } from "./inputError";
import { requireText } from "./text";

const MILLISECONDS = {
  milliseconds: 1n,
  seconds: 1_000n,
  minutes: 60_000n,
  hours: 3_600_000n,
  days: 86_400_000n,
  weeks: 604_800_000n,
} as const;

export type TimeUnit = keyof typeof MILLISECONDS;

/** A capital M may mean months, which have no fixed length. */
const SPELLINGS: readonly (readonly [RegExp, TimeUnit])[] = [
  [/^(ms|milliseconds?)$/i, "milliseconds"],
  [/^(s|secs?|seconds?)$/i, "seconds"],
  [/^m$/, "minutes"],
  [/^(mins?|minutes?)$/i, "minutes"],
  [/^(h|hrs?|hours?)$/i, "hours"],
  [/^(d|days?)$/i, "days"],
  [/^(w|weeks?)$/i, "weeks"],
];

const DECIMALS = 2;
const SCALE = 10n ** BigInt(DECIMALS);
const MAX_LENGTH = 100;

function notADuration(unit: TimeUnit): InputError {
  const advice = `Use a whole number of ${unit}, or a number with a unit: s, min, h, d or w.`;
  return new InputError("NOT_A_DURATION", `not a duration. ${advice}`);
}

/** Parses a duration such as `90`, `7d` or `1h 30min`. The result is a whole number of `unit`, as is a bare number. */
export function parseDuration(text: string, unit: TimeUnit): bigint {
  const value = requireText(text);
  if (!/[a-z]/i.test(value)) return parseWhole(value);
  if (value.length > MAX_LENGTH) throw notADuration(unit);
  let total = 0n;
  for (const part of value.split(/(?<=[a-z]) *(?=\d)/i)) {
    const [, number = "", spelling = ""] = /^([^a-z]+)([a-z]+)$/i.exec(part) ?? [];
    const [, partUnit] = SPELLINGS.find(([pattern]) => pattern.test(spelling)) ?? [];
    if (partUnit === undefined) throw notADuration(unit);
    total += parseAmount(number, { decimals: DECIMALS }) * MILLISECONDS[partUnit];
  }
  const divisor = MILLISECONDS[unit] * SCALE;
  if (total % divisor !== 0n) throw new InputError("NOT_WHOLE", `not a whole number of ${unit}.`);
  return total / divisor;
}
