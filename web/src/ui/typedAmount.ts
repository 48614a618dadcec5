import { parseAmount } from "../../../protocol/input/amount";
import { cleanText } from "../../../protocol/input/text";
import { explainingInput } from "./inputMessages";
import { t } from "./language";
import type { Unit } from "./text";
import { UserFacingError } from "./userFacingError";

/** No token has a supply of this many whole units. */
const WHOLE_LIMIT = 10n ** 20n;

/** Reads an amount that the user entered, which may be 0 but not empty. Throws `BAD_AMOUNT` with the cause. */
export function readAnyAmount(text: string, { symbol, decimals }: Unit): bigint {
  const amount = explainingInput("BAD_AMOUNT", () => parseAmount(text, { symbol, decimals }), {
    text,
    symbol,
    decimals,
  });
  if (amount < WHOLE_LIMIT * 10n ** BigInt(decimals)) return amount;
  throw new UserFacingError("BAD_AMOUNT", t("That number is too large."));
}

/** Like `readAnyAmount`, but an empty field means 0. */
export const readAmountOrZero = (text: string, unit: Unit): bigint =>
  cleanText(text) === "" ? 0n : readAnyAmount(text, unit);

/** Like `readAnyAmount`, but the amount must be above 0. */
export function readAmount(text: string, unit: Unit): bigint {
  const amount = readAmountOrZero(text, unit);
  if (amount === 0n) throw new UserFacingError("BAD_AMOUNT", t("Enter an amount above 0, such as 12.5."));
  return amount;
}
