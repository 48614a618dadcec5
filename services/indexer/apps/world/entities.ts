import type {
  ComplaintResponse,
  IndexedComplaint,
  IndexedCreation,
  IndexedParcel,
  ListedFile,
} from "../../../../protocol/apps/world/worldApi";
import { sortable } from "../../entities";

declare module "../../entities" {
  interface Entities {
    /** A parcel of land, keyed by {@link parcelId}. */
    parcel: Omit<IndexedParcel, "isBlocked" | "isForSale">;
    /** A parcel's coordinates, keyed by its item ID in `GameAssets`. */
    land: { readonly x: number; readonly y: number };
    /** A user creation, keyed by {@link creationId}. */
    creation: Omit<IndexedCreation, "isBlocked">;
    /** Marks that an account published a creation, keyed by creator and {@link creationId}. */
    published: true;
    /**
     * A listed file, keyed by account and the key of the event that listed it. Each file is stored a second time with
     * {@link ALL} in place of the account.
     */
    listed: ListedFile;
    /** The event key and size of a file's current listing, keyed by account and digest. */
    listing: { readonly key: string; readonly size: number };
    /** A moderation complaint, keyed by {@link complaintId}. */
    complaint: Omit<IndexedComplaint, "blockedUntil" | "parcel" | "isCreation">;
    /** Marks that a complaint concerns a subject, keyed by subject and {@link complaintId}. */
    accused: true;
    /** A response to a complaint, keyed by {@link complaintId} and event key. */
    response: ComplaintResponse;
    /** Time until which moderation blocks a subject, keyed by subject. */
    blocked: number;
  }
}

/** Stands for any account in the ID of a `listed` entity. */
export const ALL = "all";

/** Returns a parcel's entity ID. The IDs sort by distance from the center of the world. */
export const parcelId = (x: number, y: number): string =>
  sortable(x * x + y * y, 6) + sortable(y + 2_048, 3) + sortable(x + 2_048, 3);

/**
 * Returns a creation's entity ID, which is the item's sequence number within its game and therefore sorts by age. Items
 * of different games can have the same ID.
 */
export const creationId = (item: string): string => sortable(Number(BigInt.asUintN(48, BigInt(item) >> 128n)), 12);

export const complaintId = (id: number): string => sortable(id, 13);
