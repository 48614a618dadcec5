import { InputError, tryParse, type InputProblem } from "../../../protocol/input/inputError";
import { plural, t } from "./language";
import type { Unit } from "./text";
import { UserFacingError, type UserFacingErrorCode } from "./userFacingError";

/** What a user entered, and the unit of the field if it takes a number. */
interface Entry extends Partial<Unit> {
  readonly text?: string;
}

function explainAmbiguity({ readings }: InputError, { text = "", decimals = 0 }: Entry): string {
  const { thousands, fraction = "" } = readings ?? {};
  const cause = /[,，]/.test(text) ? t("The comma is ambiguous.") : t("The point is ambiguous.");
  const [, places = ""] = fraction.split(".");
  const remedy =
    decimals > 0 && places.length <= decimals
      ? t("Enter {thousands}, or {fraction} if you meant a decimal.", { thousands, fraction })
      : t("Enter {thousands} if you meant thousands.", { thousands });
  return `${cause} ${remedy}`;
}

const MESSAGES: Readonly<Record<InputProblem, (error: InputError, entry: Entry) => string>> = {
  UNDECODED: () => t("Some characters are unreadable. Save the original file as UTF-8, and try again."),
  EMPTY: () => t("Enter a value."),
  AMBIGUOUS_SYNTAX: () => t("This value can be read in more than one way."),
  NOT_AN_AMOUNT: () => t("That is not a number. Enter one such as 12.5."),
  NOT_WHOLE: () => t("Enter a whole number."),
  AMBIGUOUS_AMOUNT: explainAmbiguity,
  EXPONENT: () => t("Write out all digits, without an exponent."),
  NEGATIVE: () => t("The number cannot be negative."),
  WRONG_UNIT: (_error, { symbol }) => t("This amount must be in {symbol}. Enter only the number.", { symbol }),
  TOO_MANY_DECIMALS: (_error, { decimals = 0 }) =>
    plural(decimals, "Use at most {count} decimal place.", "Use at most {count} decimal places."),
  TOO_LARGE: () => t("That number is too large."),
  NOT_AN_ADDRESS: () => t("Invalid address. Enter only 0x followed by 40 hex digits, or copy it again."),
  BAD_CHECKSUM: () => t("This address has a typo, because its checksum (letter case) does not match. Copy it again."),
  NOT_A_KEY: () => t("Invalid private key. It must have 64 hex digits."),
  NOT_A_BOOLEAN: () => t("Enter true or false."),
  NOT_A_TIME: () => t("Enter a date such as 2030-01-31."),
  NO_SUCH_TIME: () => t("That day or time does not exist."),
  NO_TIME_ZONE: () => t("Add a time zone, such as UTC."),
  NOT_A_DURATION: () => t("Enter a duration such as 30d or 4w."),
};

/** Runs a parser of `protocol/input`, and turns its error into a `UserFacingError` in the user's language. */
export function explainingInput<Value>(code: UserFacingErrorCode, parse: () => Value, entry: Entry = {}): Value {
  const result = tryParse(parse);
  if (!(result instanceof InputError)) return result;
  throw new UserFacingError(code, MESSAGES[result.code](result, entry), { cause: result });
}
