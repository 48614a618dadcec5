import { dataSlice } from "ethers";
import type { Kysely, Transaction } from "kysely";
import { messageSeed, type LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Schema } from "../schema";

/** Cache of lane IDs, because every query needs one. */
const ids = new WeakMap<LaneEnds, string>();

/**
 * Returns the ID that identifies a lane in all tables. It is the first 8 bytes of the lane's message seed, so it is the
 * same in every store.
 */
export function laneId(lane: LaneEnds): string {
  const known = ids.get(lane);
  if (known !== undefined) return known;
  const id = dataSlice(messageSeed(lane), 0, 8);
  ids.set(lane, id);
  return id;
}

/** Inserts the lane if missing; returns its id. */
export async function ensureLane(tx: Transaction<Schema>, lane: LaneEnds): Promise<string> {
  const id = laneId(lane);
  await tx
    .insertInto("lanes")
    .values({
      id,
      source_chain_id: lane.sourceChainId,
      source_gateway: lane.sourceGateway.toLowerCase(),
      target_chain_id: lane.targetChainId,
      target_gateway: lane.targetGateway.toLowerCase(),
      cursor: null,
      epoch: null,
      header_interval: null,
    })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  return id;
}

/** Stores how far each lane's source chain has been processed. */
export class LaneRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /** Last processed block of the lane's source; undefined if none. */
  async cursor(lane: LaneEnds): Promise<bigint | undefined> {
    return (await this.position(lane))?.block;
  }

  /**
   * Returns the position from which the lane watcher resumes: the last processed block, and the lane's epoch and header
   * interval at the end of that block.
   */
  async position(
    lane: LaneEnds,
  ): Promise<{ readonly block: bigint; readonly epoch: bigint; readonly headerInterval: bigint } | undefined> {
    const row = await this.db
      .selectFrom("lanes")
      .select(["cursor", "epoch", "header_interval"])
      .where("id", "=", laneId(lane))
      .executeTakeFirst();
    if (row === undefined || row.cursor === null) return undefined;
    return { block: row.cursor, epoch: row.epoch ?? 0n, headerInterval: row.header_interval ?? 0n };
  }
}
