/** One entry of so many is evicted at a time: a Map finds its first key only by passing all that were deleted before it. */
const EVICTED_OF = 1_024;

/** A map that evicts the least recently used entries. */
export class LruCache<Key, Value> {
  private readonly entries = new Map<Key, Value>();

  constructor(private readonly capacity: number) {}

  get(key: Key): Value | undefined {
    const value = this.entries.get(key);
    if (value !== undefined) this.set(key, value);
    return value;
  }

  set(key: Key, value: Value): void {
    this.entries.delete(key);
    this.entries.set(key, value);
    if (this.entries.size <= this.capacity) return;
    let left = Math.ceil(this.capacity / EVICTED_OF);
    for (const oldest of this.entries.keys()) {
      this.entries.delete(oldest);
      if (--left === 0) return;
    }
  }

  delete(key: Key): void {
    this.entries.delete(key);
  }
}
