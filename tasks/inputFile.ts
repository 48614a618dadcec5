import { createHash } from "node:crypto";
import { decodeText } from "../protocol/input/decodeText";
import { InputError, tryParse } from "../protocol/input/inputError";
import type { InputKind } from "../protocol/input/limits";
import { linesOf } from "../protocol/input/lines";
import { requireDecoded } from "../protocol/input/text";
import { fileProblem, userFileChunks } from "../sdk/store/userFile";
import { TaskError } from "./taskError";

/** Returns the error for the file at the path given by the CLI parameter `key`. */
export const unusableFile = (key: string, path: string, cause: unknown): TaskError =>
  new TaskError(`--${key} ${path}: ${fileProblem(cause)}`, cause);

/** Yields the bytes of the file at the path given by the CLI parameter `key`. */
export function* chunksAt(key: string, path: string, kind: InputKind): Generator<Buffer> {
  try {
    yield* userFileChunks(path, kind);
  } catch (cause) {
    throw unusableFile(key, path, cause);
  }
}

export const fileAt = (key: string, path: string, kind: InputKind): Buffer =>
  Buffer.concat([...chunksAt(key, path, kind)]);

/** Returns the SHA-256 hash of a file, without holding it in memory. */
export function hashAt(key: string, path: string): string {
  const hash = createHash("sha256");
  for (const chunk of chunksAt(key, path, "hashed")) hash.update(chunk);
  return `0x${hash.digest("hex")}`;
}

/** Reads a text file. All of it is used, so all of it must decode. */
export function textAt(key: string, path: string): string {
  const text = decodeText(fileAt(key, path, "document"));
  const decoded = tryParse(() => requireDecoded(text));
  if (!(decoded instanceof InputError)) return text;
  const line = linesOf(text).findIndex((each) => tryParse(() => requireDecoded(each)) instanceof InputError) + 1;
  throw new TaskError(`--${key} ${path}, line ${line}: ${decoded.message}`, decoded);
}
