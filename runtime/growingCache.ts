import { LRUCache } from "lru-cache";

/**
 * Returns a least-recently-used cache of up to `capacity` entries that allocates memory as it fills. The `max` option of
 * `LRUCache` allocates the whole capacity at once, which is wasteful for a large cache that usually stays almost empty.
 */
export function growingCache<Key extends NonNullable<unknown>, Value extends NonNullable<unknown>>(
  capacity: number,
): LRUCache<Key, Value> {
  return new LRUCache({ maxSize: capacity, sizeCalculation: () => 1 });
}
