import { InputError } from "./inputError";

// The limits of the files that people pass to commands, as docs/concepts/input.md states them.

const MB = 1_000_000;

/** The size of each kind of file, in bytes. */
export const MAX_INPUT_BYTES = {
  /** A key, a password, a certificate or a `.env` file. */
  secret: MB,
  /** YAML, JSON or other text. */
  document: 8 * MB,
  /** A compiler's artifact, or a file of a game's board. */
  build: 64 * MB,
  /** A list of recipients, or a document that is copied with a salt. */
  data: 256 * MB,
  /** An airdrop's tree. Release 3.0.0 wrote files of up to 537 MB. */
  tree: 600 * MB,
  /** A file of which only the hash is used. */
  hashed: 64_000 * MB,
} as const;

export type InputKind = keyof typeof MAX_INPUT_BYTES;

/** Formats a limit with its thousands grouped, whatever the user's locale. */
export const formatLimit = (limit: number): string => limit.toLocaleString("en");

export function fileTooLarge(kind: InputKind): InputError {
  const limit = formatLimit(MAX_INPUT_BYTES[kind] / MB);
  return new InputError(
    "TOO_LARGE",
    `the file is larger than the limit of ${limit} MB. Check that it is the right one.`,
  );
}
