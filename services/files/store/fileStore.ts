import { createHash } from "node:crypto";
import { spaceOf } from "../../../protocol/api/fileServerApi";
import { digestOf, isRoot, leavesOf, type Block, type FileId } from "../../../protocol/files/cid";
import { inSlices } from "../../../runtime/async/timeSlices";
import { notFound, type HttpError } from "../../../runtime/http/httpError";
import type { Bucket, StoredObject } from "./bucket";

export const missing = (cid: string): HttpError => notFound("UNKNOWN", `This file server does not have ${cid}.`);

/** Stores files in a bucket as content-addressed blocks. A file exists once all of its blocks do. */
export class FileStore {
  private readonly known = new Map<string, number>();
  private readonly roots = new Map<string, readonly string[]>();
  private bytes = 0;
  /** The blocks that this process has written or deleted since the running listing began. */
  private touched: Set<string> | undefined;

  /** @param onChange Called when a block turns out to be stored, or to be gone. */
  constructor(
    readonly bucket: Bucket,
    private readonly onChange?: (cid: string) => void,
  ) {}

  /** Size of each block that this process knows of. */
  get sizes(): ReadonlyMap<string, number> {
    return this.known;
  }

  /** The number of bytes of storage that those blocks use. */
  get used(): number {
    return this.bytes;
  }

  /** Lists the bucket, and notes new blocks in the order in which they were written. */
  async relist(): Promise<void> {
    const touched = new Set<string>();
    this.touched = touched;
    try {
      const found = await this.bucket.list("blocks");
      const listed = new Set<string>();
      const unknown: StoredObject[] = [];
      await inSlices(found, (block) => {
        listed.add(block.name);
        if (this.known.get(block.name) !== block.size) unknown.push(block);
      });
      unknown.sort((one, other) => one.writtenAt - other.writtenAt);
      await inSlices(unknown, ({ name, size }) => touched.has(name) || this.note(name, size));
      await inSlices(this.known.keys(), (cid) => listed.has(cid) || touched.has(cid) || this.note(cid, undefined));
    } finally {
      this.touched = undefined;
    }
  }

  /** Returns a block's size, or undefined if the block is not stored. */
  async sizeOf(cid: string): Promise<number | undefined> {
    const size = this.known.has(cid) ? undefined : await this.bucket.sizeOf(`blocks/${cid}`);
    if (size !== undefined) this.note(cid, size);
    return this.known.get(cid);
  }

  /**
   * Reads a block and verifies it against its CID. A block that does not match is deleted. The server has to verify
   * blocks because others may write to the bucket, and a browser cannot verify a game's board (its user interface) when
   * loading it.
   */
  async block(cid: string): Promise<Buffer | undefined> {
    // Check `known` before reading, because an upload may store the block during the read.
    const wasKnown = this.known.has(cid);
    const bytes = await this.bucket.get(`blocks/${cid}`);
    if (wasKnown && bytes === undefined) this.note(cid, undefined);
    if (bytes === undefined || `0x${createHash("sha256").update(bytes).digest("hex")}` === digestOf(cid)) return bytes;
    await this.delete([cid]);
    return undefined;
  }

  /** Returns the leaf blocks of a file in order, or undefined if any of them is missing. */
  async leavesOf(cid: string): Promise<readonly FileId[] | undefined> {
    const root = isRoot(cid) ? await this.block(cid) : undefined;
    if (isRoot(cid) && root === undefined) return undefined;
    const names = root === undefined ? [cid] : leavesOf(root);
    const leaves = await Promise.all(names.map(async (leaf) => ({ cid: leaf, size: await this.sizeOf(leaf) })));
    return leaves.every((leaf): leaf is FileId => leaf.size !== undefined) ? leaves : undefined;
  }

  /**
   * Returns the CIDs of a file's blocks, with the root block last. The size is undefined unless all blocks are known to
   * be stored. Only root blocks are read from the bucket, and each only once.
   */
  async find(cid: string): Promise<{ readonly blocks: readonly string[]; readonly size: number | undefined }> {
    if (!isRoot(cid) || !this.known.has(cid)) return { blocks: [cid], size: this.known.get(cid) };
    const root = this.roots.has(cid) ? undefined : await this.block(cid);
    if (root !== undefined) this.roots.set(cid, leavesOf(root));
    const leaves = this.roots.get(cid) ?? [];
    const size = leaves.reduce((sum, leaf) => sum + (this.known.get(leaf) ?? NaN), 0);
    return { blocks: [...leaves, cid], size: size || undefined };
  }

  /** Yields the leaf blocks of a file. Throws UNKNOWN if one of them is no longer stored. */
  async *read(leaves: readonly FileId[]): AsyncGenerator<Buffer> {
    for (const { cid } of leaves) {
      const block = await this.block(cid);
      if (block === undefined) throw missing(cid);
      yield block;
    }
  }

  /** Stores blocks in their order. */
  async put(blocks: readonly Block[]): Promise<void> {
    for (const { cid, bytes } of blocks) {
      await this.bucket.put(`blocks/${cid}`, bytes);
      this.note(cid, bytes.length);
    }
  }

  async delete(blocks: Iterable<string>): Promise<void> {
    for (const cid of blocks) {
      await this.bucket.delete(`blocks/${cid}`);
      this.note(cid, undefined);
    }
  }

  private note(cid: string, size: number | undefined): void {
    const before = this.known.get(cid);
    this.bytes += (size === undefined ? 0 : spaceOf(size)) - (before === undefined ? 0 : spaceOf(before));
    this.touched?.add(cid);
    if (size !== before) this.onChange?.(cid);
    if (size !== undefined) return void this.known.set(cid, size);
    this.known.delete(cid);
    this.roots.delete(cid);
  }
}
