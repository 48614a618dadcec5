import type { z } from "zod";
import { DocumentError, lineOfKey, parseDocument, type DocumentProblem } from "../../protocol/input/document";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { readUserText, fileProblem, isMissingFile } from "../../sdk/store/userFile";
import { RelayerError } from "../errors";
import { exampleConfigLink, programCommand } from "../hints";

/**
 * CONFIG_INVALID error that lists every problem. A problem starts with its setting or option, and a colon.
 * @param places For each problem, the file and the line that it is in, if they are known.
 */
export function configError(
  problems: readonly string[],
  cause?: unknown,
  places: readonly (string | undefined)[] = [],
): RelayerError {
  const lines = problems.map((problem, at) => `  ${places[at] === undefined ? "" : `${places[at]}: `}${problem}`);
  return new RelayerError("CONFIG_INVALID", `The configuration is invalid:\n${lines.join("\n")}`, {
    context: { problems },
    cause,
  });
}

/** Returns the result of a parser. Throws CONFIG_INVALID with the name of the value if that cannot be read. */
export function requireParsed<Value>(name: string, parse: () => Value): Value {
  const value = tryParse(parse);
  if (value instanceof InputError) throw configError([`${name}: ${value.message}`], value);
  return value;
}

/** Matches the name of an environment variable, whose problem is not in the file. */
const VARIABLE = /^[A-Z_]+$/;

function readSettings(path: string, program: "relayer" | "site"): string {
  try {
    return readUserText(path, "document");
  } catch (error) {
    if (!isMissingFile(error)) throw configError([`(file): ${path}: ${fileProblem(error)}`], error);
    const create = `Copy ${exampleConfigLink(program)} or run \`${programCommand(program, "init")}\``;
    throw configError([`(file): ${path} cannot be read. ${create}, or select another file with --config.`], error);
  }
}

/**
 * Reads a settings file, and passes its text to `load`.
 * @throws CONFIG_INVALID, which points to the program's example if there is no file. If `load` throws it, each problem
 * with one of the file's settings is given the file's name and the line.
 */
export function loadSettings<Result>(
  path: string,
  program: "relayer" | "site",
  load: (text: string) => Result,
): Result {
  const text = readSettings(path, program);
  try {
    return load(text);
  } catch (error) {
    if (!(error instanceof RelayerError) || !Array.isArray(error.context.problems)) throw error;
    const problems = error.context.problems as readonly string[];
    const parsed = error.cause instanceof DocumentError ? error.cause.problems : [];
    const places = problems.map((problem, at) => {
      const [setting = ""] = problem.split(": ");
      if (parsed.length === 0 && VARIABLE.test(setting)) return undefined;
      const line = parsed[at]?.line ?? lineOfKey(text, setting.split("."));
      return line === undefined ? path : `${path}, line ${line}`;
    });
    throw configError(problems, error.cause, places);
  }
}

const problemText = ({ path, message }: DocumentProblem): string => `${path || "(file)"}: ${message}`;

/** Parses YAML with a schema. Throws CONFIG_INVALID with each problem and its key. */
export function parseSettings<Schema extends z.ZodType>(schema: Schema, text: string): z.output<Schema> {
  try {
    return parseDocument(text, schema, "yaml");
  } catch (error) {
    throw error instanceof DocumentError ? configError(error.problems.map(problemText), error) : error;
  }
}
