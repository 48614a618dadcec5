import { createHash } from "node:crypto";
import { spaceOf } from "../../../protocol/api/fileServerApi";
import { digestOf, isRoot, leavesOf, type Block, type FileId } from "../../../protocol/files/cid";
import { notFound, type HttpError } from "../../../runtime/http/httpError";
import type { Clock } from "../../../runtime/ports";
import type { Bucket } from "./bucket";

/** Time for which a list of the bucket is believed: other sites may write to it. */
const LIST_MS = 60_000;

export const missing = (cid: string): HttpError => notFound("UNKNOWN", `This file server does not have ${cid}.`);

/** Files as their blocks in a bucket. A file exists once all its blocks do. */
export class FileStore {
  private known = new Map<string, number>();
  private readonly roots = new Map<string, readonly string[]>();
  private bytes = 0;
  private listedAt = -Infinity;

  constructor(
    readonly bucket: Bucket,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /** Size of each block that this process knows of, the oldest first. */
  get sizes(): ReadonlyMap<string, number> {
    return this.known;
  }

  /** Returns the bytes that all blocks take. */
  async used(): Promise<number> {
    if (this.clock.monotonic() - this.listedAt >= LIST_MS) {
      const found = (await this.bucket.list("blocks")).toSorted((a, b) => a.writtenAt - b.writtenAt);
      [this.known, this.bytes, this.listedAt] = [new Map(), 0, this.clock.monotonic()];
      for (const { name, size } of found) this.note(name, size);
    }
    return this.bytes;
  }

  /** Returns a block's size; undefined if it is not here. */
  async sizeOf(cid: string): Promise<number | undefined> {
    const size = this.known.has(cid) ? undefined : await this.bucket.sizeOf(`blocks/${cid}`);
    if (size !== undefined) this.note(cid, size);
    return this.known.get(cid);
  }

  /** Reads a block. One that is not its CID's is deleted: a browser cannot check a board, and others may write to the bucket. */
  async block(cid: string): Promise<Buffer | undefined> {
    // An upload may store the block meanwhile.
    const [wasKnown, bytes] = [this.known.has(cid), await this.bucket.get(`blocks/${cid}`)];
    if (wasKnown && bytes === undefined) this.note(cid, undefined);
    if (bytes === undefined || `0x${createHash("sha256").update(bytes).digest("hex")}` === digestOf(cid)) return bytes;
    await this.delete([cid]);
    return undefined;
  }

  /** Returns the leaves of a file, in their order; undefined unless all are here. */
  async leavesOf(cid: string): Promise<readonly FileId[] | undefined> {
    const root = isRoot(cid) ? await this.block(cid) : undefined;
    if (isRoot(cid) && root === undefined) return undefined;
    const names = root === undefined ? [cid] : leavesOf(root);
    const leaves = await Promise.all(names.map(async (leaf) => ({ cid: leaf, size: await this.sizeOf(leaf) })));
    return leaves.every((leaf): leaf is FileId => leaf.size !== undefined) ? leaves : undefined;
  }

  /** Returns a file's blocks, its root last, and its size if all are known. It reads each root once, and nothing else. */
  async find(cid: string): Promise<{ readonly blocks: readonly string[]; readonly size: number | undefined }> {
    if (!isRoot(cid) || !this.known.has(cid)) return { blocks: [cid], size: this.known.get(cid) };
    const root = this.roots.has(cid) ? undefined : await this.block(cid);
    if (root !== undefined) this.roots.set(cid, leavesOf(root));
    const leaves = this.roots.get(cid) ?? [];
    const size = leaves.reduce((sum, leaf) => sum + (this.known.get(leaf) ?? NaN), 0);
    return { blocks: [...leaves, cid], size: size || undefined };
  }

  /** Reads a file by its leaves, from a byte up to another. Throws UNKNOWN if a leaf has gone. */
  async *read(leaves: readonly FileId[], from = 0, to = Infinity): AsyncGenerator<Buffer> {
    let at = 0;
    for (const { cid, size } of leaves) {
      if (at < to && at + size > from) {
        const block = await this.block(cid);
        if (block === undefined) throw missing(cid);
        yield block.subarray(Math.max(0, from - at), Math.min(size, to - at));
      }
      at += size;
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
    if (size !== undefined) return void this.known.set(cid, size);
    this.known.delete(cid);
    this.roots.delete(cid);
  }
}
