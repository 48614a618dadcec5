import type * as z from "zod";
import { decodeText } from "../../protocol/input/decodeText";
import { DocumentError, describeProblem, parseDocument } from "../../protocol/input/document";
import { InputError } from "../../protocol/input/inputError";
import type { InputKind } from "../../protocol/input/limits";
import { oneLine } from "../printable";
import { readUserFile } from "../store/userFile";
import { CommandError } from "./commandError";

/** @throws `CommandError` if a file of the game's project cannot be read. */
export function readProjectFile(path: string, kind: InputKind = "build"): Buffer {
  try {
    return readUserFile(path, kind);
  } catch (cause) {
    if (cause instanceof InputError) throw new CommandError(`${path}: ${cause.message}`, { cause });
    throw new CommandError(
      `Cannot read ${path}. Check that it exists, and run this command in a game folder made by npx cos-gamenet create.`,
      { cause },
    );
  }
}

export const readProjectText = (path: string): string => decodeText(readProjectFile(path, "document"));

/**
 * Parses the text of a JSON file that a studio writes or edits.
 * @param advice A last line for the error.
 * @throws `CommandError` that lists each problem with its line.
 */
export function parseJsonFile<Schema extends z.ZodType>(
  path: string,
  text: string,
  schema: Schema,
  advice?: string,
): z.output<Schema> {
  try {
    return parseDocument(text, schema, "json");
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    const lines = cause.problems.map((problem) => oneLine(`${path}, ${describeProblem(problem)}`));
    throw new CommandError([...lines, ...(advice === undefined ? [] : [advice])].join("\n"), { cause });
  }
}
