import { isHexString, type ParamType } from "ethers";
import { parseAddress } from "../../protocol/input/address";
import { parseWhole } from "../../protocol/input/amount";
import { parseBoolean } from "../../protocol/input/boolean";
import { counted } from "../../protocol/counted";
import { InputError } from "../../protocol/input/inputError";
import { cleanText, requireDecoded } from "../../protocol/input/text";

/** An argument as it was written: a word, or a list in square brackets. */
type Written = string | readonly Written[];

export class ArgumentError extends Error {}

/** Splits the text into words and lists. Every word becomes a JSON string, so that `JSON.parse` converts none. */
function split(text: string): readonly Written[] {
  const quote = (word: string): string => (word.startsWith('"') ? word : JSON.stringify(word));
  const words = text.match(/"(?:[^"\\]|\\.)*"|[^\s,[\]]+|\S/g) ?? [];
  const json = words.map((word) => (/^[,[\]]$/.test(word) ? word : quote(word)));
  try {
    return JSON.parse(`[${json.join("")}]`) as readonly Written[];
  } catch {
    throw new ArgumentError("not a comma-separated list.");
  }
}

function integerOf(type: string, word: string): bigint {
  const isSigned = type.startsWith("int");
  const isNegative = isSigned && word.startsWith("-");
  const digits = isNegative ? word.slice(1) : word;
  if (/^0\d/.test(digits)) {
    throw new ArgumentError("starts with a zero. A comma separates arguments, so write a number without commas.");
  }
  // Forty hex digits are an address in the wrong position.
  const magnitude = /^0x(?![\da-f]{40}$)[\da-f]+$/i.test(digits) ? BigInt(digits) : parseWhole(digits);
  const value = isNegative ? -magnitude : magnitude;
  const bits = Number(type.replace(/\D/g, ""));
  const kept = isSigned ? BigInt.asIntN(bits, value) : BigInt.asUintN(bits, value);
  if (kept !== value) throw new ArgumentError(`out-of-bounds for ${type}.`);
  return value;
}

function bytesOf(type: string, word: string): string {
  const length = Number(type.slice("bytes".length));
  if (isHexString(word, length || true)) return word;
  throw new ArgumentError(`expected ${length === 0 ? "whole bytes" : counted(length, "byte")} of hex after 0x.`);
}

function scalarOf(type: string, word: string): unknown {
  if (type === "string") return requireDecoded(word);
  if (type === "bool") return parseBoolean(word);
  if (type === "address") return parseAddress(word);
  return type.startsWith("bytes") ? bytesOf(type, cleanText(word)) : integerOf(type, cleanText(word));
}

function valueOf(param: ParamType, written: Written): unknown {
  const isList = param.isArray() || param.isTuple();
  if (typeof written === "string") {
    if (isList) throw new ArgumentError("expected a list in square brackets.");
    return scalarOf(param.type, written);
  }
  if (param.isTuple()) return valuesOf(param.components, written);
  if (!param.isArray()) throw new ArgumentError("expected a single value, without square brackets.");
  const length = param.arrayLength < 0 ? written.length : param.arrayLength;
  return valuesOf(Array<ParamType>(length).fill(param.arrayChildren), written);
}

function valuesOf(params: readonly ParamType[], written: readonly Written[]): readonly unknown[] {
  if (written.length !== params.length) {
    throw new ArgumentError(`expected ${counted(params.length, "value")}, but found ${written.length}.`);
  }
  return params.map((param, at) => {
    try {
      return valueOf(param, written[at] as Written);
    } catch (error) {
      if (!(error instanceof InputError || error instanceof ArgumentError)) throw error;
      throw new ArgumentError(`${param.name || `value ${at + 1}`}: ${error.message}`);
    }
  });
}

/**
 * Parses each argument strictly by its declared type. ethers alone would encode every nonempty word as `true`.
 * @throws ArgumentError that names the parameter.
 */
export function parseArguments(params: readonly ParamType[], text: string): readonly unknown[] {
  return valuesOf(params, split(text));
}
