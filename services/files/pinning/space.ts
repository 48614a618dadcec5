import { spaceOf } from "../../../protocol/api/fileServerApi";
import { blocksOf } from "../../../protocol/files/blocks";
import type { DiskReserve } from "../../../runtime/files/diskReserve";
import { HttpError } from "../../../runtime/http/httpError";
import type { Clock } from "../../../runtime/ports";
import { Mutex } from "../../../sdk/mutex";
import { full } from "../store/bucket";
import type { FileStore } from "../store/fileStore";
import type { Plan } from "./plan";
import { PRIORITY, wrongBytes, type Want } from "./want";

/** Time for which a file stays in storage after nothing references it any more. */
export const GRACE_MS = 7 * 86_400_000;
const UNWANTED = "state/unwanted";
const NO_ROOM = "Stake more COS and list the file, or ask the operator to list your game.";
const LOW_DISK = "Its disk is almost full, so it takes no files until its operator frees up space.";

/**
 * Decides which blocks to store and which to evict, so that storage stays within `maxBytes`. The bucket's `own` folder
 * lists the server owner's files, which are never evicted.
 */
export class Space {
  /** Serializes writes, because concurrent writes would all count on the same free space. */
  private readonly mutex = new Mutex();

  constructor(
    private readonly store: FileStore,
    private readonly maxBytes: number,
    private readonly planned: Plan,
    private readonly clock: Pick<Clock, "now">,
    private readonly disk?: Pick<DiskReserve, "allows">,
  ) {}

  /** Returns the plan, with all changes applied. Read it before the next `await`. */
  plan(): Promise<Plan> {
    return this.mutex.runExclusive(() => this.current());
  }

  /** Learns which blocks the bucket has, and which belong to its owner. Other sites may write to it too. */
  async relist(): Promise<void> {
    await this.store.relist();
    await this.readMarks();
  }

  /** Throws FULL unless the file fits, if need be after evicting less important files, and spares the disk's reserve. */
  async requireRoom({ cid, priority }: Want, size: number): Promise<void> {
    await this.mutex.runExclusive(async () => {
      if (!(await this.fitsDisk(spaceOf(size))) && (await this.store.find(cid)).size === undefined) {
        throw full(LOW_DISK);
      }
      const excess = this.store.used + spaceOf(size) - this.maxBytes;
      if (excess <= 0 || (await this.store.find(cid)).size !== undefined) return;
      if (!(await this.worse(priority, excess)).isEnough) throw full(NO_ROOM);
    });
  }

  /**
   * Stores a file, evicting less important files if necessary.
   * @throws WRONG_BYTES if the content does not match the CID.
   * @throws FULL if not enough space can be freed.
   */
  async pin(want: Want, bytes: Uint8Array): Promise<void> {
    const blocks = blocksOf(bytes);
    if (blocks.at(-1)?.cid !== want.cid) throw wrongBytes("The uploaded content does not match the CID.");
    const sizes = new Map(blocks.map((block) => [block.cid, spaceOf(block.bytes.length)]));
    const lacking = (): number =>
      [...sizes].reduce((sum, [cid, size]) => sum + (this.store.sizes.has(cid) ? 0 : size), 0);
    const evict = async (excess: number, failure: HttpError): Promise<void> => {
      const { victims, isEnough } = await this.worse(want.priority, excess, sizes);
      if (!isEnough) throw failure;
      await this.store.delete(victims);
    };
    const write = async (): Promise<void> => {
      if (want.priority === PRIORITY.own) await this.markOwn(want.cid);
      await this.store.put(blocks.filter(({ cid }) => !this.store.sizes.has(cid)));
    };
    await this.mutex.runExclusive(async () => {
      const excess = this.store.used + lacking() - this.maxBytes;
      if (lacking() > 0 && !(await this.fitsDisk(lacking()))) throw full(LOW_DISK);
      if (lacking() > 0 && excess > 0) await evict(excess, full(NO_ROOM));
      await write().catch(async (error: unknown) => {
        // The disk may be full before `maxBytes` is reached.
        if (!(error instanceof HttpError && error.code === "FULL")) throw error;
        await evict(lacking() + spaceOf(0), error);
        await write();
      });
    });
  }

  /**
   * Deletes banned blocks, blocks in excess of `maxBytes`, and blocks that have been unreferenced for `GRACE_MS`.
   * @param isKnown False if the indexer has never responded. In that case, unreferenced blocks do not expire.
   */
  sweep(isKnown: boolean): Promise<void> {
    return this.mutex.runExclusive(async () => {
      await this.readMarks();
      await this.store.delete(await (await this.current()).condemned());
      const { victims } = await this.worse(PRIORITY.listedGame, this.store.used - this.maxBytes);
      await this.store.delete(victims);
      if (isKnown) await this.age([...(await this.current()).order.worseThan(PRIORITY.rest)]);
      for (const { cid } of (await this.current()).own()) await this.markOwn(cid);
    });
  }

  /** Records since when each block has been unreferenced, and deletes the blocks whose grace period has ended. */
  private async age(unwanted: readonly string[]): Promise<void> {
    const now = this.clock.now();
    const text = (await this.store.bucket.get(UNWANTED))?.toString() ?? "";
    const before = new Map(text.split("\n").map((line) => line.split(" ") as [string, string]));
    const since = (cid: string): number => Number(before.get(cid)) || now;
    const ended = unwanted.filter((cid) => now - since(cid) >= GRACE_MS);
    await this.store.delete(ended);
    const lines = unwanted.flatMap((cid) => (this.store.sizes.has(cid) ? [`${cid} ${since(cid)}`] : [])).join("\n");
    if (lines !== text) await this.store.bucket.put(UNWANTED, Buffer.from(lines));
  }

  private async fitsDisk(bytes: number): Promise<boolean> {
    return this.disk === undefined || this.disk.allows(bytes);
  }

  private async readMarks(): Promise<void> {
    for (const { name } of await this.store.bucket.list("own")) this.planned.mark(name);
  }

  private async markOwn(cid: string): Promise<void> {
    if (!this.planned.isMarked(cid)) await this.store.bucket.put(`own/${cid}`, new Uint8Array());
    this.planned.mark(cid);
  }

  /**
   * Selects blocks to evict, least important first, until they add up to `bytes`. Only blocks that are less important
   * than `priority` are considered.
   */
  private async worse(priority: number, bytes: number, spared: { has(cid: string): boolean } = new Set()) {
    // Another site that shares the bucket may have marked a file as its owner's since the last listing.
    if (bytes > 0) await this.readMarks();
    const plan = await this.current();
    const victims = [] as string[];
    let left = bytes;
    for (const cid of plan.order.worseThan(priority)) {
      if (left <= 0) break;
      const size = this.store.sizes.get(cid);
      if (size === undefined || spared.has(cid)) continue;
      victims.push(cid);
      left -= spaceOf(size);
    }
    return { victims, isEnough: left <= 0 };
  }

  private async current(): Promise<Plan> {
    await this.planned.update();
    return this.planned;
  }
}
