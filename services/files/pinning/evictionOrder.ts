/** Keeps stored blocks sorted by priority, so that changing one does not sort them all again. */
export class EvictionOrder {
  private readonly priorities = new Map<string, number>();
  /** The blocks of each priority, in the order in which they got it. */
  private readonly groups = new Map<number, Set<string>>();
  /** The keys of `groups`, in ascending order. */
  private readonly sorted: number[] = [];

  priorityOf(block: string): number | undefined {
    return this.priorities.get(block);
  }

  /** @param priority Undefined removes the block. */
  set(block: string, priority: number | undefined): void {
    const before = this.priorities.get(block);
    if (before === priority) return;
    if (before !== undefined) this.remove(block, before);
    if (priority === undefined) return;
    if (!this.groups.has(priority)) this.sorted.splice(this.placeOf(priority), 0, priority);
    this.groups.getOrInsertComputed(priority, () => new Set()).add(block);
    this.priorities.set(block, priority);
  }

  /** Yields the blocks that are less important than `priority`, least important first. */
  *worseThan(priority: number): Generator<string> {
    for (let at = this.sorted.length - 1; (this.sorted[at] ?? -Infinity) > priority; at--) {
      yield* this.groups.get(this.sorted[at] as number) ?? [];
    }
  }

  private remove(block: string, priority: number): void {
    const group = this.groups.get(priority);
    this.priorities.delete(block);
    group?.delete(block);
    if (group?.size !== 0) return;
    this.groups.delete(priority);
    this.sorted.splice(this.placeOf(priority), 1);
  }

  /** Returns the number of priorities below this one. */
  private placeOf(priority: number): number {
    let low = 0;
    for (let high = this.sorted.length; low < high;) {
      const middle = (low + high) >>> 1;
      if ((this.sorted[middle] as number) < priority) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
