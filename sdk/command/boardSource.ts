import { decodeText } from "../../protocol/input/decodeText";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { requireDecoded } from "../../protocol/input/text";
import { CommandError } from "./commandError";
import { readProjectFile } from "./projectFile";
import { linesOf } from "../../protocol/input/lines";

export interface BoardSource {
  /** The file's content in UTF-8, without a byte order mark. */
  readonly bytes: Uint8Array;
  /** The error to throw if the board uses characters of this file that did not decode. */
  readonly undecoded: CommandError | undefined;
}

/** Reads a board's HTML file, script or style sheet. */
export function readBoardSource(path: string): BoardSource {
  const original = readProjectFile(path);
  const text = decodeText(original);
  const bytes = new TextEncoder().encode(text);
  // An engine's output may contain any character, even the one that marks a decoding error.
  if (original.equals(bytes)) return { bytes, undecoded: undefined };
  const results = linesOf(text).map((line) => tryParse(() => requireDecoded(line)));
  const error = results.find((result) => result instanceof InputError);
  return {
    bytes,
    undecoded: error && new CommandError(`${path}, line ${results.indexOf(error) + 1}: ${error.message}`),
  };
}
