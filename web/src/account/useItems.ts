import { useCachedQuery, type QueryResult } from "../chain/queries";
import type { HeldItem } from "./items";
import { remembered } from "./remembered";

/**
 * Reads an owner's items on layer 2. The owner defaults to the signed-in player. Without an owner, the sequencer's client
 * is not loaded.
 */
export function useItems(owner = remembered.value?.address.toLowerCase()): QueryResult<readonly HeldItem[]> {
  const read = async () => (owner === undefined ? [] : (await import("./items")).readItems(owner));
  return useCachedQuery(`items ${owner}`, read, { topics: [owner] });
}
