import { counted } from "../counted";
import { InputError, tryParse } from "./inputError";
import { requireText } from "./text";

export interface AmountFormat {
  readonly decimals: number;
  /** The unit that may follow the number, in any letter case. */
  readonly symbol?: string | undefined;
  /**
   * The decimal mark, if it is known. A spreadsheet may group thousands with either mark, so a saved list is `unknown`.
   * By default, the value was typed, and a single point is a decimal point.
   */
  readonly decimalMark?: "." | "," | "unknown" | undefined;
}

interface Digits {
  readonly whole: string;
  readonly fraction: string;
}

const MAX_LENGTH = 200;
const UINT256_LIMIT = 1n << 256n;

const PLAIN = /^(?=\D?\d)(?<whole>\d*)(?:(?<mark>[.,])(?<fraction>\d*))?$/;
const GROUPED =
  /^(?<whole>[1-9]\d{0,2}(?<group>[.,'’_ ])\d{3}(?:\k<group>\d{3})*)(?:(?!\k<group>)(?<mark>[.,])(?<fraction>\d*))?$/;
/** The grouping of India, as in 12,34,567. */
const LAKHS = /^(?<whole>[1-9]\d?(?:,\d{2})+(?<group>,)\d{3})(?:(?<mark>\.)(?<fraction>\d*))?$/;

/** Returns every way to read a number. Only a number such as `1,000` has two: the plain one, and then the grouped one. */
function readingsOf(number: string, { decimalMark }: AmountFormat): readonly Digits[] {
  const isKnown = decimalMark === "." || decimalMark === ",";
  return [PLAIN, GROUPED, LAKHS].flatMap((pattern) => {
    const { whole, group, mark = decimalMark, fraction = "" } = pattern.exec(number)?.groups ?? {};
    const isContradicted = isKnown && (mark !== decimalMark || group === decimalMark);
    return whole === undefined || isContradicted ? [] : [{ whole: whole.replace(/\D/g, ""), fraction }];
  });
}

/** Returns the digits of a number whose comma may be a misplaced separator, as in `1000,000` or the Chinese `1,5000`. */
function looselyGrouped(number: string, { decimalMark }: AmountFormat): Digits | undefined {
  const isDoubtful = decimalMark !== "," && /^[1-9]\d*,\d?000$/.test(number);
  return isDoubtful ? { whole: number.replace(",", ""), fraction: "" } : undefined;
}

function digitsOf(number: string, format: AmountFormat): Digits {
  // Most numbers of a long list have this form, which has only one reading.
  const [, whole, fraction = ""] = /^(\d+)(?:\.(\d\d?|\d{4,}))?$/.exec(number) ?? [];
  if (whole !== undefined && (fraction === "" || format.decimalMark !== ",")) return { whole, fraction };
  const [plain, strictlyGrouped] = readingsOf(number, format);
  if (plain === undefined) throw notAnAmount(number, format);
  const grouped = strictlyGrouped ?? (plain.fraction === "" ? undefined : looselyGrouped(number, format));
  // Nobody types three decimals for a unit that has fewer.
  const isTypedPoint = format.decimalMark === undefined && format.decimals >= 3 && number.includes(".");
  if (grouped === undefined || isTypedPoint) return plain;
  const decimals = plain.fraction.replace(/0+$/, "").replace(/^\d{3}$/, "$&0");
  const readings = { thousands: grouped.whole, fraction: decimals === "" ? plain.whole : `${plain.whole}.${decimals}` };
  throw new InputError(
    "AMBIGUOUS_AMOUNT",
    `ambiguous, because the ${number.includes(".") ? "point" : "comma"} may separate thousands or decimals. Write ` +
      `${readings.thousands} or ${readings.fraction}.`,
    readings,
  );
}

function notAnAmount(number: string, { decimals, symbol, decimalMark }: AmountFormat): InputError {
  if (/^[-−][\d.,]/.test(number)) return new InputError("NEGATIVE", "the value must not be negative.");
  if (/^[\d.,]+e[+-]?\d+$/i.test(number)) {
    const advice = "A spreadsheet may have rounded it, so write out all its digits, in a cell formatted as text.";
    return new InputError("EXPONENT", `not ${decimals === 0 ? "a whole number" : "an amount"}. ${advice}`);
  }
  if (symbol !== undefined && /^[\d., ]+ \p{L}+$/u.test(number)) {
    return new InputError("WRONG_UNIT", `not an amount of ${symbol}. Convert it, and write only the number.`);
  }
  if (decimals === 0) return notWhole();
  const example = decimalMark === "," ? "12,5" : "12.5";
  return new InputError("NOT_AN_AMOUNT", `not an amount. Use a decimal number, such as ${example}.`);
}

const notWhole = (): InputError => new InputError("NOT_WHOLE", "not a whole number.");
const tooLarge = (): InputError => new InputError("TOO_LARGE", "the value is too large.");

function withoutSymbol(text: string, symbol: string | undefined): string {
  // A symbol that could be a part of the number, as an item's name can, needs a space before it.
  const suffix = symbol === undefined || /^\p{L}/u.test(symbol) ? symbol : ` ${symbol}`;
  if (suffix === undefined || text.slice(-suffix.length).toLowerCase() !== suffix.toLowerCase()) return text;
  return text.slice(0, -suffix.length).replace(/ ?×? ?$/, "");
}

/**
 * Parses an amount into its smallest unit, without rounding. It accepts either decimal mark and the usual groupings of
 * thousands, unless that leaves two readings, as `1,000` does.
 */
export function parseAmount(text: string, format: AmountFormat): bigint {
  const { decimals, symbol } = format;
  const value = requireText(text);
  if (value.length > MAX_LENGTH) throw tooLarge();
  // Chinese keyboards type 。 for a point.
  const number = withoutSymbol(value, symbol).replace("。", ".");
  const { whole, fraction } = digitsOf(number, format);
  if (/[1-9]/.test(fraction.slice(decimals))) {
    if (decimals === 0) throw notWhole();
    throw new InputError("TOO_MANY_DECIMALS", `too many digits. Use at most ${counted(decimals, "decimal")}.`);
  }
  const amount = BigInt(whole + fraction.slice(0, decimals).padEnd(decimals, "0"));
  if (amount >= UINT256_LIMIT) throw tooLarge();
  return amount;
}

/** Parses a quantity without decimals. Its thousands may be grouped, so use `parseId` for a number that names a thing. */
export const parseWhole = (text: string): bigint => parseAmount(text, { decimals: 0 });

/** Parses an ID or an index. It has only digits, because `56,204,137` is more likely a list than one number. */
export function parseId(text: string): bigint {
  if (!/^\d+$/.test(requireText(text))) throw notWhole();
  return parseWhole(text);
}

/** Parses a percentage, with or without its sign. With two decimals, the result is in basis points. */
export function parsePercent(text: string, decimals: number): bigint {
  const share = tryParse(() => parseAmount(requireText(text).replace(/ ?%$/, ""), { decimals }));
  if (!(share instanceof InputError)) return share;
  if (share.code !== "NOT_AN_AMOUNT") throw share;
  throw new InputError("NOT_AN_AMOUNT", "not a percentage. Use a decimal number, such as 2.5.");
}
