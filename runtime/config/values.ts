import * as z from "zod";
import { parseAddress } from "../../protocol/input/address";
import { parseAmount, type AmountFormat } from "../../protocol/input/amount";
import { fromText } from "../../protocol/input/fromText";

const GWEI = 10n ** 9n;

/** Schema of a setting that is text, such as an address, and that `parse` interprets. */
export const textSetting = <Value>(parse: (text: string) => Value, wanted: string): z.ZodType<Value, string> =>
  z
    .string(wanted)
    .transform((text): string | number | boolean => text)
    .pipe(fromText(parse));

/** Like {@link textSetting}, for a number. A file's number arrives as text, so that it loses no digit. */
export const numberSetting = <Value>(
  parse: (text: string) => Value,
  wanted: string,
): z.ZodType<Value, number | string> =>
  z
    .union([z.number(), z.string()], wanted)
    .transform((value): string | number | boolean => value)
    .pipe(fromText(parse));

/** Schema of an address. It parses to the form with a checksum. */
export const addressSetting = textSetting(parseAddress, "expected an address");

/** Schema of an amount. It parses to the amount's smallest unit. */
export const amountSetting = (format: AmountFormat): z.ZodType<bigint, number | string> =>
  numberSetting((text) => parseAmount(text, format), "expected an amount, such as 0.05");

/** Schema of an amount of the native token. It parses to wei. */
export const nativeAmount = amountSetting({ decimals: 9, symbol: "BNB" })
  .refine((gwei) => gwei <= 1_000_000n * GWEI, "must be at most 1000000")
  .transform((gwei) => gwei * GWEI);
