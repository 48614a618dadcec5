import { statSync } from "node:fs";

/** One of several parts of a test run. `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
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
