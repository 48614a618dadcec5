import type { LogFilter } from "../../ports";
import { valuesOf } from "./logQuery";

/** The size of an `eth_getLogs` request: its blocks, its addresses, and the most alternatives for one topic. */
export type RequestSize = Readonly<Record<Dimension, number>>;
export type Dimension = (typeof DIMENSIONS)[number];

/** The dimensions of a request, in the order in which they are reduced after a rejection. */
export const DIMENSIONS = ["blocks", "addresses", "topics"] as const;

/** The default limit of geth and Erigon for the addresses of a filter, and for the alternatives of one topic. */
const MAX_VALUES = 1_000;
/**
 * Number of consecutive successful pages after which a reduced limit is doubled again. Some endpoints return the same
 * error for overload as for a request that is too large, so a reduction cannot be permanent. If the size really was the
 * cause, only about one request in this many fails.
 */
const SUCCESSES_TO_WIDEN = 8;

/** The largest request that one RPC endpoint is believed to accept. */
export class LogLimits {
  current: RequestSize;
  /** The limit that was doubled last. It is the likeliest cause of the next rejection. */
  widened: Dimension | undefined;
  private readonly max: RequestSize;
  /** The largest size in each dimension that the endpoint has accepted. */
  private readonly proven: Record<Dimension, number> = { blocks: 0, addresses: 0, topics: 0 };
  private successes = 0;
  private turn = 0;

  constructor(maxBlocks: number) {
    this.max = { blocks: maxBlocks, addresses: MAX_VALUES, topics: MAX_VALUES };
    this.current = this.max;
  }

  accepted(size: RequestSize): void {
    for (const each of DIMENSIONS) this.proven[each] = Math.max(this.proven[each], size[each]);
  }

  hasAccepted(size: RequestSize): boolean {
    return DIMENSIONS.every((each) => size[each] <= this.proven[each]);
  }

  reduce(dimension: Dimension, limit: number): void {
    this.proven[dimension] = Math.min(this.proven[dimension], limit);
    this.current = { ...this.current, [dimension]: limit };
    this.successes = 0;
    this.widened = undefined;
  }

  /** Counts a page that was read without a rejection. The reduced limits take turns in being doubled. */
  succeeded(): void {
    if (++this.successes % SUCCESSES_TO_WIDEN !== 0) return;
    const reduced = DIMENSIONS.filter((each) => this.current[each] < this.max[each]);
    const next = reduced[this.turn++ % reduced.length];
    this.widened = next;
    if (next !== undefined) {
      this.current = { ...this.current, [next]: Math.min(2 * this.current[next], this.max[next]) };
    }
  }
}

export function sizeOf({ address, topics }: LogFilter, blocks: number): RequestSize {
  const alternatives = topics.map((topic) => (topic === null ? 1 : valuesOf(topic).length));
  return { blocks, addresses: valuesOf(address).length, topics: Math.max(1, ...alternatives) };
}

/** Splits a filter into filters within the limits, which together match each of its logs exactly once. */
export function splitFilter({ address, topics }: LogFilter, limits: RequestSize): LogFilter[] {
  let parts: LogFilter[] = chunksOf(address, limits.addresses).map((some) => ({ address: some, topics: [] }));
  for (const topic of topics) {
    const chunks = topic === null ? [null] : chunksOf(topic, limits.topics);
    parts = parts.flatMap((part) => chunks.map((some) => ({ ...part, topics: [...part.topics, some] })));
  }
  return parts;
}

function chunksOf(values: string | readonly string[], size: number): (string | readonly string[])[] {
  if (typeof values === "string" || values.length <= size) return [values];
  return Array.from({ length: Math.ceil(values.length / size) }, (_, at) => values.slice(at * size, (at + 1) * size));
}
