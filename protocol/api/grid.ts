import type { FileId } from "../files/cid";

/** The maximum radius of a grid query, in parcels from the center of the square to its edge. */
export const GRID_RADIUS = 15;

/**
 * A claimed parcel, as listed in a file server's response to `GET /grid?x=&y=&radius=`. The response lists all claimed
 * parcels in that square.
 */
export interface GridParcel {
  readonly x: number;
  /** The north-south coordinate, which increases toward the south. */
  readonly y: number;
  /** The parcel's ID in `GameAssets`, as a decimal string. */
  readonly id: string;
  /**
   * The owner's address, in lower case. It is the rollup's vault while the parcel is on layer 2, and absent if the
   * parcel was burned.
   */
  readonly holder?: string | undefined;
  /** The parcel's scene file. It is absent if the parcel is empty, burned or blocked. */
  readonly scene?: FileId | undefined;
  /** The scene's name, if the file server has the scene file. */
  readonly name?: string | undefined;
  readonly isBlocked: boolean;
  /** True if the marketplace has an open order to sell the parcel. */
  readonly isForSale: boolean;
}
