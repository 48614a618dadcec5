import { stripVTControlCharacters } from "node:util";
import { divertOutput, hasPrintedJson, printJson, watchErrors } from "../sdk/terminal";
import { withoutCredentials } from "./secretUrl";

export const JSON_FLAG_DESCRIPTION = "Print one JSON object on standard output, and all other text on standard error";

/** How much of standard error explains a failure that no action has reported. */
const MAX_ERROR_LENGTH = 2_000;

function jsonValue(this: Readonly<Record<string, unknown>>, key: string, value: unknown): unknown {
  // A Buffer has already been converted by its own `toJSON`.
  const original = this[key];
  if (original instanceof Uint8Array) return `0x${original.toHex()}`;
  if (value instanceof Map) return Object.fromEntries(value);
  if (value instanceof Set) return [...value];
  return typeof value === "bigint" ? value.toString() : value;
}

const answer = (value: object): Promise<void> => printJson(JSON.stringify(value, jsonValue, 2));

function errorOf(cause: unknown): { readonly message: string; readonly code: string | undefined } {
  const error = cause instanceof Error ? cause : new Error(String(cause));
  // A task's own errors are redacted already, and may link to a page.
  const message = "pluginName" in error ? error.message : withoutCredentials(error.message);
  return { message, code: "code" in error && typeof error.code === "string" ? error.code : undefined };
}

/**
 * Runs an action. If `isJson` is true, its result or its error is the only thing on standard output, as one object in
 * which bigints are decimal strings.
 * @param alsoKnown Returns fields that are added in either case.
 */
export async function withJsonOutput<Result extends object>(
  isJson: boolean | undefined,
  action: () => Promise<Result>,
  alsoKnown: () => object = () => ({}),
): Promise<Result> {
  if (isJson !== true) return action();
  const restore = divertOutput();
  try {
    const result = await action();
    await answer({ ...result, ...alsoKnown() });
    return result;
  } catch (error) {
    await answer({ error: errorOf(error), ...alsoKnown() });
    throw error;
  } finally {
    restore();
  }
}

/**
 * If the command line has `--json`, extends the promise of {@link withJsonOutput} to the whole process. A failure
 * before the action starts, such as a missing flag, is then also answered with an object.
 */
export function expectJsonOutput(): void {
  const { argv } = process;
  if (!argv.includes("--json") || argv.includes("--help") || argv.includes("-h")) return;
  let errors = "";
  divertOutput();
  watchErrors((text) => {
    errors = (errors + text).slice(0, MAX_ERROR_LENGTH);
  });
  process.once("exit", () => {
    // Hardhat follows its message with an empty line and a stack trace.
    const [message] = stripVTControlCharacters(errors).trim().split("\n\n");
    if (!hasPrintedJson()) void answer({ error: { message } });
  });
}
