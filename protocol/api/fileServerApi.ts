import { BLOCK_BYTES } from "../files/cid";

/* The HTTP interface of a host of files. */

/** The place where the chain names a file. A work is given by its id in `GameAssets`. */
export type NamedBy =
  | { readonly parcel: readonly [x: number, y: number] }
  | { readonly creation: bigint | string }
  | { readonly account: string }
  | { readonly game: number };

/** Returns the query of an upload, such as `parcel=3,-2`. */
export const queryOf = (namedBy: NamedBy): string => Object.entries(namedBy).flat().join("=");

/** Returns the longest time of an upload, in milliseconds: half a minute, and a second for each 100 kB. */
export const uploadMs = (size: number): number => 30_000 + Math.ceil(size / 100);

/** Returns the bytes that a file or a block counts as: a disk takes 4 KiB for the smallest. */
export const spaceOf = (size: number): number => Math.max(size, 4_096);

/** Returns the most bytes that hosts keep for a pledge in wei: 1 MiB for each COS. */
export const spaceFor = (pledge: bigint): number => Number((pledge * BigInt(BLOCK_BYTES)) / 10n ** 18n);

/** A host's answer to `GET /files/:cid/servers`. */
export interface FileAvailability {
  readonly isHere: boolean;
  /** Origins of the host's peers that say that they serve it. */
  readonly peers: readonly string[];
  /** Absent unless it is here. */
  readonly magnet?: string | undefined;
}

/** A host's answer to `GET /file-server`. Times are Unix milliseconds. */
export interface FileServerStatus {
  readonly peers: readonly string[];
  /** CIDs, parcels as `x,y`, and ids of works that its operator refuses. */
  readonly denylist: readonly string[];
  /** Start of its last complete reading of the index. */
  readonly readAt?: number | undefined;
  /** The last `readAt` after which it has asked its peers for each file that it lacks. */
  readonly copiedAt?: number | undefined;
  /** Files that no peer gave then. */
  readonly missing?: number | undefined;
}
