import { getAddress } from "ethers";
import type { Kysely, Transaction } from "kysely";
import { targetScope } from "../../../protocol/crosschain/equivocation";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Target } from "../../../protocol/crosschain/header";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import type { VerifiedBlock } from "../../../runtime/ports";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import { lockAccount, senderOf } from "../accountLock";
import { atomically } from "../atomically";
import { BlockRepository, verifiedHeaders } from "./blockRepository";
import { laneId } from "./laneRepository";
import type { Schema } from "../schema";
import { deleteOldest, type Expired } from "../retention/deleteOldest";
import { EVIDENCE_SECONDS, TRANSACTION_SECONDS, expiredBelow, type Settled } from "../retention/retentionWindows";
import {
  laneScope,
  laneSeries,
  nonceSeries,
  raiseWatermark,
  rollupSeries,
  rotationSeries,
  watermarkOf,
} from "../retention/watermarks";

/** The number of nonces that one step prunes. It is small because a transaction can carry a whole batch. */
export const NONCES_PER_STEP = 32n;

/** How far the two gateways of a lane have processed it, according to finalized blocks. */
export interface LaneProgress {
  /** The sequence number of the lane's last message whose acknowledgment has reached the source gateway. */
  readonly acknowledged: bigint;
  /** The sequence number of the opposite lane's last message whose acknowledgment this lane has delivered. */
  readonly ackSeq: bigint;
  /** The source chain's time, in Unix seconds. */
  readonly time: bigint;
}

/**
 * Deletes the rows that are no longer needed for safety, evidence or recovery.
 *
 * Each `prune` method takes one small step in one SQL transaction, and returns true if it should be called again. Any
 * number of processes may call them at once.
 */
export class RetentionRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /** Returns the highest pruned position of a series (see `retention/watermarks.ts`), or undefined if nothing was pruned. */
  prunedThrough(series: string): Promise<bigint | undefined> {
    return watermarkOf(this.db, series);
  }

  /**
   * Prunes what precedes the newest lane header that both gateways had fully processed one window ago. That header is
   * retained with its last message and acknowledgment, because the watcher and the deliverer continue their hash
   * chains from them.
   */
  pruneLane(lane: LaneEnds, { acknowledged, ackSeq, time }: LaneProgress): Promise<boolean> {
    return atomically(this.db, async (tx) => {
      const position = await new BlockRepository(tx).lastPassed(lane, acknowledged, ackSeq);
      if (position === undefined) return false;
      const block = await expiredBelow(tx, laneSeries(lane, "block"), { position, time }, EVIDENCE_SECONDS);
      if (block === undefined) return false;
      const header = await verifiedHeaders(tx, lane).where("source_block", "=", block).executeTakeFirst();
      if (header === undefined) return false;
      const signed: Expired[] = [];
      for (const kind of ["block", "to_seq", "ack_seq"] as const) {
        const below = kind === "block" ? block : header[kind];
        await raiseWatermark(tx, laneSeries(lane, kind), below - 1n);
        signed.push({ table: "signed", where: { scope: laneScope(lane), kind }, column: "key", below });
      }
      const where = { lane: laneId(lane) };
      const byBlock = { column: "source_block", below: block } as const;
      return deleteOldest(tx, [
        { table: "attestations", where: { ...where, own: 0n }, ...byBlock },
        { table: "attestations", where: { ...where, own: 1n }, ...byBlock },
        { table: "headers", where, ...byBlock },
        { table: "deliveries", where, ...byBlock },
        { table: "messages", where, column: "seq", below: header.to_seq },
        { table: "results", where, column: "last", below: header.ack_seq },
        ...signed,
      ]);
    });
  }

  /** Prunes the rotations that a gateway had left behind one window ago. `settled` holds its current epoch. */
  pruneRotations(target: Target, settled: Settled): Promise<boolean> {
    return atomically(this.db, async (tx) => {
      const where = { target_chain_id: target.chainId, target_gateway: target.gateway.toLowerCase() };
      // Go no further than the stored rotations. The gateway may have been restored to an epoch that the validator
      // registry has not reached, and the epochs in between must remain signable.
      const reached = await tx
        .selectFrom("rotations")
        .select("epoch")
        .where((row) => row.and(where))
        .where("epoch", "<=", settled.position)
        .orderBy("epoch", "desc")
        .limit(1)
        .executeTakeFirst();
      if (reached === undefined) return false;
      return pruneSeries(tx, rotationSeries(target), { ...settled, position: reached.epoch }, (below) => [
        { table: "rotations", where, column: "epoch", below },
        { table: "signed", where: { scope: targetScope(target), kind: "rotation" }, column: "key", below },
      ]);
    });
  }

  /** Prunes the certificates and fraud proofs of batches. `settled` holds the number of the last final batch. */
  pruneBatches(rollup: RollupTarget, settled: Settled): Promise<boolean> {
    const where = { chain_id: rollup.chainId, rollup: rollup.rollup.toLowerCase() };
    const tables = ["rollup_certificates", "rollup_signed", "rollup_proofs"] as const;
    return atomically(this.db, (tx) =>
      pruneSeries(tx, rollupSeries(rollup, "batch"), settled, (below) =>
        tables.map((table) => ({ table, where, column: "number", below })),
      ),
    );
  }

  /** Prunes L1 queue entries. `settled` holds the number of the first entry that a snapshot's state does not include. */
  pruneEntries(rollup: RollupTarget, settled: Settled): Promise<boolean> {
    const where = { chain_id: rollup.chainId, rollup: rollup.rollup.toLowerCase() };
    return atomically(this.db, (tx) =>
      pruneSeries(tx, rollupSeries(rollup, "entry"), settled, (below) => [
        { table: "rollup_queue_entries", where, column: "number", below },
      ]),
    );
  }

  /**
   * Prunes the final transactions of all accounts on a chain.
   *
   * Deleting a transaction frees its idempotency key. That is safe for a call that sends no value, because callers
   * simulate each call first, and the contracts revert one that was already executed. A payment such as a deposit
   * would succeed again, so its key and outcome are retained permanently, without its calldata and attempts.
   */
  async pruneTransactions(chainId: bigint, finalized: Pick<VerifiedBlock, "number" | "timestamp">): Promise<boolean> {
    const accounts = await this.db.selectFrom("accounts").select("sender").where("chain_id", "=", chainId).execute();
    for (const { sender } of accounts) {
      const account = { chainId, sender: getAddress(sender) };
      if (await atomically(this.db, (tx) => pruneAccount(tx, account, finalized))) return true;
    }
    return false;
  }
}

async function pruneSeries(
  tx: Transaction<Schema>,
  series: string,
  settled: Settled,
  tablesBelow: (below: bigint) => readonly Expired[],
): Promise<boolean> {
  const below = await expiredBelow(tx, series, settled, EVIDENCE_SECONDS);
  if (below === undefined) return false;
  await raiseWatermark(tx, series, below - 1n);
  return deleteOldest(tx, tablesBelow(below));
}

async function pruneAccount(
  tx: Transaction<Schema>,
  account: TransactionAccount,
  { number, timestamp: time }: Pick<VerifiedBlock, "number" | "timestamp">,
): Promise<boolean> {
  await lockAccount(tx, account);
  const series = nonceSeries(account);
  const owner = { chain_id: account.chainId, sender: senderOf(account) };
  const rows = tx.selectFrom("transactions").where((row) => row.and(owner));
  const mined = rows.select("nonce").where("status", "=", "mined").where("mined_block", "<=", number);
  const final = await mined.orderBy("nonce", "desc").limit(1).executeTakeFirst();
  if (final === undefined) return false;
  const expired = await expiredBelow(tx, series, { position: final.nonce, time }, TRANSACTION_SECONDS);
  if (expired === undefined) return false;
  // Stop at the first open transaction, so that it is pruned too after it has been settled.
  const open = await rows.select("nonce").where("status", "in", ["reserved", "pending"]).execute();
  const below = open.reduce((min, { nonce }) => (nonce < min ? nonce : min), expired);
  const from = ((await watermarkOf(tx, series)) ?? -1n) + 1n;
  if (from >= below) return false;
  const to = from + NONCES_PER_STEP < below ? from + NONCES_PER_STEP : below;

  // An abandoned payment may have been mined anyway, and only its attempts can show that.
  const keys = rows
    .select("key")
    .where("nonce", ">=", from)
    .where("nonce", "<", to)
    .where((row) => row.or([row("value", "=", "0"), row("status", "=", "mined")]));
  for (const table of ["transaction_attempts", "transaction_blobs"] as const) {
    await tx
      .deleteFrom(table)
      .where((row) => row.and(owner))
      .where("key", "in", keys)
      .execute();
  }
  const deleting = tx.deleteFrom("transactions").where((row) => row.and({ ...owner, value: "0" }));
  await deleting.where("key", "in", keys).execute();
  const compacting = tx.updateTable("transactions").where((row) => row.and(owner));
  await compacting.where("key", "in", keys).set({ data: "0x" }).execute();
  await raiseWatermark(tx, series, to - 1n);
  return to < below;
}
