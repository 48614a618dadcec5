import { InvalidArgumentError } from "commander";
import { InputError } from "../protocol/input/inputError";
import { parseId } from "../protocol/input/amount";

const MAX_PORT = 65_535;

/** Adapts a parser to Commander, which then prints the flag's name and the cause of an `InputError`. */
export const flagValue =
  <Value>(parse: (text: string) => Value) =>
  (text: string): Value => {
    try {
      return parse(text);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      throw new InvalidArgumentError(error.message.replace(/^./, (first) => first.toUpperCase()));
    }
  };

/** Returns the parser of a flag whose value is a number from `min` to `max` that names a thing, such as a port. */
export const idFlag = (min: number, max = Number.MAX_SAFE_INTEGER): ((text: string) => number) =>
  flagValue((text) => {
    const value = parseId(text);
    if (value < min || value > max) throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
    return Number(value);
  });

export const portFlag = idFlag(1, MAX_PORT);
/** Also accepts 0, which stands for any free port. */
export const anyPortFlag = idFlag(0, MAX_PORT);
