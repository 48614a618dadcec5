import { t } from "./language";
import type { Review } from "./review";
import { amountTextUp, exactText, type Amount } from "./text";

/** Returns the most that confirming a review can cost, with one amount for each token or item. */
export function reviewTotal({ pays, surcharge, times = 1, budget, gas }: Review): readonly Amount[] {
  const repeated = (each?: Amount) => each && { ...each, amount: each.amount * BigInt(times) };
  const parts = [budget ?? repeated(pays), repeated(surcharge), gas && { ...gas.nativeToken, amount: gas.wei }];
  const sums = new Map<string, Amount>();
  for (const part of parts) {
    if (part === undefined) continue;
    const key = `${part.symbol} ${part.decimals}`;
    sums.set(key, { ...part, amount: part.amount + (sums.get(key)?.amount ?? 0n) });
  }
  return [...sums.values()];
}

/** Formats the sum of equal payments with all its digits, such as "6 BNB (3 × 2 BNB)". */
export function paymentText(pays: Amount, times = 1): string {
  const sum = exactText(pays.amount * BigInt(times), pays);
  return times === 1 ? sum : `${sum} (${times} × ${exactText(pays.amount, pays)})`;
}

/** Formats a review's total. Returns undefined if the total would only repeat the payment or the gas fee. */
export function totalText(review: Review): string | undefined {
  const { pays, surcharge, budget, gas } = review;
  if (budget === undefined && [pays, surcharge, gas].filter(Boolean).length < 2) return undefined;
  const amounts = reviewTotal(review).map((each) => amountTextUp(each.amount, each));
  return t("up to {amount}", { amount: amounts.join(" + ") });
}
