import { createReadStream, existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { Batch } from "../../../../protocol/layer2/batch";
import type { RollupTarget } from "../../../../protocol/layer2/batches/certificate";
import { createFolder, nodeFileSystem } from "../../../../sdk/store/fileSystem";
import type { RollupConfig } from "../../../config/config";
import type { EmitRollup } from "../followerEvents";
import type { Follower } from "../follower";
import type { QueueReader } from "../queueReader";
import { MAX_ENTRIES, isOwnSnapshot, writeSnapshot } from "./snapshot";

/**
 * The number of snapshots retained on disk. The previous one is retained because a peer may still be downloading it.
 */
const RETAINED_SNAPSHOTS = 2;
const NAME = /^([0-9]{1,20})-0x[0-9a-f]{64}\.snapshot$/;

/** Manages a directory of state snapshots of final batches. The newest snapshot is served to peers. */
export class SnapshotFiles {
  private written: Batch | undefined;

  constructor(
    readonly directory: string,
    /** The minimum interval between snapshots, in seconds, measured by batch timestamps. */
    private readonly everySeconds: bigint,
    private readonly fs = nodeFileSystem,
  ) {}

  /** The batch of the newest snapshot that `keep` has written or found, or undefined if there is none yet. */
  get batch(): Batch | undefined {
    return this.written;
  }

  /** Returns the paths of the stored snapshots, newest first. */
  async paths(): Promise<readonly string[]> {
    // The directory is created with the first snapshot. A process that only serves snapshots may be unable to write.
    const names = (existsSync(this.directory) ? await readdir(this.directory) : []).filter((name) => NAME.test(name));
    return names.sort((a, b) => (numberOf(a) > numberOf(b) ? -1 : 1)).map((name) => join(this.directory, name));
  }

  /** Streams the newest snapshot; undefined if there is none. The file is open only while it is read. */
  async newest(): Promise<AsyncIterable<Uint8Array> | undefined> {
    const [path] = await this.paths();
    return path === undefined ? undefined : bytesOf(path);
  }

  /**
   * Writes a snapshot of the last final batch if the previous snapshot is old enough. The follower must not run a step
   * until this resolves.
   */
  async keep(
    rollup: RollupTarget,
    { node, queue, emit }: { readonly node: Follower; readonly queue: QueueReader; readonly emit: EmitRollup },
    signal: AbortSignal,
  ): Promise<void> {
    const { final, settled } = node.replica;
    const { at } = node;
    if (at === undefined || settled === undefined || final.batch.number === 0n) return;
    if (this.written !== undefined && final.batch.time < this.written.time + this.everySeconds) return;
    const from = final.batch.state.queue;
    const max = from + BigInt(MAX_ENTRIES);
    const entries = await queue.entries(from, at.head.queueLength < max ? at.head.queueLength : max, at.block, signal);
    const path = join(this.directory, `${final.batch.number}-${final.hash}.snapshot`);
    const known = await this.paths();
    if (!known.includes(path)) {
      await createFolder(this.fs, this.directory);
      await writeSnapshot(path, { ...rollup, ...final, queueBlock: at.block.number }, settled, entries, this.fs);
      emit({ kind: "snapshot_written", number: final.batch.number, leaves: settled.nextLeaf });
      for (const old of known.slice(RETAINED_SNAPSHOTS - 1)) {
        if (await isOwnSnapshot(old)) await this.fs.rm(old, { force: true });
      }
    }
    this.written = final.batch;
  }
}

/** Returns the `SnapshotFiles` for the configured snapshot directory, or undefined if snapshots are disabled. */
export function snapshotFilesOf({ snapshots, snapshotHours }: RollupConfig): SnapshotFiles | undefined {
  return snapshots === undefined ? undefined : new SnapshotFiles(snapshots, BigInt(snapshotHours) * 3_600n);
}

async function* bytesOf(path: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(path) as AsyncIterable<Uint8Array>;
}

function numberOf(name: string): bigint {
  return BigInt(name.slice(0, name.indexOf("-")));
}
