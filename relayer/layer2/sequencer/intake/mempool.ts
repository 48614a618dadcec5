/** An item that waits for execution. */
export interface Waiting {
  /** Key of the queue that the item waits in. */
  readonly line: string;
  /** True if a stake or sponsor pays for the item. Such items get at least half of the execution thread's time. */
  readonly favoured: boolean;
  /** True if the item came through the seat lane. Such items are executed first and dropped last. */
  readonly isSeated?: boolean;
  /** The part of the item's cost that is known before execution. One unit is the cost of one transfer. */
  readonly units: number;
  readonly bytesHeld: number;
}

export interface MempoolLimits {
  readonly transactions: number;
  readonly bytes: number;
}

/**
 * Cost units (transfers) that a queue is credited per round. Unused credit accumulates, so that more expensive
 * transactions can run too.
 */
const QUANTUM = 4;
/**
 * While other items wait, the seat lane may use this many cost units for each of theirs, after a head start of
 * `SEATED_HEAD_START` units. Seats at free tables cost nothing, so they must not be able to starve everyone else.
 */
const SEATED_WEIGHT = 3;
const SEATED_HEAD_START = 100;

interface Line<W> {
  readonly key: string;
  readonly items: W[];
  /** Cost units that the queue may spend now. This is negative after items that cost more than estimated. */
  credit: number;
  units: number;
}

/** The queues of one priority class, served by deficit round robin. */
class RoundRobin<W extends Waiting> {
  readonly lines = new Map<string, Line<W>>();

  add(item: W): void {
    const line = this.lines.get(item.line) ?? { key: item.line, items: [], credit: 0, units: 0 };
    line.items.push(item);
    line.units += item.units;
    this.lines.set(item.line, line);
  }

  /** Removes and returns the next item. A queue without enough credit moves to the back of the rotation. */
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
 * A bounded buffer for transactions between admission and execution.
 *
 * Transactions wait in separate queues that are served in turn, so a flood from one sender does not block the others.
 * Queues paid for by a stake or sponsor get at least half of the execution time. When the mempool is full, the last
 * item of the longest queue is dropped. Queues of the seat lane are served first, for up to three quarters of the time.
 */
export class Mempool<W extends Waiting> {
  private readonly seated = new RoundRobin<W>();
  private readonly favoured = new RoundRobin<W>();
  private readonly others = new RoundRobin<W>();
  /**
   * How many more cost units the favoured class has used than the other class, counted while both have waiting items.
   */
  private lead = 0;
  /** The seat lane's cost units beyond its share, counted while it and another class have waiting items. */
  private seatedLead = 0;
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

  /** Total cost of all items taken for execution so far, in units of one transfer. */
  get spent(): number {
    return this.used;
  }

  /** Adds `item`; returns the dropped items, possibly `item` itself. */
  add(item: W): readonly W[] {
    this.classOf(item).add(item);
    this.count += 1;
    this.size += item.bytesHeld;
    const dropped: W[] = [];
    while (this.count > this.limits.transactions || this.size > this.limits.bytes) dropped.push(this.drop());
    return dropped;
  }

  /** Takes the next item in turn order; undefined if nothing waits. */
  next(): W | undefined {
    const { seated, favoured, others } = this;
    if (seated.lines.size === 0 || favoured.lines.size + others.lines.size === 0) this.seatedLead = 0;
    if (favoured.lines.size === 0 || others.lines.size === 0) this.lead = 0;
    const isFavoured = others.lines.size === 0 || this.lead <= 0;
    const first = this.seatedLead <= SEATED_HEAD_START ? seated.next() : undefined;
    const item = first ?? (isFavoured ? favoured.next() : undefined) ?? others.next();
    if (item === undefined) return undefined;
    this.count -= 1;
    this.size -= item.bytesHeld;
    this.note(item, item.units);
    return item;
  }

  /** Charges the queue of a dequeued item for any cost beyond the item's estimated `units`. */
  charge(item: W, units: number): void {
    this.classOf(item).charge(item.line, units);
    this.note(item, units);
  }

  private classOf({ isSeated, favoured }: W): RoundRobin<W> {
    return isSeated === true ? this.seated : favoured ? this.favoured : this.others;
  }

  private note({ isSeated, favoured }: W, units: number): void {
    if (isSeated !== true) this.lead += favoured ? units : -units;
    this.seatedLead += isSeated === true ? units : -SEATED_WEIGHT * units;
    this.used += units;
  }

  /** Drops the last item of the longest queue, choosing unpaid queues first. */
  private drop(): W {
    const turns = [this.others, this.favoured].find(({ lines }) => lines.size > 0) ?? this.seated;
    const line = turns.longest();
    if (line === undefined) throw new TypeError("nothing waits");
    const item = turns.dropLast(line);
    this.count -= 1;
    this.size -= item.bytesHeld;
    return item;
  }
}
