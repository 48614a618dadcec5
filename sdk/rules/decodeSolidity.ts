import { decodeText } from "../../protocol/input/decodeText";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { requireDecoded } from "../../protocol/input/text";
import { linesOf } from "../../protocol/input/lines";

const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?\*\/|("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')/g;

/**
 * Decodes a Solidity file for the compiler, which accepts neither a byte order mark nor UTF-16.
 *
 * @param path The file's name, for the error.
 * @throws An error that names the line, if characters outside comments cannot be decoded.
 */
export function decodeSolidity(path: string, bytes: Uint8Array): string {
  const text = decodeText(bytes);
  const code = text.replace(COMMENT_OR_STRING, (match, string?: string) => string ?? match.replace(/./g, ""));
  for (const [at, line] of linesOf(code).entries()) {
    const result = tryParse(() => requireDecoded(line));
    if (result instanceof InputError) throw new Error(`${path}, line ${at + 1}: ${result.message}`);
  }
  return text;
}
