import type { FileId } from "../../../protocol/files/cid";
import { missing, type FileStore } from "./fileStore";

const CHUNK_BYTES = 65_536;

/** Returns the leaf blocks that a byte range touches, each with its offset in the file. */
export function leavesIn(
  leaves: readonly FileId[],
  from: number,
  to: number,
): readonly (FileId & { readonly at: number })[] {
  let end = 0;
  return leaves.flatMap((leaf) => {
    const at = end;
    end += leaf.size;
    return at < to && end > from ? [{ ...leaf, at }] : [];
  });
}

/** Reads blocks for downloads. All downloads that are sending a block at the same time share one copy of it. */
export class SharedBlocks {
  private readonly held = new Map<string, { readonly bytes: Promise<Buffer | undefined>; holders: number }>();

  constructor(private readonly store: Pick<FileStore, "block">) {}

  /** Reads a block, and keeps it in memory until `release` is called. Call it exactly once. */
  hold(cid: string): { readonly bytes: Promise<Buffer | undefined>; readonly release: () => void } {
    const entry = this.held.get(cid) ?? { bytes: this.store.block(cid), holders: 0 };
    entry.holders++;
    this.held.set(cid, entry);
    return { bytes: entry.bytes, release: () => void (--entry.holders === 0 && this.held.delete(cid)) };
  }

  /**
   * Streams a file from offset `from` (inclusive) to `to` (exclusive), holding one block at a time.
   * @throws UNKNOWN if a leaf block is no longer stored.
   */
  async *read(leaves: readonly FileId[], from: number, to: number): AsyncGenerator<Buffer> {
    for (const { cid, size, at } of leavesIn(leaves, from, to)) {
      yield* this.chunks(cid, Math.max(0, from - at), Math.min(size, to - at));
    }
  }

  private async *chunks(cid: string, from: number, to: number): AsyncGenerator<Buffer> {
    const { bytes, release } = this.hold(cid);
    try {
      const block = await bytes;
      if (block === undefined) throw missing(cid);
      // Each chunk is a copy, because a view that waits in a socket's queue would keep the whole block in memory.
      for (let at = from; at < to; at += CHUNK_BYTES) {
        yield Buffer.from(block.subarray(at, Math.min(to, at + CHUNK_BYTES)));
      }
    } finally {
      release();
    }
  }
}
