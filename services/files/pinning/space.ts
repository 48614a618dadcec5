import { spaceOf } from "../../../protocol/api/fileServerApi";
import { blocksOf } from "../../../protocol/files/blocks";
import { HttpError } from "../../../runtime/http/httpError";
import type { Clock } from "../../../runtime/ports";
import { Mutex } from "../../../sdk/mutex";
import { full } from "../store/bucket";
import type { FileStore } from "../store/fileStore";
import type { Bans } from "./bans";
import { PRIORITY, hasSize, keyOf, wrongBytes, type Want } from "./want";

/** Time for which a file stays after nothing names it. */
export const GRACE_MS = 7 * 86_400_000;
const UNWANTED = "state/unwanted";
const NO_ROOM = "Stake more COS and list the file, or ask the operator to list your game.";

/** All that the chain names. @property banned CIDs that banned parcels and works name. */
export interface Named {
  readonly wants: readonly Want[];
  readonly banned: readonly string[];
}

export interface Plan {
  /** Files that are here, and files that are not; by priority. */
  readonly present: readonly Want[];
  readonly missing: readonly Want[];
  /** Priority of each block: that of the best file which has it. */
  readonly priorities: ReadonlyMap<string, number>;
  /** All blocks, in the order in which they give way. */
  readonly victims: readonly string[];
  /** Blocks of banned files that no lawful file has. */
  readonly condemned: readonly string[];
}

/** Decides which blocks stay within `maxBytes`. The bucket's folder `own` names the owner's files, which stay for good. */
export class Space {
  private readonly own = new Set<string>();
  private planned: Promise<Plan> | undefined;
  /** Writes at once would all count on the same room. */
  private readonly mutex = new Mutex();

  constructor(
    private readonly store: FileStore,
    private readonly maxBytes: number,
    private readonly bans: Bans,
    private readonly named: () => Promise<Named>,
    private readonly clock: Pick<Clock, "now">,
  ) {}

  /** Forgets the plan, after a change of what is named. */
  replan(): void {
    this.planned = undefined;
  }

  plan(): Promise<Plan> {
    return this.mutex.runExclusive(() => this.current());
  }

  /** Throws FULL unless a file fits, if need be in the place of worse ones. */
  async requireRoom({ cid, priority }: Want, size: number): Promise<void> {
    await this.mutex.runExclusive(async () => {
      const excess = (await this.store.used()) + spaceOf(size) - this.maxBytes;
      if (excess <= 0 || (await this.store.find(cid)).size !== undefined) return;
      if (!(await this.worse(priority, excess)).isEnough) throw full(NO_ROOM);
    });
  }

  /** Stores a file, and evicts worse ones for it. Throws WRONG_BYTES and FULL. */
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
      // Anybody can upload a public file again, and a plan walks through all files.
      if (lacking() === 0 && ((await this.current()).priorities.get(want.cid) ?? Infinity) <= want.priority) return;
      await this.store.put(blocks.filter(({ cid }) => !this.store.sizes.has(cid))).finally(() => this.replan());
    };
    await this.mutex.runExclusive(async () => {
      const excess = (await this.store.used()) + lacking() - this.maxBytes;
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
   * Deletes what is banned, what exceeds `maxBytes`, and what has not been named for `GRACE_MS`.
   * @param isKnown False if the index has never answered: nothing ages then.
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

  /** Notes since when each block is unwanted, and deletes those whose grace has ended. Returns their number. */
  private async age(unwanted: readonly string[]): Promise<number> {
    const [now, text] = [this.clock.now(), (await this.store.bucket.get(UNWANTED))?.toString() ?? ""];
    const before = new Map(text.split("\n").map((line) => line.split(" ") as [string, string]));
    const since = (cid: string): number => Number(before.get(cid)) || now;
    const ended = unwanted.filter((cid) => now - since(cid) >= GRACE_MS);
    await this.store.delete(ended);
    const lines = unwanted.flatMap((cid) => (this.store.sizes.has(cid) ? [`${cid} ${since(cid)}`] : [])).join("\n");
    if (lines !== text) await this.store.bucket.put(UNWANTED, Buffer.from(lines));
    return ended.length;
  }

  private async markOwn(cid: string): Promise<void> {
    if (!this.own.has(cid)) await this.store.bucket.put(`own/${cid}`, new Uint8Array());
    this.own.add(cid);
  }

  /** Picks the worst blocks that take `bytes` together, among those with a worse priority than the given one. */
  private async worse(priority: number, bytes: number, spared: { has(cid: string): boolean } = new Set()) {
    const [plan, victims] = [await this.current(), [] as string[]];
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
    return (this.planned ??= this.makePlan().catch((error: unknown): never => {
      this.replan();
      throw error;
    }));
  }

  private async makePlan(): Promise<Plan> {
    const { store, bans } = this;
    await store.used();
    for (const { name } of await store.bucket.list("own")) this.own.add(name);
    const { wants, banned } = await this.named();
    const [present, missing, priorities] = [[] as Want[], [] as Want[], new Map<string, number>()];
    const hold = (blocks: readonly string[], priority: number): void => {
      for (const cid of blocks) if (!priorities.has(cid)) priorities.set(cid, priority);
    };
    // A block is the index's word, so only the operator's own list deletes these.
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
    for (const cid of [...banned, ...bans.files()])
      condemned.push(
        ...(await store.find(cid)).blocks.filter((block) => store.sizes.has(block) && !priorities.has(block)),
      );
    const priorityOf = (cid: string): number => priorities.get(cid) ?? PRIORITY.unwanted;
    const victims = [...store.sizes.keys()].sort((a, b) => priorityOf(b) - priorityOf(a));
    return { present, missing, priorities, victims, condemned };
  }
}
