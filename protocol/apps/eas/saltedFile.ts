import { toUtf8Bytes } from "ethers";

/** A salted file is named as the original, with this ending. */
export const SALTED_ENDING = ".salted";
const HEADER = /^salt 0x[0-9a-f]{64}\n$/;
const HEADER_BYTES = 72;

/** Puts a line with 32 random bytes before a file, so that nobody can guess its content from its hash. */
export function salted(content: Uint8Array, salt: string): Uint8Array {
  const file = new Uint8Array(HEADER_BYTES + content.length);
  file.set(toUtf8Bytes(`salt ${salt}\n`));
  file.set(content, HEADER_BYTES);
  return file;
}

/** Returns the original of a salted file; undefined for any other file. */
export const unsalted = (file: Uint8Array): Uint8Array | undefined =>
  HEADER.test(String.fromCharCode(...file.subarray(0, HEADER_BYTES))) ? file.subarray(HEADER_BYTES) : undefined;
