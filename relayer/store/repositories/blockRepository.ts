import { type Kysely, type Selectable, sql } from "kysely";
import type { LaneEnds, ResultRecord } from "../../../protocol/crosschain/hashChain";
import { headerDigest, type Header } from "../../../protocol/crosschain/header";
import { atomically } from "../atomically";
import { ensureLane, laneId } from "./laneRepository";
import type { Schema } from "../schema";

/** A message accepted by the source gateway's outbox. */
export interface StoredMessage {
  readonly seq: bigint;
  /** Packed message. */
  readonly packed: string;
  readonly leaf: string;
  /** The outbox's hash chain head after this message. */
  readonly acc: string;
  readonly block: bigint;
  readonly transactionHash: string;
}

/**
 * An acknowledgment recorded by the source gateway's inbox. It covers messages sent in the opposite direction and is
 * relayed with this lane's headers.
 */
export interface StoredResult extends ResultRecord {
  /** The acknowledgment's position in the inbox, starting at 1. */
  readonly index: bigint;
  /** The head of the inbox's hash chain of acknowledgments after this one. */
  readonly acc: string;
  readonly block: bigint;
  readonly transactionHash: string;
}

export interface StoredHeader {
  readonly header: Header;
  readonly digest: string;
}

/**
 * The data that one step of the lane watcher found in the blocks after the previous cursor, up to and including block
 * `cursor`.
 */
export interface BlockRecord {
  readonly cursor: bigint;
  /** The lane's epoch and header interval at the end of block `cursor`. Each is absent if unchanged. */
  readonly epoch?: bigint;
  readonly headerInterval?: bigint;
  readonly messages: readonly StoredMessage[];
  readonly results: readonly StoredResult[];
  /** The new lane header, or undefined if the lane did not change. */
  readonly header: Header | undefined;
}

/** Rows per INSERT, within the parameter limits of SQLite and PostgreSQL. */
const ROWS_PER_INSERT = 500;

function chunks<T>(rows: readonly T[]): readonly (readonly T[])[] {
  return Array.from({ length: Math.ceil(rows.length / ROWS_PER_INSERT) }, (_, index) =>
    rows.slice(index * ROWS_PER_INSERT, (index + 1) * ROWS_PER_INSERT),
  );
}

export function readHeader(lane: LaneEnds, row: Selectable<Schema["headers"]>): StoredHeader {
  return {
    digest: row.digest,
    header: {
      source: lane.sourceChainId,
      sourceBlock: row.source_block,
      epoch: row.epoch,
      toSeq: row.to_seq,
      acc: row.acc,
      ackSeq: row.ack_seq,
      resAcc: row.res_acc,
    },
  };
}

export function headerRow(lane: LaneEnds, id: string, header: Header, verified: boolean): Schema["headers"] {
  return {
    lane: id,
    digest: headerDigest(header, { chainId: lane.targetChainId, gateway: lane.targetGateway }),
    source_block: header.sourceBlock,
    epoch: header.epoch,
    to_seq: header.toSeq,
    acc: header.acc,
    ack_seq: header.ackSeq,
    res_acc: header.resAcc,
    verified: verified ? 1n : 0n,
  };
}

/** Selects the headers of a lane that this operator has reproduced. */
export const verifiedHeaders = (db: Kysely<Schema>, lane: LaneEnds) =>
  db.selectFrom("headers").selectAll().where("lane", "=", laneId(lane)).where("verified", "=", sql.lit(1n));

function readMessage(row: Selectable<Schema["messages"]>): StoredMessage {
  return {
    seq: row.seq,
    packed: row.packed,
    leaf: row.leaf,
    acc: row.acc,
    block: row.block,
    transactionHash: row.transaction_hash,
  };
}

function readResult(row: Selectable<Schema["results"]>): StoredResult {
  return {
    index: row.idx,
    first: row.first,
    last: row.last,
    failures: BigInt(row.failures),
    payout: row.payout,
    acc: row.acc,
    block: row.block,
    transactionHash: row.transaction_hash,
  };
}

/** Stores the verified messages, acknowledgments and headers of each lane. */
export class BlockRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /**
   * Stores the result of a watcher step and advances the lane's cursor in one database transaction. The schema allows
   * one verified lane header per block.
   *
   * This also deletes unproven logs up to the cursor, regardless of which process stored them, because the next stored
   * page of logs must follow on from them.
   * @returns False, without changing anything, if another process has already recorded this block or a later one.
   */
  async record(lane: LaneEnds, record: BlockRecord): Promise<boolean> {
    return atomically(this.db, async (tx) => {
      const id = await ensureLane(tx, lane);
      const moved = await tx
        .updateTable("lanes")
        .set({
          cursor: record.cursor,
          ...(record.epoch !== undefined && { epoch: record.epoch }),
          ...(record.headerInterval !== undefined && { header_interval: record.headerInterval }),
        })
        .where("id", "=", id)
        .where((where) => where.or([where("cursor", "is", null), where("cursor", "<", record.cursor)]))
        .executeTakeFirst();
      if (moved.numUpdatedRows === 0n) return false;
      await tx.deleteFrom("unproven_logs").where("lane", "=", id).where("last_block", "<=", record.cursor).execute();
      for (const messages of chunks(record.messages)) {
        await tx
          .insertInto("messages")
          .values(
            messages.map((message) => ({
              lane: id,
              seq: message.seq,
              packed: message.packed,
              leaf: message.leaf,
              acc: message.acc,
              block: message.block,
              transaction_hash: message.transactionHash,
            })),
          )
          .execute();
      }
      for (const results of chunks(record.results)) {
        await tx
          .insertInto("results")
          .values(
            results.map((result) => ({
              lane: id,
              idx: result.index,
              first: result.first,
              last: result.last,
              failures: result.failures.toString(),
              payout: result.payout.toLowerCase(),
              acc: result.acc,
              block: result.block,
              transaction_hash: result.transactionHash,
            })),
          )
          .execute();
      }
      if (record.header !== undefined) {
        await tx
          .insertInto("headers")
          .values(headerRow(lane, id, record.header, true))
          .onConflict((conflict) => conflict.columns(["lane", "digest"]).doUpdateSet({ verified: 1n }))
          .execute();
      }
      return true;
    });
  }

  /** Returns the stored messages with sequence numbers `from` to `to` (inclusive), in order. */
  async messages(lane: LaneEnds, from: bigint, to: bigint): Promise<readonly StoredMessage[]> {
    const rows = await this.db
      .selectFrom("messages")
      .selectAll()
      .where("lane", "=", laneId(lane))
      .where("seq", ">=", from)
      .where("seq", "<=", to)
      .orderBy("seq")
      .execute();
    return rows.map(readMessage);
  }

  /** Returns the leaf hashes of the messages `from` to `to` (inclusive), in order. */
  async leaves(lane: LaneEnds, from: bigint, to: bigint): Promise<readonly string[]> {
    const rows = await this.db
      .selectFrom("messages")
      .select("leaf")
      .where("lane", "=", laneId(lane))
      .where("seq", ">=", from)
      .where("seq", "<=", to)
      .orderBy("seq")
      .execute();
    return rows.map((row) => row.leaf);
  }

  async lastMessage(lane: LaneEnds): Promise<StoredMessage | undefined> {
    const row = await this.db
      .selectFrom("messages")
      .selectAll()
      .where("lane", "=", laneId(lane))
      .orderBy("seq", "desc")
      .limit(1)
      .executeTakeFirst();
    return row && readMessage(row);
  }

  /** Returns the acknowledgments for the messages after `ackSeq` up to and including `toSeq`, in order. */
  async results(lane: LaneEnds, ackSeq: bigint, toSeq: bigint): Promise<readonly StoredResult[]> {
    const rows = await this.db
      .selectFrom("results")
      .selectAll()
      .where("lane", "=", laneId(lane))
      .where("first", ">", ackSeq)
      .where("last", "<=", toSeq)
      .orderBy("first")
      .execute();
    return rows.map(readResult);
  }

  async lastResult(lane: LaneEnds): Promise<StoredResult | undefined> {
    const row = await this.db
      .selectFrom("results")
      .selectAll()
      .where("lane", "=", laneId(lane))
      .orderBy("idx", "desc")
      .limit(1)
      .executeTakeFirst();
    return row && readResult(row);
  }

  /** Returns the acknowledgment that covers message `seq` of the opposite direction. */
  async resultOf(lane: LaneEnds, seq: bigint): Promise<StoredResult | undefined> {
    const row = await this.db
      .selectFrom("results")
      .selectAll()
      .where("lane", "=", laneId(lane))
      .where("first", "<=", seq)
      .where("last", ">=", seq)
      .executeTakeFirst();
    return row && readResult(row);
  }

  /** Verified headers after block `after`, oldest first. */
  async headers(lane: LaneEnds, after: bigint, limit: number): Promise<readonly StoredHeader[]> {
    const rows = await verifiedHeaders(this.db, lane)
      .where("source_block", ">", after)
      .orderBy("source_block")
      .limit(limit)
      .execute();
    return rows.map((row) => readHeader(lane, row));
  }

  /**
   * Returns the block of the last verified lane header that a target gateway with the given `inSeq` and `ackSeq` has
   * fully processed, or undefined if there is none.
   */
  async lastPassed(lane: LaneEnds, inSeq: bigint, ackSeq: bigint): Promise<bigint | undefined> {
    const row = await verifiedHeaders(this.db, lane)
      // Adding 0 makes SQLite scan backward from the newest header, instead of sorting all processed headers.
      .where(sql`to_seq + 0`, "<=", inSeq)
      .where(sql`ack_seq + 0`, "<=", ackSeq)
      .orderBy("source_block", "desc")
      .limit(1)
      .executeTakeFirst();
    return row?.source_block;
  }

  /** First verified header that covers message `seq`. */
  async headerOfMessage(lane: LaneEnds, seq: bigint): Promise<StoredHeader | undefined> {
    const row = await verifiedHeaders(this.db, lane)
      .where("to_seq", ">=", seq)
      .orderBy("to_seq")
      .orderBy("source_block")
      .limit(1)
      .executeTakeFirst();
    return row && readHeader(lane, row);
  }
}
