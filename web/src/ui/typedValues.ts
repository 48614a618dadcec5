import { parseId, parsePercent, parseWhole } from "../../../protocol/input/amount";
import { parseDuration } from "../../../protocol/input/duration";
import { parseTime } from "../../../protocol/input/time";
import { explainingInput } from "./inputMessages";

// Each function reads a form's field, and throws a `UserFacingError` that names the cause.

export const readQuantity = (text: string): bigint => explainingInput("BAD_VALUE", () => parseWhole(text), { text });

export const readId = (text: string): bigint => explainingInput("BAD_VALUE", () => parseId(text));

/** Reads a percentage, and returns it in basis points. */
export const readPercent = (text: string): bigint =>
  explainingInput("BAD_AMOUNT", () => parsePercent(text, 2), { text, decimals: 2 });

export const readDays = (text: string): bigint =>
  explainingInput("BAD_VALUE", () => parseDuration(text, "days"), { text });

/** Reads a date or a time, and returns it in Unix seconds. */
export const readTime = (text: string, defaultZone: "UTC" | "local"): number =>
  Number(explainingInput("BAD_DAY", () => parseTime(text, defaultZone)));
