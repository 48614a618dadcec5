import { statSync } from "node:fs";

/** One of several parts of a test run. `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** Parses a shard such as `2/4`. */
export function parseShard(text: string): Shard {
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (index < 1 || index > count) {
    throw new Error(`Invalid shard "${text}". Use the form i/n, where i is between 1 and n, for example 2/4.`);
  }
  return { index, count };
}

/**
 * Returns the files of one shard, in the order given. Every file belongs to exactly one shard. The shards have about the
 * same total file size, which stands in for the time that their tests take.
 */
export function filesOfShard(files: readonly string[], { index, count }: Shard): string[] {
  const shards = Array.from({ length: count }, () => ({ bytes: 0, files: new Set<string>() }));
  const largestFirst = files.map((file) => ({ file, bytes: statSync(file).size })).sort((a, b) => b.bytes - a.bytes);
  for (const { file, bytes } of largestFirst) {
    const smallest = shards.reduce((best, shard) => (shard.bytes < best.bytes ? shard : best));
    smallest.bytes += bytes;
    smallest.files.add(file);
  }
  return files.filter((file) => shards[index - 1]?.files.has(file));
}
