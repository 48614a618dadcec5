import { HolderError } from "../chain/holderError";

export interface Unit {
  readonly symbol: string;
  readonly decimals: number;
}

export const DAY_SECONDS = 86_400n;

/** Formats an amount with all its digits, as `parseAmount` reads it. */
export function exactAmount(amount: bigint, { decimals }: Unit): string {
  const unit = 10n ** BigInt(decimals);
  const fraction = `${amount % unit}`.padStart(decimals, "0").replace(/0+$/, "");
  return `${amount / unit}${fraction === "" ? "" : `.${fraction}`}`;
}

/** Formats an amount, rounded down to four decimals; below 1 to four digits, so that only zero reads as 0. */
export function figure(amount: bigint, unit: Unit): string {
  const [whole = "0", all = ""] = exactAmount(amount, unit).split(".");
  const fraction = all.slice(0, 4 + (whole === "0" ? all.search(/[1-9]/) : 0)).replace(/0+$/, "");
  return `${BigInt(whole).toLocaleString("en")}${fraction === "" ? "" : `.${fraction}`}`;
}

/** Formats an amount with all its digits and its symbol, for a review. */
export const exactText = (amount: bigint, unit: Unit): string => `${exactAmount(amount, unit)} ${unit.symbol}`;

export const amountText = (amount: bigint, unit: Unit): string => `${figure(amount, unit)} ${unit.symbol}`;

/**
 * Parses a typed amount above zero. Some keypads have a comma or Chinese signs in the place of the point. A comma that
 * could separate thousands is refused: 1,000 is one in some countries and a thousand in others.
 */
export function parseAmount(text: string, { decimals }: Unit): bigint {
  const typed = text
    .trim()
    .replace(/[０-９．，]/g, (sign) => sign.normalize("NFKC"))
    .replace("。", ".");
  if (/^[1-9]\d{0,2}(,\d{3})+$/.test(typed)) {
    const [thousands, fraction] = [typed.replaceAll(",", ""), `${typed}0`];
    const other = typed.split(",").length === 2 ? `, or ${fraction} if that is a decimal comma` : "";
    throw new HolderError("BAD_AMOUNT", `A comma can mean two things. Type ${thousands}${other}.`);
  }
  const [, whole = "", fraction = ""] = /^(\d{0,20})(?:[.,](\d*))?$/.exec(typed) ?? [];
  if (fraction.length > decimals) throw new HolderError("BAD_AMOUNT", `Give at most ${decimals} decimals.`);
  const amount = BigInt(whole + fraction.padEnd(decimals, "0"));
  if (amount === 0n) throw new HolderError("BAD_AMOUNT", "Give an amount above 0, such as 12.5.");
  return amount;
}

const dateOf = (seconds: bigint): Date => new Date(1_000 * Number(seconds));

/** Formats Unix seconds as a day, such as 19 December 2028. */
export const dayText = (seconds: bigint): string => dateOf(seconds).toLocaleDateString("en-GB", { dateStyle: "long" });

export const momentText = (seconds: bigint): string =>
  dateOf(seconds).toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" });

export function durationText(seconds: bigint): string {
  const units = Object.entries({ day: DAY_SECONDS, hour: 3_600n, minute: 60n });
  const [name, length] = units.find(([, each]) => seconds >= each) ?? ["second", 1n];
  const count = (seconds + length / 2n) / length;
  return `${count} ${name}${count === 1n ? "" : "s"}`;
}

export const percentText = (bps: bigint): string => `${(Number(bps) / 100).toLocaleString("en")} %`;

export const shortHex = (hex: string): string => `${hex.slice(0, 8)}…${hex.slice(-6)}`;

export const isSameAddress = (one: unknown, other: string): boolean => `${one}`.toLowerCase() === other.toLowerCase();
