import { MAX_FILE_BYTES, type FileId } from "../../../../protocol/files/cid";
import { fetchFile } from "../../../../sdk/files/fetchFile";
import { decryptFile, type NamedFile } from "../../../../sdk/files/privateFile";
import type { ServerError } from "../../../../sdk/site/server";
import { UserFacingError, dynamicCode } from "../../ui/userFacingError";
import { t } from "../../ui/language";
import type { SharedFile } from "./sharedFile";

/** How long a download's object URL stays valid, so that the browser has time to start saving the file. */
const SAVING_MS = 60_000;

/**
 * Downloads a file from this site and verifies it against its ID.
 * @throws UserFacingError if the file is missing or blocked.
 */
export async function download(file: FileId): Promise<Uint8Array> {
  const missing = t("This site does not have the file. Its owner may have removed it.");
  if (file.size > MAX_FILE_BYTES) throw new UserFacingError("FILE_MISSING", missing);
  return fetchFile({ origins: [location.origin] }, file).catch((cause: ServerError): never => {
    throw new UserFacingError(
      dynamicCode(cause.code),
      cause.code === "BLOCKED" ? t("This file is blocked on this site.") : missing,
      { cause },
    );
  });
}

export async function opened(key: string, bytes: Uint8Array): Promise<NamedFile> {
  const file = await decryptFile(key, bytes);
  if (file !== undefined) return file;
  throw new UserFacingError(
    "FILE_KEY_MISMATCH",
    t("The file could not be decrypted. Use the passkey or wallet that encrypted it."),
  );
}

/**
 * Saves a file to the user's device. It uses a MIME type that browsers never render, because content rendered in this
 * origin could access the user's keys.
 */
export function save({ name, content }: NamedFile): void {
  const href = URL.createObjectURL(
    new Blob([content as Uint8Array<ArrayBuffer>], { type: "application/octet-stream" }),
  );
  Object.assign(document.createElement("a"), { href, download: name || "file" }).click();
  setTimeout(() => URL.revokeObjectURL(href), SAVING_MS);
}

export const saveShared = async (file: SharedFile): Promise<void> => save(await opened(file.key, await download(file)));
