import { MAX_FILE_BYTES, type FileId } from "../../../../../protocol/files/cid";
import { MAX_ADDED_BYTES, encryptFile, fileKeyOf } from "../../../../../sdk/files/privateFile";
import { currentSecret } from "../../../account/currentSecret";
import { UserFacingError } from "../../../ui/userFacingError";
import type { ConnectedAccount } from "../../../chain/transact";
import { t } from "../../../ui/language";
import { download, opened, save } from "../../attachments/saveFile";
import { sharingText } from "../../attachments/sharedFile";
import { noteFile } from "./fileNotes";

/**
 * Returns the EIP-712 data that a wallet signs to derive its file encryption keys. Never change this data, because
 * existing private files could no longer be decrypted.
 */
const secretData = ({ site }: ConnectedAccount) => ({
  domain: {
    name: "COS GameNet files",
    version: "1",
    chainId: site.home.chainId,
    verifyingContract: site.contracts.Files,
  },
  types: { FileSecret: [{ name: "warning", type: "string" }] },
  message: { warning: "This signature opens all your private files. Give it only to the site that keeps them." },
});

/**
 * Encrypts a file and its name, and returns the result to upload to the file servers.
 * @throws UserFacingError if the file is too large, or if the wallet's signatures are not deterministic.
 */
export async function encrypted(user: ConnectedAccount, file: File): Promise<File> {
  if (file.size + MAX_ADDED_BYTES > MAX_FILE_BYTES) {
    throw new UserFacingError("BAD_FILE", t("A private file must be slightly smaller than 64 MiB."));
  }
  const material = await currentSecret(user).material(secretData(user));
  const bytes = await encryptFile(material, { name: file.name, content: new Uint8Array(await file.arrayBuffer()) });
  return new File([bytes as Uint8Array<ArrayBuffer>], "");
}

/**
 * Downloads and decrypts one of the user's private files. The key is returned only if decryption succeeds, because an
 * attacker's file could copy the salt of another file in order to obtain that file's key.
 */
async function openOwn(user: ConnectedAccount, file: FileId) {
  const material = await currentSecret(user).material(secretData(user));
  const bytes = await download(file);
  const key = await fileKeyOf(material, bytes);
  const { name, content } = await opened(key, bytes);
  noteFile(user.address, file.cid, { name, isPrivate: true });
  return { key, name, content };
}

export const saveOwn = async (user: ConnectedAccount, file: FileId): Promise<void> => save(await openOwn(user, file));

/**
 * Prompts the user to choose a friend, and sends that friend the file's decryption key. Rejects with `CANCELLED` if the
 * user dismisses the prompt.
 */
export async function share(user: ConnectedAccount, file: FileId): Promise<void> {
  const { key, name } = await openOwn(user, file);
  const { sendToFriend } = await import("../../friends/friendSheet");
  const note = t("Your friend can open {name} and share it with others. This cannot be undone.", { name });
  await sendToFriend(t("Share with a friend"), note, sharingText({ ...file, key }));
}
