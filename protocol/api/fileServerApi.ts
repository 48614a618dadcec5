import { BLOCK_BYTES } from "../files/cid";

/* Types and helpers for the file server's HTTP API. */

/**
 * Identifies what refers to a file on chain: a parcel, a creation, an account or a game. A creation is identified by
 * its ID in `GameAssets`.
 */
export type NamedBy =
  | { readonly parcel: readonly [x: number, y: number] }
  | { readonly creation: bigint | string }
  | { readonly account: string }
  | { readonly game: number };

/** Returns the query string for a file upload, such as `parcel=3,-2`. */
export const queryOf = (namedBy: NamedBy): string => Object.entries(namedBy).flat().join("=");

/** Returns the timeout for an upload, in milliseconds. It is 30 seconds plus one second for every 100 kB. */
export const uploadMs = (size: number): number => 30_000 + Math.ceil(size / 100);

/**
 * Returns the storage space that a file or block is charged, in bytes. The minimum is 4 KiB, because even the smallest
 * file takes that much on disk.
 */
export const spaceOf = (size: number): number => Math.max(size, 4_096);

/** Returns the storage quota, in bytes, that file servers grant for a COS stake in wei. It is 1 MiB for each COS. */
export const spaceFor = (stake: bigint): number => Number((stake * BigInt(BLOCK_BYTES)) / 10n ** 18n);

/** A file server's response to `GET /files/:cid/servers`. */
export interface FileAvailability {
  readonly isHere: boolean;
  /** The origins of the server's peers that claim to serve the file. */
  readonly peers: readonly string[];
  /** The file's magnet link. It is absent unless this server has the file and seeds it. */
  readonly magnet?: string | undefined;
}

/** A file server's response to `GET /file-server`. Times are in Unix milliseconds. */
export interface FileServerStatus {
  readonly peers: readonly string[];
  /** The content that the server's operator has blocked, as CIDs, parcels in the form `x,y`, and creation IDs. */
  readonly denylist: readonly string[];
  /** The time at which the server began its last complete read of the indexer's data. */
  readonly readAt?: number | undefined;
  /** The latest `readAt` after which the server has requested every missing file from its peers. */
  readonly copiedAt?: number | undefined;
  /** The number of files that no peer provided in that round. */
  readonly missing?: number | undefined;
}
