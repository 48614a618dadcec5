export type InputProblem =
  | "UNDECODED"
  | "EMPTY"
  | "AMBIGUOUS_SYNTAX"
  | "NOT_AN_AMOUNT"
  | "NOT_WHOLE"
  | "AMBIGUOUS_AMOUNT"
  | "EXPONENT"
  | "NEGATIVE"
  | "WRONG_UNIT"
  | "TOO_MANY_DECIMALS"
  | "TOO_LARGE"
  | "NOT_AN_ADDRESS"
  | "BAD_CHECKSUM"
  | "NOT_A_KEY"
  | "NOT_A_BOOLEAN"
  | "NOT_A_TIME"
  | "NO_SUCH_TIME"
  | "NO_TIME_ZONE"
  | "NOT_A_DURATION";

/** The two unambiguous ways to write what an ambiguous amount may mean. */
export interface Readings {
  readonly thousands: string;
  readonly fraction: string;
}

/**
 * A value that someone typed or saved cannot be read. The message follows the value's place, such as `--amount 5x: `.
 * It never quotes the value, which may be a secret in the wrong place.
 */
export class InputError extends Error {
  override readonly name = "InputError";

  constructor(
    readonly code: InputProblem,
    message: string,
    readonly readings?: Readings,
  ) {
    super(message);
  }
}

/** Returns the result of a parser, or the `InputError` that it throws. */
export function tryParse<Value>(parse: () => Value): Value | InputError {
  try {
    return parse();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}
