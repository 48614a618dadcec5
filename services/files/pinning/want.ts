import type { NamedBy } from "../../../protocol/api/fileServerApi";
import type { FileId } from "../../../protocol/files/cid";
import { HttpError } from "../../../runtime/http/httpError";

/**
 * Storage priorities of a file server. A lower number is more important. Parcels add a fraction for their distance from
 * the world's center, and listed files add a fraction for their rank within the account's quota.
 */
export const PRIORITY = { own: 0, listedGame: 1, parcel: 2, listedFile: 3, rest: 4, unwanted: 5 } as const;

/** A file that the server should store because it is referenced on chain, directly or through another file. */
export interface Want extends FileId {
  /** True if the exact size is not declared anywhere, as is the case for metadata. `size` is then the maximum size. */
  readonly isLimit?: boolean;
  readonly priority: number;
  readonly namedBy: NamedBy;
}

/** The files that a parcel, a creation, an account or the games reference. */
export interface Named {
  /** The files to store. */
  readonly wants: readonly Want[];
  /** The CIDs that a banned parcel or creation references, in the order in which they are to be deleted. */
  readonly banned: readonly string[];
}

/** Returns a key that includes the size, because untrusted parties can reference the same CID with different sizes. */
export const keyOf = ({ cid, size, isLimit = false }: Want): string => `${cid} ${size} ${isLimit}`;

export const hasSize = (want: Want, size: number): boolean => (want.isLimit ? size <= want.size : size === want.size);

export const wrongBytes = (what: string): HttpError => new HttpError(422, "WRONG_BYTES", what);

/**
 * Finds the wanted file that matches an upload.
 * @throws WRONG_BYTES if the CID is wanted only with a different size.
 * @throws NOT_NAMED if the CID is not wanted. The error's message is `remedy`.
 */
export function wantOf(wants: readonly Want[], { cid, size }: FileId, remedy: string): Want {
  const named = wants.filter((want) => want.cid === cid);
  const found = named.find((want) => hasSize(want, size));
  if (found !== undefined) return found;
  throw named.length === 0
    ? new HttpError(403, "NOT_NAMED", remedy)
    : wrongBytes("The file's size does not match its declared size.");
}
