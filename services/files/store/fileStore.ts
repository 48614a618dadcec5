import { isRoot, leavesOf, type Block, type FileId } from "../../../protocol/files/cid";
import type { Clock } from "../../../runtime/ports";
import type { Bucket } from "./bucket";

/** Space that the disk takes for the smallest block. */
const LEAST_BYTES = 4_096;
/** Time for which a list of the bucket is believed: other sites may write to it. */
const LIST_MS = 60_000;

export const spaceOf = (size: number): number => Math.max(size, LEAST_BYTES);

/** Files as their blocks in a bucket. A file exists once its last block does. */
export class FileStore {
  /** Size of each known block, the oldest first. */
  private sizes = new Map<string, number>();
  private listedAt = -Infinity;

  constructor(
    readonly bucket: Bucket,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /** Returns the bytes that all blocks take. */
  async used(): Promise<number> {
    if (this.clock.monotonic() - this.listedAt >= LIST_MS) {
      const found = (await this.bucket.list("blocks")).toSorted((a, b) => a.writtenAt - b.writtenAt);
      this.sizes = new Map(found.map(({ name, size }) => [name, size]));
      this.listedAt = this.clock.monotonic();
    }
    return [...this.sizes.values()].reduce((sum, size) => sum + spaceOf(size), 0);
  }

  /** Returns a block's size; undefined if it is not here. */
  async sizeOf(cid: string): Promise<number | undefined> {
    const size = this.sizes.get(cid) ?? (await this.bucket.sizeOf(`blocks/${cid}`));
    if (size !== undefined) this.sizes.set(cid, size);
    return size;
  }

  async block(cid: string): Promise<Buffer | undefined> {
    const bytes = await this.bucket.get(`blocks/${cid}`);
    if (bytes === undefined) this.sizes.delete(cid);
    return bytes;
  }

  /** Returns the leaves of a file, in their order; undefined unless all are here. */
  async leavesOf(cid: string): Promise<readonly FileId[] | undefined> {
    const root = isRoot(cid) ? await this.block(cid) : undefined;
    const names = root === undefined ? [cid] : leavesOf(root);
    const leaves = await Promise.all(names.map(async (leaf) => ({ cid: leaf, size: await this.sizeOf(leaf) })));
    return leaves.every((leaf): leaf is FileId => leaf.size !== undefined) ? leaves : undefined;
  }

  /** Stores blocks in their order. */
  async put(blocks: readonly Block[]): Promise<void> {
    for (const { cid, bytes } of blocks) {
      await this.bucket.put(`blocks/${cid}`, bytes);
      this.sizes.set(cid, bytes.length);
    }
  }

  /** Deletes the oldest blocks that belong to none of the `kept` files, until at most `most` bytes are used. */
  async shrink(most: number, kept: readonly string[]): Promise<void> {
    let used = await this.used();
    const blocks = new Set(kept);
    for (const cid of new Set(kept.filter(isRoot)))
      for (const leaf of leavesOf((await this.block(cid)) ?? new Uint8Array())) blocks.add(leaf);
    for (const [cid, size] of this.sizes) {
      if (used <= most) return;
      if (blocks.has(cid)) continue;
      await this.bucket.delete(`blocks/${cid}`);
      this.sizes.delete(cid);
      used -= spaceOf(size);
    }
  }
}
