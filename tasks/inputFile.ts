import { decodeText } from "../protocol/input/decodeText";
import { InputError, tryParse } from "../protocol/input/inputError";
import { linesOf } from "../protocol/input/lines";
import { requireDecoded } from "../protocol/input/text";
import { fileAt } from "./parseValues";
import { TaskError } from "./taskError";

/** Reads the text file at the path given by the CLI parameter `key`. All of it is used, so all of it must decode. */
export async function textAt(key: string, path: string): Promise<string> {
  const text = decodeText(await fileAt(key, path));
  const decoded = tryParse(() => requireDecoded(text));
  if (!(decoded instanceof InputError)) return text;
  const line = linesOf(text).findIndex((each) => tryParse(() => requireDecoded(each)) instanceof InputError) + 1;
  throw new TaskError(`--${key} ${path}, line ${line}: ${decoded.message}`, decoded);
}
