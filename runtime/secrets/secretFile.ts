import { InputError } from "../../protocol/input/inputError";
import { cleanText, requireText } from "../../protocol/input/text";
import { readUserText } from "../../sdk/store/userFile";

/**
 * Reads a file with one token, such as the secret of an API.
 * @throws `InputError`, or the errors of the file system.
 */
export function readSecretFile(path: string): string {
  const secret = requireText(readUserText(path, "secret"));
  if (/[\r\n]/.test(secret)) throw new InputError("NOT_A_KEY", "it has several lines of text. Keep only the secret.");
  return secret;
}

/**
 * Reads a file with 32 secret bytes in hex, and returns its 64 digits in lowercase.
 * @throws `InputError`, or the errors of the file system.
 */
export function readHexSecret(path: string): string {
  const digits = /^(?:0x)?([\da-f]{64})$/i.exec(readSecretFile(path))?.[1];
  if (digits === undefined) throw new InputError("NOT_A_KEY", "it must contain 64 hex digits, and nothing else.");
  return digits.toLowerCase();
}

/**
 * Reads certificates or keys in PEM format, and returns them in the strict form that OpenSSL needs. The text around
 * their blocks does not have to decode.
 * @throws `InputError`, or the errors of the file system.
 */
export function readPemFile(path: string): string {
  const text = readUserText(path, "secret");
  if (!text.includes("-----BEGIN ")) {
    throw new InputError("NOT_A_KEY", "it has no -----BEGIN line. Convert it to PEM, and save this file as UTF-8.");
  }
  const lines = text.split(/[\r\n]/).map(cleanText);
  const filled = lines.filter((line) => line !== "");
  // The headers of a key with traditional encryption must be followed by a blank line.
  return filled.map((line) => (line.startsWith("DEK-Info:") ? `${line}\n\n` : `${line}\n`)).join("");
}
