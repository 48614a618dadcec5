import { hexlify } from "ethers";
import type { NamedFile } from "../../../../sdk/files/privateFile";
import { UserFacingError } from "../../ui/userFacingError";
import { t } from "../../ui/language";

/** Browsers hash a file only as a whole, in memory. */
const MAX_BYTES = 256 * 2 ** 20;

export interface HashedFile extends NamedFile {
  readonly hash: string;
}

export const sha256Of = async (content: Uint8Array): Promise<string> =>
  hexlify(new Uint8Array(await crypto.subtle.digest("SHA-256", content as Uint8Array<ArrayBuffer>)));

/** Throws UserFacingError. */
export async function hashFile(file: File): Promise<HashedFile> {
  const bytes = file.size > MAX_BYTES ? undefined : await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined)
    throw new UserFacingError("BAD_FILE", t("The file could not be read. Choose a single file of up to 256 MB."));
  const content = new Uint8Array(bytes);
  return { name: file.name, content, hash: await sha256Of(content) };
}
