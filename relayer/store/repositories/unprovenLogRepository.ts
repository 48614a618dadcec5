import type { Kysely, Transaction } from "kysely";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { ChainLog, LogPage } from "../../../runtime/ports";
import { toJson, type Json } from "../../../runtime/json";
import { atomically } from "../atomically";
import { ensureLane, laneId } from "./laneRepository";
import type { Schema } from "../schema";

/**
 * Logs that a watcher has read but not proven yet, so that it can continue after an interruption. Only the watcher uses
 * them; everything that is signed or served comes from tables that it fills after proving the logs.
 */
export class UnprovenLogRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /**
   * Stores a page of the lane's logs, covering blocks `from` to `to`. Returns false, without changing anything, if the
   * page does not directly follow the stored logs because another process got there first.
   */
  async keep(lane: LaneEnds, from: bigint, { logs, to }: LogPage): Promise<boolean> {
    return atomically(this.db, async (tx) => {
      const id = await ensureLane(tx, lane);
      const newest = await newestOf(tx, id);
      const end = newest?.last_block ?? (await cursorOf(tx, id));
      if (end !== undefined && end !== from - 1n) return false;
      if (newest !== undefined && logs.length === 0) {
        await tx
          .updateTable("unproven_logs")
          .set({ last_block: to })
          .where("lane", "=", id)
          .where("first_block", "=", newest.first_block)
          .execute();
      } else {
        const row = { lane: id, first_block: from, last_block: to, logs: JSON.stringify(toJson(logs)) };
        await tx.insertInto("unproven_logs").values(row).execute();
      }
      return true;
    });
  }

  /** Last block with stored logs; undefined if there are none. */
  async end(lane: LaneEnds): Promise<bigint | undefined> {
    return (await newestOf(this.db, laneId(lane)))?.last_block;
  }

  /**
   * Returns the first stored page that covers blocks after `after`, leaving out its logs from block `after` or earlier.
   */
  async next(lane: LaneEnds, after: bigint): Promise<LogPage | undefined> {
    const row = await this.db
      .selectFrom("unproven_logs")
      .selectAll()
      .where("lane", "=", laneId(lane))
      .where("last_block", ">", after)
      .orderBy("first_block")
      .limit(1)
      .executeTakeFirst();
    if (row === undefined) return undefined;
    const logs = (JSON.parse(row.logs) as Json<ChainLog>[]).map((log) => ({
      ...log,
      blockNumber: BigInt(log.blockNumber),
    }));
    return { logs: logs.filter(({ blockNumber }) => blockNumber > after), to: row.last_block };
  }

  /** Deletes the pages up to block `to`. Call this once their contents have been recorded. */
  async settle(lane: LaneEnds, to: bigint): Promise<void> {
    await this.db.deleteFrom("unproven_logs").where("lane", "=", laneId(lane)).where("last_block", "<=", to).execute();
  }

  /** Deletes the given number of newest pages, whose logs may be incorrect. */
  async dropNewest(lane: LaneEnds, pages: number): Promise<void> {
    await atomically(this.db, async (tx) => {
      const id = laneId(lane);
      const stored = await tx
        .selectFrom("unproven_logs")
        .select("first_block")
        .where("lane", "=", id)
        .orderBy("first_block", "desc")
        .offset(pages)
        .limit(1)
        .executeTakeFirst();
      await tx
        .deleteFrom("unproven_logs")
        .where("lane", "=", id)
        .where("first_block", ">", stored?.first_block ?? -1n)
        .execute();
    });
  }
}

function newestOf(
  tx: Kysely<Schema>,
  id: string,
): Promise<Pick<Schema["unproven_logs"], "first_block" | "last_block"> | undefined> {
  return tx
    .selectFrom("unproven_logs")
    .select(["first_block", "last_block"])
    .where("lane", "=", id)
    .orderBy("first_block", "desc")
    .limit(1)
    .executeTakeFirst();
}

async function cursorOf(tx: Transaction<Schema>, id: string): Promise<bigint | undefined> {
  const row = await tx.selectFrom("lanes").select("cursor").where("id", "=", id).executeTakeFirst();
  return row?.cursor ?? undefined;
}
