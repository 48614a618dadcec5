import { i18n } from "./language";

export interface Unit {
  readonly symbol: string;
  readonly decimals: number;
  /** True if `symbol` is the name of an item. Its amounts are written as "2 × Sword". */
  readonly isItem?: boolean | undefined;
  /** The item's ID, by which its picture is found. */
  readonly itemId?: bigint | undefined;
}

export interface Amount extends Unit {
  readonly amount: bigint;
}

export const DAY_SECONDS = 86_400n;

/** Formats an amount at full precision, in a form that `readAmount` accepts. */
export function exactAmount(amount: bigint, { decimals }: Unit): string {
  const unit = 10n ** BigInt(decimals);
  const fraction = `${amount % unit}`.padStart(decimals, "0").replace(/0+$/, "");
  return `${amount / unit}${fraction === "" ? "" : `.${fraction}`}`;
}

/**
 * Formats an amount for display, rounded down to four decimals. An amount below 1 keeps four significant digits, so
 * only zero is shown as 0.
 */
export function formatDecimal(amount: bigint, unit: Unit): string {
  const [whole = "0", all = ""] = exactAmount(amount, unit).split(".");
  const fraction = all.slice(0, 4 + (whole === "0" ? all.search(/[1-9]/) : 0)).replace(/0+$/, "");
  return `${BigInt(whole).toLocaleString("en")}${fraction === "" ? "" : `.${fraction}`}`;
}

const withSymbol = (digits: string, { symbol, isItem }: Unit): string => `${digits}${isItem ? " ×" : ""} ${symbol}`;

/** Formats an amount with all its digits and its symbol. Use it where the user approves or copies an exact amount. */
export const exactText = (amount: bigint, unit: Unit): string => withSymbol(exactAmount(amount, unit), unit);

/** Formats an amount with its symbol, rounded down. Use it for balances, history and minimums ("at least"). */
export const amountText = (amount: bigint, unit: Unit): string => withSymbol(formatDecimal(amount, unit), unit);

/** Rounds an amount up to the digits that `amountText` shows. */
export function roundUp(amount: bigint, { decimals }: Unit): bigint {
  const step = 10n ** BigInt(Math.max(0, Math.min(decimals, `${amount}`.length) - 4));
  return ((amount + step - 1n) / step) * step;
}

/** Like `amountText`, but rounded up. Use it for maximums ("up to") and shortfalls, which must not be understated. */
export const amountTextUp = (amount: bigint, unit: Unit): string => amountText(roundUp(amount, unit), unit);

/** Rounds an amount down to eight decimals. That hides dust, such as the one wei that opens a layer 2 account. */
export const withoutDust = (amount: bigint, { decimals }: Unit): bigint =>
  amount - (amount % 10n ** BigInt(Math.max(0, decimals - 8)));

/** Like `amountText`, but shows dust as 0. Use it for an account's own balances. */
export const balanceText = (amount: bigint, unit: Unit): string => amountText(withoutDust(amount, unit), unit);

/** A Unix timestamp or a duration, in seconds. */
type Seconds = bigint | number;

const dateText = (seconds: Seconds, format: Intl.DateTimeFormatOptions): string =>
  new Date(1_000 * Number(seconds)).toLocaleString(i18n.locale, format);

/** Formats a day, such as 19 December 2028. */
export const dayText = (seconds: Seconds): string => dateText(seconds, { dateStyle: "long" });

export const momentText = (seconds: Seconds): string => dateText(seconds, { dateStyle: "long", timeStyle: "short" });

export const timeText = (seconds: Seconds): string => dateText(seconds, { timeStyle: "short" });

export function durationText(seconds: Seconds): string {
  const units = Object.entries({ day: DAY_SECONDS, hour: 3_600n, minute: 60n });
  const [unit, length] = units.find(([, each]) => seconds >= each) ?? ["second", 1n];
  const count = Math.max(0, Math.round(Number(seconds) / Number(length)));
  return count.toLocaleString(i18n.locale, { style: "unit", unit, unitDisplay: "long" });
}

export const percentText = (bps: bigint | number): string => `${(Number(bps) / 100).toLocaleString("en")}%`;

export const shortHex = (hex: string): string => (hex.length > 20 ? `${hex.slice(0, 8)}…${hex.slice(-6)}` : hex);

export const isSameAddress = (one: unknown, other: string): boolean => `${one}`.toLowerCase() === other.toLowerCase();

/**
 * Returns the result of `parse`, or undefined if it throws. This is useful for forms that are only partly filled in.
 */
export function ifValid<Value>(parse: () => Value): Value | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
