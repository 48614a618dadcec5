import { formatUnits } from "ethers";
import * as z from "zod";
import { parseAmount, parseId, parsePercent, parseWhole } from "./amount";
import { parseBoolean } from "./boolean";
import { parseDuration, type TimeUnit } from "./duration";
import { InputError, tryParse } from "./inputError";
import type { KeyPath, SchemaProblem } from "./schemaProblems";
import { cleanText } from "./text";
import { textOf } from "./fromText";

type Schema = z.core.$ZodType;

/** A number's key tells its unit. */
const TIME_UNITS: readonly (readonly [key: RegExp, unit: TimeUnit])[] = [
  [/Ms$/, "milliseconds"],
  [/Seconds$/, "seconds"],
  [/^minutes$|Minutes$/, "minutes"],
  [/Hours$/, "hours"],
  [/Days$/, "days"],
];
const PERCENT_KEY = /Percent$/;
const ID_KEY = /^(port|asset|game|sponsored)$|(Id|Port)$/;

/** The precision of a number that need not be whole. */
const DECIMALS = 18;

const BARE_COMMA =
  "ambiguous, because a comma inside brackets ends a value. Put a space after it to start another value. Otherwise " +
  "write a number without a comma, and put text in quotes.";

/** Returns the schemas that may receive a value, without their wrappers and unions. */
export function formsOf(schema: Schema): readonly Schema[] {
  if (schema instanceof z.ZodUnion) return schema.options.flatMap(formsOf);
  if (schema instanceof z.ZodPipe) return formsOf(schema.in);
  const { def } = schema._zod;
  return "innerType" in def ? formsOf(def.innerType as Schema) : [schema];
}

function childrenOf(form: Schema, key: string | number): readonly (Schema | undefined)[] {
  if (form instanceof z.ZodObject) return Object.hasOwn(form.shape, key) ? [form.shape[key] as Schema] : [];
  if (form instanceof z.ZodRecord) return [form.valueType];
  if (form instanceof z.ZodTuple) return [form.def.items[Number(key)]];
  return form instanceof z.ZodArray ? [form.element] : [];
}

function parseNumber(text: string, key: string, isWhole: boolean): number {
  const [, unit] = TIME_UNITS.find(([pattern]) => pattern.test(key)) ?? [];
  const isBareFraction = !isWhole && !/[a-z]/i.test(text);
  if (unit !== undefined && !isBareFraction) return Number(parseDuration(text, unit));
  const decimals = isWhole ? 0 : DECIMALS;
  if (PERCENT_KEY.test(key)) return Number(formatUnits(parsePercent(text, decimals), decimals));
  if (isWhole) return Number(ID_KEY.test(key) ? parseId(text) : parseWhole(text));
  return Number(formatUnits(parseAmount(text, { decimals }), decimals));
}

const isText = (form: Schema): boolean => form._zod.def.type === "string";
const choicesOf = (form: Schema): readonly unknown[] => [...(form._zod.values ?? [])];

/** YAML's own spellings of a number, such as `5e6` and `0x38`. They are too short for an address, a hash or a key. */
const YAML_NUMBER = /^(\d[\d.]{0,14}[eE][+-]?\d{1,2}|0x[\da-fA-F]{1,12})$/;

/** Returns what a text means to the first form that can read it, or else why the only form cannot. */
function readScalar(written: string, key: string, forms: readonly Schema[]): unknown {
  const number = forms.find((form) => form instanceof z.ZodNumber);
  const text = number !== undefined && YAML_NUMBER.test(written) ? textOf(Number(written)) : written;
  // Such a schema has a parser of its own.
  if (number !== undefined && forms.some(isText)) return text;
  const choices = forms.flatMap(choicesOf);
  const word = cleanText(text).toLowerCase();
  const choice = choices.find((each) => typeof each === "string" && each.toLowerCase() === word);
  if (choice !== undefined) return choice;
  const takesBoolean = forms.some((form) => form instanceof z.ZodBoolean) || choices.includes(false);
  const readings = [
    ...(number === undefined ? [] : [tryParse(() => parseNumber(text, key, number.isInt))]),
    ...(takesBoolean ? [tryParse(() => parseBoolean(text))] : []),
  ];
  const reading = readings.find((each) => !(each instanceof InputError));
  return reading ?? (forms.length === 1 ? readings[0] : undefined) ?? text;
}

/** Returns true if `[3,2]`, `[1,000]` or `{ a: 1,5 }` may have been meant as one value. */
function isSplit(path: KeyPath, forms: readonly Schema[], following: string | undefined): boolean {
  if (following === undefined) return false;
  return typeof path.at(-1) === "string" || forms.some(isText) || following.length === 3;
}

/**
 * Gives each text in a document the type that its schema expects, with the shared parsers. YAML guesses a type from the
 * spelling instead, which turns an address, `1e3` or the name `1.10` into a number. A text that cannot be read stays as
 * it is, and has a problem.
 *
 * @param digitsAfter Returns the digits that follow an unquoted number and a comma without a space.
 */
export function typedValues(
  schema: Schema,
  document: unknown,
  digitsAfter: (path: KeyPath) => string | undefined,
): { readonly value: unknown; readonly problems: readonly SchemaProblem[] } {
  const problems: SchemaProblem[] = [];
  const convert = (value: unknown, forms: readonly Schema[], path: KeyPath): unknown => {
    const below = (inner: unknown, key: string | number): unknown => {
      const children = forms.flatMap((form) => childrenOf(form, key)).filter((child) => child !== undefined);
      return convert(inner, children.flatMap(formsOf), [...path, key]);
    };
    if (forms.length === 0 || value === null) return value;
    if (Array.isArray(value)) return value.map(below);
    if (typeof value === "object") {
      return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, below(inner, key)]));
    }
    if (typeof value !== "string") return value;
    const key = path.findLast((each) => typeof each === "string") ?? "";
    const reading = readScalar(value, key, forms);
    if (isSplit(path, forms, digitsAfter(path))) problems.push({ path, message: BARE_COMMA });
    else if (reading instanceof InputError) problems.push({ path, message: reading.message });
    return reading instanceof InputError ? value : reading;
  };
  return { value: convert(document, formsOf(schema), []), problems };
}
