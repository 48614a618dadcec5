/** Filter for logs. Each position of `topics` takes one value, several alternatives, or any (null). */
export interface LogFilter {
  readonly address: string | readonly string[];
  readonly topics: readonly (string | readonly string[] | null)[];
}

/** The blocks `from` to `to`, inclusive. */
export interface BlockRange {
  readonly from: bigint;
  readonly to: bigint;
}

/** The dimensions of a request, in the order in which they are reduced after a rejection. */
export const DIMENSIONS = ["blocks", "addresses", "topics"] as const;
export type Dimension = (typeof DIMENSIONS)[number];
/** The size of an `eth_getLogs` request: its blocks, its addresses, and the most alternatives for one topic. */
export type RequestSize = Readonly<Record<Dimension, number>>;

/** Accepted values of a topic position, in lowercase. */
export function valuesOf(wanted: string | readonly string[]): readonly string[] {
  return (typeof wanted === "string" ? [wanted] : wanted).map((value) => value.toLowerCase());
}

export function sizeOf({ address, topics }: LogFilter, { from, to }: BlockRange): RequestSize {
  const alternatives = topics.map((topic) => (topic === null ? 1 : valuesOf(topic).length));
  return { blocks: Number(to - from) + 1, addresses: valuesOf(address).length, topics: Math.max(1, ...alternatives) };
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
