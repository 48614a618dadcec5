import type { DiskReserve } from "../../../runtime/files/diskReserve";
import type { Log } from "../../../runtime/log/log";
import type { IndexerStore } from "../indexerStore";
import { deleteHistory } from "./history";

/** The space inside the database file that is kept ready for new rows while the file must not grow. */
const REUSABLE_BYTES = 64_000_000;
/** The number of layer 2 transactions that one write deletes. */
const DELETED_AT_ONCE = 2_000;
/** The part of the reserve below which the indexer stores nothing at all. */
const FLOOR = 0.5;

/** What the indexer has paused. */
export type Pause = "nothing" | "layer 2" | "everything";

/**
 * Keeps the indexer out of the disk's reserve. SQLite does not shrink its file, but reuses the space of deleted rows, so
 * new transactions replace the oldest ones. Layer 2 is paused when none are left. The chains are paused last, because
 * their events cost gas and withdrawals are listed from them.
 */
export class DiskGuard {
  /** Undefined until the disk has been measured. */
  paused: Pause | undefined;

  constructor(
    private readonly reserve: Pick<DiskReserve, "level">,
    private readonly store: IndexerStore,
    private readonly log: Pick<Log, "info" | "warn">,
    private readonly reusableBytes = REUSABLE_BYTES,
  ) {}

  /** Measures the disk, and deletes some transactions if necessary. Returns true if there may be more to delete. */
  async step(): Promise<boolean> {
    const level = await this.reserve.level();
    // Deleting rows in PostgreSQL frees nothing on this disk.
    const reusable = level < 1 ? await this.store.reusableBytes() : undefined;
    const hasRoom = level >= 1 || (reusable ?? 0) >= this.reusableBytes;
    if (level < FLOOR) this.pause("everything");
    else if (hasRoom) this.pause("nothing");
    const isDeleting = !hasRoom && reusable !== undefined && (await this.deleteOldest());
    if (!hasRoom && !isDeleting && level >= FLOOR) this.pause("layer 2");
    return isDeleting;
  }

  private async deleteOldest(): Promise<boolean> {
    const pages = await this.store.query("select id from indexer_pages limit 1");
    if (pages.length === 0) return false;
    await this.store.write((store) => deleteHistory(store, "~", DELETED_AT_ONCE));
    return true;
  }

  private pause(paused: Pause): void {
    const before = this.paused ?? "nothing";
    this.paused = paused;
    if (paused === before) return;
    if (paused === "nothing") this.log.info({}, "the disk has room again, so indexing continues");
    else this.log.warn({ paused }, "indexing is paused until the disk has more free space");
  }
}
