import { COS_STAKING } from "../../../../../protocol/abi/cosStaking";
import { FILES } from "../../../../../protocol/abi/files";
import { spaceFor, spaceOf } from "../../../../../protocol/api/fileServerApi";
import type { Page } from "../../../../../protocol/api/indexerApi";
import { fileIdOf } from "../../../../../protocol/files/blocks";
import { MAX_FILE_BYTES, digestOf, type FileId } from "../../../../../protocol/files/cid";
import { isPrivate } from "../../../../../sdk/files/privateFile";
import { uploadFiles } from "../../../../../sdk/files/uploadFiles";
import { ask, type ServerError } from "../../../../../sdk/site/server";
import { sizeText } from "../../../ui/sizeText";
import { UserFacingError, dynamicCode } from "../../../ui/userFacingError";
import { transact, type ConnectedAccount } from "../../../chain/transact";
import { t } from "../../../ui/language";
import { forgetFile, noteFile, noteOf, shownName } from "./fileNotes";

/** Maximum number of indexer result pages to read when listing an account's files. */
const PAGES = 10;

export interface Storage {
  /**
   * `space` is the storage quota that the account's stake provides, and `used` is how much of it the files take, both
   * in bytes.
   */
  readonly space: number;
  readonly used: number;
  /**
   * The account's files, in the order in which they were pinned. `isBeyond` marks those that exceed the quota, which
   * file servers do not retain.
   */
  readonly files: readonly (FileId & { readonly isBeyond: boolean })[];
  readonly isComplete: boolean;
}

export async function readStorage({ site, address }: ConnectedAccount): Promise<Storage> {
  const space = spaceFor(await site.contract("COSStaking", COS_STAKING).read("stakedOf", [address]));
  const listed: FileId[] = [];
  let next: string | undefined;
  for (let count = 0; count < PAGES && (count === 0 || next !== undefined); count++) {
    const path = `/api/files?account=${address}&limit=100${next === undefined ? "" : `&before=${next}`}`;
    const page = await ask<Page<FileId>>(site.server, path);
    listed.push(...page.rows);
    next = page.next;
  }
  let used = 0;
  const files = listed.map((file) => {
    used += spaceOf(file.size);
    return { ...file, isBeyond: used > space };
  });
  return { space, used, files, isComplete: next === undefined };
}

/**
 * Pins a file on-chain, unless the account has already pinned it, and uploads it.
 * @param name The name to remember. An encrypted `file` has none of its own.
 * @throws UserFacingError if the file's size is invalid, the quota is exceeded or the upload fails.
 */
export async function pinFile(
  user: ConnectedAccount,
  file: File,
  name: string,
  { space, used }: Storage,
): Promise<void> {
  const { site, address } = user;
  const { size } = file;
  if (size === 0 || size > MAX_FILE_BYTES) {
    throw new UserFacingError("BAD_FILE", t("Choose a file between 1 byte and 64 MiB."));
  }
  const bytes = new Uint8Array(await file.arrayBuffer());
  const { cid } = fileIdOf(bytes);
  const contract = site.contract("Files", FILES);
  // The note comes first, so that a public file has its name even if the page is closed during the transaction.
  noteFile(address, cid, { name, isPrivate: isPrivate(bytes) });
  if (Number(await contract.read("sizeOf", [address, digestOf(cid)])) !== size) {
    if (used + spaceOf(size) > space) throw new UserFacingError("OVER_PLEDGE", rejectionOf("OVER_PLEDGE"));
    await transact(user, {
      label: t("Register file"),
      call: contract.call("pin", [digestOf(cid), size]),
      terms: { effect: name, amount: sizeText(size) },
    });
  }
  await uploadFiles(site.server.origin, [bytes], { account: address }, { server: site.server }).catch(
    (cause: ServerError): never => {
      throw new UserFacingError(dynamicCode(cause.code), rejectionOf(cause.code), { cause });
    },
  );
}

export async function unpinFile(user: ConnectedAccount, { cid, size }: FileId): Promise<void> {
  const call = user.site.contract("Files", FILES).call("pin", [digestOf(cid), 0]);
  const name = shownName(cid, noteOf(user.address, cid));
  await transact(user, { label: t("Remove file"), call, terms: { effect: name, amount: sizeText(size) } });
  forgetFile(user.address, cid);
}

function rejectionOf(code: string): string {
  if (code === "OVER_PLEDGE") {
    return t("You do not have enough storage for this file. Stake more COS, or remove a file.");
  }
  if (code === "BLOCKED") return t("This file is blocked on this site.");
  if (code === "FULL") {
    return t("The file is registered, but this server is full. A larger stake gives your files higher priority.");
  }
  return t("The file is registered, but the upload failed. You can upload it again for free.");
}
