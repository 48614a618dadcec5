import { spaceOf } from "../../../protocol/api/fileServerApi";
import { blocksOf } from "../../../protocol/files/blocks";
import type { DiskReserve } from "../../../runtime/files/diskReserve";
import { HttpError } from "../../../runtime/http/httpError";
import type { Clock } from "../../../runtime/ports";
import { Mutex } from "../../../sdk/mutex";
import { full } from "../store/bucket";
import type { FileStore } from "../store/fileStore";
import type { Bans } from "./bans";
import { PRIORITY, hasSize, keyOf, wrongBytes, type Want } from "./want";

/** Time for which a file stays in storage after nothing references it any more. */
export const GRACE_MS = 7 * 86_400_000;
const UNWANTED = "state/unwanted";
const NO_ROOM = "Stake more COS and list the file, or ask the operator to list your game.";
const LOW_DISK = "Its disk is almost full, so it takes no files until its operator frees up space.";

/**
 * All files that are referenced on chain. `wants` lists the files to store, and `banned` lists the CIDs that banned
 * parcels and creations reference.
 */
export interface Named {
  readonly wants: readonly Want[];
  readonly banned: readonly string[];
}

export interface Plan {
  /** Wanted files that are stored (`present`) and not stored (`missing`). Both lists are sorted by priority. */
  readonly present: readonly Want[];
  readonly missing: readonly Want[];
  /** Priority of each block, which is that of the most important file that contains the block. */
  readonly priorities: ReadonlyMap<string, number>;
  /** All stored blocks in eviction order, least important first. */
  readonly victims: readonly string[];
  /** Blocks to delete because they belong to a banned file and to no permitted file. */
  readonly condemned: readonly string[];
}

/**
 * Decides which blocks to store and which to evict, so that storage stays within `maxBytes`. The bucket's `own` folder
 * lists the server owner's files, which are never evicted.
 */
export class Space {
  private readonly own = new Set<string>();
  private planned: Promise<Plan> | undefined;
  /** Serializes writes, because concurrent writes would all count on the same free space. */
  private readonly mutex = new Mutex();

  constructor(
    private readonly store: FileStore,
    private readonly maxBytes: number,
    private readonly bans: Bans,
    private readonly named: () => Promise<Named>,
    private readonly clock: Pick<Clock, "now">,
    private readonly disk?: Pick<DiskReserve, "allows">,
  ) {}

  /** Discards the cached storage plan. Call this when the set of referenced files has changed. */
  replan(): void {
    this.planned = undefined;
  }

  plan(): Promise<Plan> {
    return this.mutex.runExclusive(() => this.current());
  }

  /** Throws FULL unless the file fits, if need be after evicting less important files, and spares the disk's reserve. */
  async requireRoom({ cid, priority }: Want, size: number): Promise<void> {
    await this.mutex.runExclusive(async () => {
      if (!(await this.fitsDisk(spaceOf(size))) && (await this.store.find(cid)).size === undefined) {
        throw full(LOW_DISK);
      }
      const excess = (await this.store.used()) + spaceOf(size) - this.maxBytes;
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
      this.replan();
      await this.store.delete(victims);
    };
    const write = async (): Promise<void> => {
      if (want.priority === PRIORITY.own) await this.markOwn(want.cid);
      // Anyone can upload a public file again, so avoid a needless replan, which scans all files.
      if (lacking() === 0 && ((await this.current()).priorities.get(want.cid) ?? Infinity) <= want.priority) return;
      await this.store.put(blocks.filter(({ cid }) => !this.store.sizes.has(cid))).finally(() => this.replan());
    };
    await this.mutex.runExclusive(async () => {
      const excess = (await this.store.used()) + lacking() - this.maxBytes;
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
      this.replan();
      const { present, priorities, condemned } = await this.current();
      await this.store.delete(condemned);
      const excess = (await this.store.used()) - this.maxBytes;
      const { victims } = await this.worse(PRIORITY.listedGame, excess);
      await this.store.delete(victims);
      const aged = isKnown ? await this.age([...this.store.sizes.keys()].filter((cid) => !priorities.has(cid))) : 0;
      if (condemned.length + victims.length + aged > 0) this.replan();
      for (const { cid, priority } of present) if (priority === PRIORITY.own) await this.markOwn(cid);
    });
  }

  /**
   * Records since when each block has been unreferenced, and deletes the blocks whose grace period has ended. Returns
   * the number of deleted blocks.
   */
  private async age(unwanted: readonly string[]): Promise<number> {
    const now = this.clock.now();
    const text = (await this.store.bucket.get(UNWANTED))?.toString() ?? "";
    const before = new Map(text.split("\n").map((line) => line.split(" ") as [string, string]));
    const since = (cid: string): number => Number(before.get(cid)) || now;
    const ended = unwanted.filter((cid) => now - since(cid) >= GRACE_MS);
    await this.store.delete(ended);
    const lines = unwanted.flatMap((cid) => (this.store.sizes.has(cid) ? [`${cid} ${since(cid)}`] : [])).join("\n");
    if (lines !== text) await this.store.bucket.put(UNWANTED, Buffer.from(lines));
    return ended.length;
  }

  private async fitsDisk(bytes: number): Promise<boolean> {
    return this.disk === undefined || this.disk.allows(bytes);
  }

  private async markOwn(cid: string): Promise<void> {
    if (!this.own.has(cid)) await this.store.bucket.put(`own/${cid}`, new Uint8Array());
    this.own.add(cid);
  }

  /**
   * Selects blocks to evict, least important first, until they add up to `bytes`. Only blocks that are less important
   * than `priority` are considered.
   */
  private async worse(priority: number, bytes: number, spared: { has(cid: string): boolean } = new Set()) {
    const plan = await this.current();
    const victims = [] as string[];
    let left = bytes;
    for (const cid of plan.victims) {
      if (left <= 0 || (plan.priorities.get(cid) ?? PRIORITY.unwanted) <= priority) break;
      const size = this.store.sizes.get(cid);
      if (size === undefined || spared.has(cid)) continue;
      victims.push(cid);
      left -= spaceOf(size);
    }
    return { victims, isEnough: left <= 0 };
  }

  private current(): Promise<Plan> {
    this.planned ??= this.makePlan().catch((error: unknown): never => {
      this.replan();
      throw error;
    });
    return this.planned;
  }

  private async makePlan(): Promise<Plan> {
    const { store, bans } = this;
    await store.used();
    for (const { name } of await store.bucket.list("own")) this.own.add(name);
    const { wants, banned } = await this.named();
    const present = [] as Want[];
    const missing = [] as Want[];
    const priorities = new Map<string, number>();
    const hold = (blocks: readonly string[], priority: number): void => {
      for (const cid of blocks) if (!priorities.has(cid)) priorities.set(cid, priority);
    };
    // Bans from the indexer are unverified, so only the operator's denylist deletes the owner's files.
    for (const cid of this.own) if (!bans.isDenied(cid)) hold((await store.find(cid)).blocks, PRIORITY.own);
    const seen = new Set<string>();
    for (const want of wants.toSorted((a, b) => a.priority - b.priority)) {
      const key = keyOf(want);
      if (bans.has(want.cid) || seen.has(key)) continue;
      seen.add(key);
      const { blocks, size } = await store.find(want.cid);
      if (size === undefined) missing.push(want);
      if (size === undefined || !hasSize(want, size)) continue;
      present.push(want);
      hold(blocks, want.priority);
    }
    const lawful = new Set(present.map(({ cid }) => cid));
    bans.withhold(banned.filter((cid) => this.own.has(cid) && !lawful.has(cid)));
    const condemned: string[] = [];
    for (const cid of [...banned, ...bans.files()]) {
      condemned.push(
        ...(await store.find(cid)).blocks.filter((block) => store.sizes.has(block) && !priorities.has(block)),
      );
    }
    const priorityOf = (cid: string): number => priorities.get(cid) ?? PRIORITY.unwanted;
    const victims = [...store.sizes.keys()].sort((a, b) => priorityOf(b) - priorityOf(a));
    return { present, missing, priorities, victims, condemned };
  }
}
