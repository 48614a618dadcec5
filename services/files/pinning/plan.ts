import type { NamedBy } from "../../../protocol/api/fileServerApi";
import { TimeSlices } from "../../../runtime/async/timeSlices";
import type { FileStore } from "../store/fileStore";
import type { Bans } from "./bans";
import { EvictionOrder } from "./evictionOrder";
import { PRIORITY, hasSize, keyOf, type Named, type Want } from "./want";

export interface PlanDeps {
  readonly store: FileStore;
  readonly bans: Bans;
  /** Returns what a parcel, a creation or an account references. For any game, it returns the files of all games. */
  readonly named: (namer: NamedBy) => Promise<Named>;
  /** Called when a file may have become both wanted and stored, or may have ceased to be. */
  readonly onPresence?: ((cid: string, isPresent: boolean) => void) | undefined;
}

/** A file that is wanted or belongs to the server's owner. */
interface PlannedFile {
  readonly blocks: readonly string[];
  /** Undefined unless all blocks are stored. */
  readonly size: number | undefined;
  /** The priority that it gives to its blocks. */
  readonly priority: number;
}

const keyOfNamer = (namer: NamedBy): string => ("game" in namer ? "games" : Object.entries(namer).join());
const byPriority = (one: Want, other: Want): number => one.priority - other.priority;

/**
 * Gives each stored block the priority of the most important file that contains it. Changes are only noted, and
 * {@link update} then works through them, so its cost does not depend on the files that have not changed.
 */
export class Plan {
  readonly order = new EvictionOrder();
  private readonly namers = new Map<string, Named & { readonly namer: NamedBy }>();
  private readonly bannedNamers = new Set<string>();
  /** Every reference to a file, by its CID. */
  private readonly wants = new Map<string, Set<Want>>();
  private readonly files = new Map<string, PlannedFile>();
  /** The planned files of several blocks, by each of their leaves. */
  private readonly roots = new Map<string, Set<string>>();
  private readonly missingFiles = new Set<string>();
  /** The files that the bucket marks as its owner's, and the stored ones that the owner references now. */
  private readonly marked = new Set<string>();
  private readonly ownFiles = new Set<string>();
  private readonly changed = { namers: new Map<string, NamedBy>(), files: new Set<string>() };
  private haveBansChanged = false;

  constructor(private readonly deps: PlanDeps) {}

  namerChanged(namer: NamedBy): void {
    this.changed.namers.set(keyOfNamer(namer), namer);
  }

  /** Notes that a block was stored or deleted. */
  blockChanged(cid: string): void {
    for (const file of [cid, ...(this.roots.get(cid) ?? [])]) this.changed.files.add(file);
    // A scene, a creation's metadata and a manifest reference further files.
    for (const { namedBy } of this.wants.get(cid) ?? []) if (!("account" in namedBy)) this.namerChanged(namedBy);
    for (const key of this.bannedNamers) {
      const named = this.namers.get(key);
      if (named?.banned.includes(cid)) this.namerChanged(named.namer);
    }
  }

  bansChanged(): void {
    this.haveBansChanged = true;
  }

  isMarked(cid: string): boolean {
    return this.marked.has(cid);
  }

  /** Notes that a file belongs to the server's owner, so that it is never evicted. */
  mark(cid: string): void {
    if (this.marked.has(cid)) return;
    this.marked.add(cid);
    this.changed.files.add(cid);
  }

  /** Applies the changes that were noted. Only one call may run at a time, and a failed one loses none. */
  async update(): Promise<void> {
    const { namers, files } = this.changed;
    const slices = new TimeSlices();
    if (this.haveBansChanged) {
      this.haveBansChanged = false;
      for (const [key, { namer }] of this.namers) namers.set(key, namer);
      for (const cid of this.marked) files.add(cid);
    }
    while (namers.size + files.size > 0) {
      for (const [key, namer] of namers) {
        namers.delete(key);
        await this.updateNamer(key, namer).catch((error: unknown): never => {
          namers.set(key, namer);
          throw error;
        });
        await slices.next();
      }
      for (const cid of files) {
        files.delete(cid);
        await this.updateFile(cid).catch((error: unknown): never => {
          files.add(cid);
          throw error;
        });
        await slices.next();
      }
    }
    const isLawful = (cid: string): boolean => this.files.get(cid)?.size !== undefined && this.wantsOf(cid).length > 0;
    this.deps.bans.withhold(this.banned().filter((cid) => this.marked.has(cid) && !isLawful(cid)));
  }

  /** Returns the references to a file, most important first. Those to a stored file must have its size. */
  wantsOf(cid: string): readonly Want[] {
    return this.fitting(cid, this.files.get(cid)?.size).sort(byPriority);
  }

  /** Returns the wanted files that are not stored, most important first. */
  missing(): readonly Want[] {
    const wants = [...this.missingFiles].flatMap((cid) => this.fitting(cid, undefined)).sort(byPriority);
    const first = new Map<string, Want>();
    for (const want of wants) first.getOrInsert(keyOf(want), want);
    return [...first.values()];
  }

  /** Returns the stored files that the server's owner references. */
  own(): readonly Want[] {
    return [...this.ownFiles].flatMap((cid) => this.wantsOf(cid).slice(0, 1));
  }

  /** Returns the stored blocks that belong to a banned file and to no permitted one. */
  async condemned(): Promise<readonly string[]> {
    const { store, bans } = this.deps;
    const blocks: string[] = [];
    for (const cid of [...this.banned(), ...bans.files()]) blocks.push(...(await store.find(cid)).blocks);
    return blocks.filter((block) => this.order.priorityOf(block) === PRIORITY.unwanted);
  }

  private banned(): readonly string[] {
    return [...this.bannedNamers].flatMap((key) => this.namers.get(key)?.banned ?? []);
  }

  private fitting(cid: string, size: number | undefined): Want[] {
    const wants = this.deps.bans.has(cid) ? [] : [...(this.wants.get(cid) ?? [])];
    return size === undefined ? wants : wants.filter((want) => hasSize(want, size));
  }

  private async updateNamer(key: string, namer: NamedBy): Promise<void> {
    const { wants, banned } = await this.deps.named(namer);
    for (const want of this.namers.get(key)?.wants ?? []) {
      removeFrom(this.wants, want.cid, want);
      this.changed.files.add(want.cid);
    }
    for (const want of wants) {
      this.wants.getOrInsertComputed(want.cid, () => new Set()).add(want);
      this.changed.files.add(want.cid);
    }
    if (wants.length + banned.length === 0) this.namers.delete(key);
    else this.namers.set(key, { namer, wants, banned });
    toggle(this.bannedNamers, key, banned.length > 0);
  }

  private async updateFile(cid: string): Promise<void> {
    const { store, bans, onPresence } = this.deps;
    // Bans from the indexer are unverified, so only the operator's denylist deletes the owner's files.
    const isKept = this.marked.has(cid) && !bans.isDenied(cid);
    const isPlanned = isKept || (this.wants.has(cid) && !bans.has(cid));
    const { blocks, size } = isPlanned ? await store.find(cid) : { blocks: [], size: undefined };
    const wants = this.fitting(cid, size);
    const present = size === undefined ? [] : wants;
    const wanted = present.reduce<number>((best, { priority }) => Math.min(best, priority), PRIORITY.unwanted);
    const before = this.files.get(cid)?.blocks ?? [];
    for (const leaf of before.slice(0, -1)) removeFrom(this.roots, leaf, cid);
    for (const leaf of blocks.slice(0, -1)) this.roots.getOrInsertComputed(leaf, () => new Set()).add(cid);
    if (isPlanned) this.files.set(cid, { blocks, size, priority: isKept ? PRIORITY.own : wanted });
    else this.files.delete(cid);
    for (const block of new Set([...blocks, ...before, cid])) this.rank(block);
    toggle(this.missingFiles, cid, size === undefined && wants.length > 0);
    toggle(this.ownFiles, cid, wanted === PRIORITY.own);
    onPresence?.(cid, present.length > 0);
  }

  private rank(block: string): void {
    const priorityOf = (file: string): number => this.files.get(file)?.priority ?? PRIORITY.unwanted;
    let priority = priorityOf(block);
    for (const root of this.roots.get(block) ?? []) priority = Math.min(priority, priorityOf(root));
    this.order.set(block, this.deps.store.sizes.has(block) ? priority : undefined);
  }
}

function toggle(set: Set<string>, member: string, isIn: boolean): void {
  if (isIn) set.add(member);
  else set.delete(member);
}

function removeFrom<Member>(sets: Map<string, Set<Member>>, key: string, member: Member): void {
  const set = sets.get(key);
  set?.delete(member);
  if (set?.size === 0) sets.delete(key);
}
