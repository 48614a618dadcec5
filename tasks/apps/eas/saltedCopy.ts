import { existsSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { hexlify, randomBytes, sha256 } from "ethers";
import { HEADER_BYTES, SALTED_ENDING, salted, unsalted } from "../../../protocol/apps/eas/saltedFile";
import { fileAt } from "../../inputFile";
import { TaskError } from "../../taskError";
import { removeTaskFile, writeTaskFile } from "../../fileChanges";

export interface SaltedCopy {
  readonly path: string;
  /** The SHA-256 hash of the copy. */
  readonly document: string;
}

/** Returns the path of the file that names the unfinished attestation for which a document was salted. */
const markerOf = (original: string): string => `${original}${SALTED_ENDING}.pending`;

/**
 * Saves a salted copy of a file. A file that is already salted is used as it is. The copy must be saved before its hash
 * is sent on chain, because a lost salt cannot be recovered.
 *
 * An existing copy is used only if it was saved for the same attestation, and {@link finishSaltedCopy} has not been
 * called since. Two attestations with the same hash would reveal that they cover the same document.
 * @param purpose Identifies the attestation.
 */
export async function saveSaltedCopy(original: string, purpose: string): Promise<SaltedCopy> {
  const content = fileAt("file", original, "data");
  if (unsalted(content) !== undefined) return { path: original, document: sha256(content) };
  const path = original + SALTED_ENDING;
  const marker = markerOf(original);
  const reject = (cause?: unknown): never => {
    const advice = "If it already exists, pass it as --file or move it away.";
    throw new TaskError(`Cannot create the salted copy ${path}. ${advice}`, cause);
  };

  if (existsSync(path)) {
    const existing =
      statSync(path).size > content.length + HEADER_BYTES ? reject() : await readFile(path).catch(reject);
    const isPending = (await readFile(marker, "utf8").catch(() => undefined)) === purpose;
    const isIntact = sha256(unsalted(existing) ?? "0x") === sha256(content);
    return isPending && isIntact ? { path, document: sha256(existing) } : reject();
  }
  const copy = salted(content, hexlify(randomBytes(32)));
  await writeTaskFile(marker, purpose, { isSecret: true }).catch(reject);
  await writeTaskFile(path, copy, { isNew: true, isSecret: true }).catch(reject);
  return { path, document: sha256(copy) };
}

/** Notes that the hash of a file's salted copy is on chain, so that no other attestation uses that copy by accident. */
export const finishSaltedCopy = (original: string): Promise<void> => removeTaskFile(markerOf(original));
