import type { NamedBy } from "../../../protocol/api/fileServerApi";
import type { FileId } from "../../../protocol/files/cid";
import { HttpError } from "../../../runtime/http/httpError";

/** The order in which a host keeps files, lowest first. Parcels and listed files add a fraction: distance, and rank. */
export const PRIORITY = { own: 0, listedGame: 1, parcel: 2, listedFile: 3, rest: 4, unwanted: 5 } as const;

/** A file that the chain names. */
export interface Want extends FileId {
  /** True if nothing names the size, as of metadata: `size` is then its limit. */
  readonly isLimit?: boolean;
  readonly priority: number;
  readonly namedBy: NamedBy;
}

/** Returns a key that tells apart the sizes with which strangers name one CID. */
export const keyOf = ({ cid, size, isLimit = false }: Want): string => `${cid} ${size} ${isLimit}`;

export const hasSize = (want: Want, size: number): boolean => (want.isLimit ? size <= want.size : size === want.size);

export const wrongBytes = (what: string): HttpError => new HttpError(422, "WRONG_BYTES", what);

/** Picks the want of an upload. Throws WRONG_BYTES for another size, and NOT_NAMED with `remedy`. */
export function wantOf(wants: readonly Want[], { cid, size }: FileId, remedy: string): Want {
  const named = wants.filter((want) => want.cid === cid);
  const found = named.find((want) => hasSize(want, size));
  if (found !== undefined) return found;
  throw named.length === 0
    ? new HttpError(403, "NOT_NAMED", remedy)
    : wrongBytes("The file's size does not match its declared size.");
}
