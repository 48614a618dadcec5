import { parsePrivateKey } from "../../protocol/input/privateKey";
import { RelayerError } from "../../runtime/errors";
import type { Prompt } from "../../runtime/secrets/passwordPrompt";
import { readSecretFile } from "../../runtime/secrets/secretFile";
import { fileProblem } from "../../sdk/store/userFile";

/** Returns the private key for `keys import`, from a file or else from the prompt. */
export async function readImportedKey(keyFile: string | undefined, prompt: Prompt | undefined): Promise<string> {
  if (keyFile !== undefined) return keyFrom(`--key-file ${keyFile}`, () => readSecretFile(keyFile));
  if (prompt === undefined) {
    throw new RelayerError("KEYSTORE_INVALID", "Cannot prompt for the key without a terminal. Pass --key-file.");
  }
  const typed = await prompt("Private key: ");
  return keyFrom("The typed key", () => typed);
}

function keyFrom(place: string, read: () => string): string {
  try {
    return parsePrivateKey(read());
  } catch (cause) {
    throw new RelayerError("KEYSTORE_INVALID", `${place}: ${fileProblem(cause)}`, { cause });
  }
}
