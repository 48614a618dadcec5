/** An item that waits for execution. */
export interface Waiting {
  /** Key of the line that the item waits in. */
  readonly line: string;
  /** True if paid for by stake or a sponsor; these get at least half of the executing thread's time. */
  readonly favoured: boolean;
  /** Cost in transfers, as far as it is known before the execution. */
  readonly units: number;
  readonly bytesHeld: number;
}

export interface MempoolLimits {
  readonly transactions: number;
  readonly bytes: number;
}

/** Transfers that a line may execute per turn; unused ones are saved up for more expensive transactions. */
const QUANTUM = 4;

interface Line<W> {
  readonly key: string;
  readonly items: W[];
  /** Transfers that it may execute now; below zero after items that cost more than was known. */
  credit: number;
  units: number;
}

/** Lines of one class, served by deficit round robin. */
class RoundRobin<W extends Waiting> {
  readonly lines = new Map<string, Line<W>>();

  add(item: W): void {
    const line = this.lines.get(item.line) ?? { key: item.line, items: [], credit: 0, units: 0 };
    line.items.push(item);
    line.units += item.units;
    this.lines.set(item.line, line);
  }

  /** Takes the next item; a line without credit moves to the end. */
  next(): W | undefined {
    for (;;) {
      const first = this.lines.entries().next();
      if (first.done === true) return undefined;
      const [key, line] = first.value;
      const item = line.items[0] as W;
      if (line.credit < item.units) {
        line.credit += QUANTUM;
        this.lines.delete(key);
        this.lines.set(key, line);
        continue;
      }
      line.credit -= item.units;
      line.items.shift();
      line.units -= item.units;
      if (line.items.length === 0) this.lines.delete(key);
      return item;
    }
  }

  charge(key: string, units: number): void {
    const line = this.lines.get(key);
    if (line !== undefined) line.credit -= units;
  }

  longest(): Line<W> | undefined {
    let longest: Line<W> | undefined;
    for (const line of this.lines.values()) if (longest === undefined || line.units > longest.units) longest = line;
    return longest;
  }

  dropLast(line: Line<W>): W {
    const item = line.items.pop() as W;
    line.units -= item.units;
    if (line.items.length === 0) this.lines.delete(line.key);
    return item;
  }
}

/**
 * Bounded memory for transactions between intake and execution. The lines take turns, so nobody waits for another's
 * flood, and those that are paid for get at least half of the time. If it is full, the last item of the longest line is
 * dropped.
 */
export class Mempool<W extends Waiting> {
  private readonly favoured = new RoundRobin<W>();
  private readonly others = new RoundRobin<W>();
  /** Transfers that the favoured class has had more than the other one since both wait. */
  private lead = 0;
  private count = 0;
  private size = 0;
  private used = 0;

  constructor(private readonly limits: MempoolLimits) {}

  get length(): number {
    return this.count;
  }

  get bytes(): number {
    return this.size;
  }

  /** Cost in transfers of everything that was taken so far. */
  get spent(): number {
    return this.used;
  }

  /** Adds `item`; returns the dropped items, possibly `item` itself. */
  add(item: W): readonly W[] {
    (item.favoured ? this.favoured : this.others).add(item);
    this.count += 1;
    this.size += item.bytesHeld;
    const dropped: W[] = [];
    while (this.count > this.limits.transactions || this.size > this.limits.bytes) dropped.push(this.drop());
    return dropped;
  }

  /** Takes the next item in turn order; undefined if nothing waits. */
  next(): W | undefined {
    const { favoured, others } = this;
    if (favoured.lines.size === 0 || others.lines.size === 0) this.lead = 0;
    const item = others.lines.size === 0 || this.lead <= 0 ? (favoured.next() ?? others.next()) : others.next();
    if (item === undefined) return undefined;
    this.count -= 1;
    this.size -= item.bytesHeld;
    this.note(item, item.units);
    return item;
  }

  /** Charges a taken item's line for what it has cost beyond its `units`. */
  charge(item: W, units: number): void {
    (item.favoured ? this.favoured : this.others).charge(item.line, units);
    this.note(item, units);
  }

  private note({ favoured }: W, units: number): void {
    this.lead += favoured ? units : -units;
    this.used += units;
  }

  /** Drops one item, from unpaid lines first. */
  private drop(): W {
    const turns = this.others.lines.size > 0 ? this.others : this.favoured;
    const line = turns.longest();
    if (line === undefined) throw new TypeError("nothing waits");
    const item = turns.dropLast(line);
    this.count -= 1;
    this.size -= item.bytesHeld;
    return item;
  }
}
