import { InputError } from "./inputError";
import { requireText } from "./text";

const DAY = /(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})/;
const CLOCK = /(?:T| +)(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,]\d+)?)?/;
const TIME = new RegExp(`^${DAY.source}(?:${CLOCK.source})?(?!\\d) *(.*)$`, "i");
const ZONE = /^(?:Z|UTC|GMT|(?:UTC|GMT)?([+-])(0?\d|1[0-4])(?::?([0-5]\d))?)$/i;

const ADVICE = "Use Unix seconds or a time with a zone, such as 2027-01-31T12:00:00Z.";

const notATime = (advice: string): InputError => new InputError("NOT_A_TIME", `not a valid time. ${advice}`);

function noSuchTime(): InputError {
  return new InputError("NO_SUCH_TIME", "not a valid time, because that day or time of day does not exist.");
}

/** A shorter number is a year or a date such as 20270131, and a longer one is in milliseconds. */
function unixSeconds(digits: string): bigint {
  if (digits === "0" || /^[1-9]\d{8,9}$/.test(digits)) return BigInt(digits);
  throw notATime(`As Unix seconds, it is far too ${digits.length > 10 ? "late" : "early"}. ${ADVICE}`);
}

function offsetSeconds(zone: string): number {
  const match = ZONE.exec(zone);
  if (match === null) throw notATime(ADVICE);
  const [, sign, hours = 0, minutes = 0] = match;
  return (sign === "-" ? -60 : 60) * (60 * Number(hours) + Number(minutes));
}

/**
 * Parses Unix seconds, or a date that starts with its year, and returns Unix seconds. A date alone means its start.
 * @param defaultZone The zone of a time that names none. Without it, such a time is rejected.
 */
export function parseTime(text: string, defaultZone?: "UTC" | "local"): bigint {
  const value = requireText(text);
  if (/^\d+$/.test(value)) return unixSeconds(value);
  const match = TIME.exec(value);
  if (match === null) throw notATime(`Write the year first, then the month and the day. ${ADVICE}`);
  const fields = match.slice(1, 7).map((field) => Number(field ?? 0));
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = fields;
  const utc = new Date(Date.UTC(year, month - 1, day, hour, minute, second));
  // `Date` turns February 30 into a day in March.
  const isReal = utc.getUTCMonth() === month - 1 && utc.getUTCDate() === day && minute < 60 && second < 60;
  if (!isReal) throw noSuchTime();
  if (year < 1970) throw notATime("The year must be 1970 or later.");
  const hasClock = match[4] !== undefined;
  const zone = match[7] || defaultZone;
  if (zone === undefined) throw new InputError("NO_TIME_ZONE", `not a valid time, because it has no zone. ${ADVICE}`);
  // In `2027-01-31-12:00`, the last part is more likely a time of day than an offset.
  if (!hasClock && /^[+-]/.test(zone)) throw notATime(ADVICE);
  if (match[7] || defaultZone === "UTC") return BigInt(utc.getTime() / 1_000 - offsetSeconds(zone));
  const local = new Date(year, month - 1, day, hour, minute, second);
  // The start of daylight saving time skips an hour.
  if (hasClock && local.getHours() !== hour) throw noSuchTime();
  return BigInt(local.getTime() / 1_000);
}
