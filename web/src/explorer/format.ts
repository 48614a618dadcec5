import { readyNetwork } from "../shell/networkState";
import { coinSymbol } from "../shell/server";

const UNITS = [
  [86_400, "days"],
  [3_600, "hours"],
  [60, "min"],
] as const;

export function durationOf(seconds: number): string {
  const [size, name] = UNITS.find(([each]) => seconds >= 2 * each) ?? [1, "s"];
  return `${Math.max(0, Math.floor(seconds / size))} ${name}`;
}

/** Formats an amount exactly: the figures of an equation must add up. */
export function amountOf(
  amount: string,
  { decimals, symbol }: { readonly decimals: number; readonly symbol: string } = { decimals: 0, symbol: "units" },
): string {
  const digits = amount.replace("-", "").padStart(decimals + 1, "0");
  const point = digits.length - decimals;
  const fraction = digits.slice(point).replace(/0+$/, "");
  return `${amount.startsWith("-") ? "−" : ""}${BigInt(digits.slice(0, point)).toLocaleString("en")}${fraction && `.${fraction}`} ${symbol}`.trim();
}

export const bnb = () => ({ decimals: 18, symbol: coinSymbol(readyNetwork()) });
export const COS = { decimals: 18, symbol: "COS" } as const;
/** The coin in which a chain's gas is paid. */
export const COIN = { decimals: 18, symbol: "coins" } as const;

/** Formats an amount of layer 2, whose asset 0 is BNB. */
export const assetOf = (amount: unknown, asset: unknown): string =>
  amountOf(String(amount), asset === 0 ? bnb() : { decimals: 0, symbol: `units of asset ${asset}` });

export const shortened = (text: string): string => (text.length > 20 ? `${text.slice(0, 8)}…${text.slice(-6)}` : text);

/** Turns a name such as `SessionOpen` into words. */
export const wordsOf = (name: string): string =>
  name.replace(/(?<=\w)([A-Z])(?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`);
