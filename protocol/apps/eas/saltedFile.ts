import { toUtf8Bytes } from "ethers";

/** The suffix that is appended to the original file name to name its salted copy. */
export const SALTED_ENDING = ".salted";
const HEADER = /^salt 0x[0-9a-f]{64}\n$/;
export const HEADER_BYTES = 72;

/** Prepends a line with a 32-byte random salt to a file, so that nobody can guess the file's content from its hash. */
export function salted(content: Uint8Array, salt: string): Uint8Array {
  const file = new Uint8Array(HEADER_BYTES + content.length);
  file.set(toUtf8Bytes(`salt ${salt}\n`));
  file.set(content, HEADER_BYTES);
  return file;
}

/** Removes the salt line from a salted file. Returns undefined if the file is not salted. */
export const unsalted = (file: Uint8Array): Uint8Array | undefined =>
  HEADER.test(String.fromCharCode(...file.subarray(0, HEADER_BYTES))) ? file.subarray(HEADER_BYTES) : undefined;
