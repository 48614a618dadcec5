import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./temporaryFolder";

export const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, "utf16le");

/** Returns a text in the forms in which editors and shells save it. */
export const savedForms = (text: string): readonly Buffer[] => [
  Buffer.from(`\ufeff${text}`),
  Buffer.from(`${text}\n`.replaceAll("\n", "\r")),
  Buffer.from(`\n${text}\n\n \n`),
  utf16(`${text}\n`.replaceAll("\n", "\r\n")),
  utf16(text).swap16(),
];

/** Writes a file that only its owner can read, and returns its path. */
export function secretFile(content: string | Uint8Array, name = "secret"): string {
  const path = join(temporaryFolder("secret-"), name);
  writeFileSync(path, content, { mode: 0o600 });
  return path;
}

/** Returns the password that release 3.0.0 took from a file. */
export const releasedPassword = (path: string): string => readFileSync(path, "utf8").replace(/\r?\n$/, "");

/** Rewrites a keystore as Foundry writes it, with a lowercase `crypto` and no address. */
export function removeAddress(keystore: string): void {
  const { Crypto, id, version } = JSON.parse(readFileSync(keystore, "utf8")) as Record<string, unknown>;
  writeFileSync(keystore, JSON.stringify({ crypto: Crypto, id, version }));
}
