import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CID, isRoot, leavesOf, type Block } from "../../protocol/files/cid";

/** Space that the disk takes for the smallest block. */
const LEAST_BYTES = 4_096;

export const spaceOf = (size: number): number => Math.max(size, LEAST_BYTES);

/** Files as their blocks in one folder. A file exists once its last block does. */
export class FileStore {
  /** Size of each block, the oldest first. */
  private readonly sizes = new Map<string, number>();

  constructor(private readonly folder: string) {
    mkdirSync(folder, { recursive: true });
    const found = readdirSync(folder).map((name) => ({ name, ...statSync(join(folder, name)) }));
    for (const { name, size } of found.sort((a, b) => a.mtimeMs - b.mtimeMs)) {
      if (CID.test(name)) this.sizes.set(name, size);
      else rmSync(join(folder, name));
    }
  }

  /** Bytes on the disk. */
  get used(): number {
    return [...this.sizes.values()].reduce((sum, size) => sum + spaceOf(size), 0);
  }

  has(cid: string): boolean {
    return this.sizes.has(cid);
  }

  block(cid: string): Buffer {
    return readFileSync(join(this.folder, cid));
  }

  /** Returns the leaves of a file, in their order; undefined unless all are here. */
  leavesOf(cid: string): readonly { readonly cid: string; readonly size: number }[] | undefined {
    if (!this.has(cid)) return undefined;
    const leaves = isRoot(cid) ? leavesOf(this.block(cid)) : [cid];
    return leaves.every((leaf) => this.has(leaf))
      ? leaves.map((leaf) => ({ cid: leaf, size: this.sizes.get(leaf) ?? 0 }))
      : undefined;
  }

  /** Stores blocks in their order, each whole or not at all. */
  put(blocks: readonly Block[]): void {
    for (const { cid, bytes } of blocks) {
      const partial = join(this.folder, "partial");
      writeFileSync(partial, bytes, { flush: true });
      renameSync(partial, join(this.folder, cid));
      this.sizes.set(cid, bytes.length);
    }
  }

  /** Deletes the oldest blocks that belong to none of the `kept` files, until at most `most` bytes are used. */
  shrink(most: number, kept: readonly string[]): void {
    let { used } = this;
    const blocks = new Set(kept.flatMap((cid) => [cid, ...(this.leavesOf(cid) ?? []).map((leaf) => leaf.cid)]));
    for (const [cid, size] of this.sizes) {
      if (used <= most) return;
      if (blocks.has(cid)) continue;
      this.sizes.delete(cid);
      rmSync(join(this.folder, cid));
      used -= spaceOf(size);
    }
  }
}
