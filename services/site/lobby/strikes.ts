import { LRUCache } from "lru-cache";
import type { Clock } from "../../../runtime/ports";

const DAY_MS = 86_400_000;
const MOST_NAMES = 100_000;

/** Counts the seats that an owner or a network address has not taken, for a day from the first one. */
export class Strikes {
  private readonly counts = new LRUCache<string, { readonly count: number; readonly since: number }>({
    max: MOST_NAMES,
  });

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  of(name: string): number {
    const { count = 0, since = 0 } = this.counts.get(name) ?? {};
    return this.clock.monotonic() - since < DAY_MS ? count : 0;
  }

  add(name: string): void {
    const count = this.of(name);
    this.counts.set(name, {
      count: count + 1,
      since: (count > 0 ? this.counts.get(name)?.since : undefined) ?? this.clock.monotonic(),
    });
  }
}
