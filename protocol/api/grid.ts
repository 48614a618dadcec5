import type { FileId } from "../files/cid";

/** Most parcels from the middle of a grid's square to its edge. */
export const GRID_RADIUS = 15;

/** A claimed parcel in a host's answer to `GET /grid?x=&y=&radius=`, which is a list of those in that square. */
export interface GridParcel {
  readonly x: number;
  /** Grows to the south. */
  readonly y: number;
  /** Its id in `GameAssets`, decimal. */
  readonly id: string;
  /** In lower case; the vault while the parcel is on layer 2. Absent if it was burned. */
  readonly holder?: string | undefined;
  /** Absent if it is empty, burned or blocked. */
  readonly scene?: FileId | undefined;
  /** The scene's name, if the host has that file. */
  readonly name?: string | undefined;
  readonly isBlocked: boolean;
  /** True if the market has an open order that sells it. */
  readonly isForSale: boolean;
}
