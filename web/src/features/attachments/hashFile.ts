import { hexlify } from "ethers";
import type { NamedFile } from "../../../../sdk/files/privateFile";
import { UserFacingError } from "../../ui/userFacingError";
import { t } from "../../ui/language";

/** Maximum size of a file to hash. Browsers can hash a file only by loading all of it into memory. */
const MAX_BYTES = 256 * 2 ** 20;

export interface HashedFile extends NamedFile {
  readonly hash: string;
}

export const sha256Of = async (content: Uint8Array): Promise<string> =>
  hexlify(new Uint8Array(await crypto.subtle.digest("SHA-256", content as Uint8Array<ArrayBuffer>)));

/**
 * Reads a file and computes its SHA-256 hash.
 * @throws UserFacingError `BAD_FILE` if the file is too large or cannot be read.
 */
export async function hashFile(file: File): Promise<HashedFile> {
  const bytes = file.size > MAX_BYTES ? undefined : await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) {
    throw new UserFacingError("BAD_FILE", t("The file could not be read. Choose a single file of up to 256 MB."));
  }
  const content = new Uint8Array(bytes);
  return { name: file.name, content, hash: await sha256Of(content) };
}
