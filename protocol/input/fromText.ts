import * as z from "zod";
import { InputError, tryParse } from "./inputError";

/** `String` would write a small or a large number with an exponent. */
export function textOf(value: string | number | boolean): string {
  if (typeof value !== "number") return String(value);
  return value.toLocaleString("en", { useGrouping: false, maximumSignificantDigits: 21 });
}

const scalar = z.union([z.string(), z.number(), z.boolean()], {
  error: ({ input }) => (input === undefined || input === null ? "a value is required." : "expected a single value."),
});

/** Makes a schema of a parser, for a value that a document may have with or without quotes. */
export function fromText<Value>(parse: (text: string) => Value): z.ZodType<Value, string | number | boolean> {
  return scalar.transform((input, context): Value => {
    const value = tryParse(() => parse(textOf(input)));
    if (!(value instanceof InputError)) return value;
    context.addIssue({ code: "custom", message: value.message });
    return z.NEVER;
  });
}
