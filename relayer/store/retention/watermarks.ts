import type { Kysely } from "kysely";
import { headerScope, targetScope, type SignedPosition } from "../../../protocol/crosschain/equivocation";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Target } from "../../../protocol/crosschain/header";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { RelayerError } from "../../../runtime/errors";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import type { Schema } from "../schema";

/*
 * A series is a set of rows that are ordered by a position, such as a lane's messages by sequence number. Its watermark
 * is the highest position that has been pruned. Like the low watermark of EIP-3076, it takes the place of the deleted
 * slashing protection records: nothing is signed at or below it.
 */

/** The series that a signed position belongs to. */
export const signedSeries = ({ scope, kind }: Pick<SignedPosition, "scope" | "kind">): string => `${scope} ${kind}`;

/** A lane's headers by source block (`block`), its messages (`to_seq`) or its acknowledgments (`ack_seq`). */
export function laneSeries(lane: LaneEnds, kind: "block" | "to_seq" | "ack_seq"): string {
  return signedSeries({ scope: laneScope(lane), kind });
}

export const laneScope = (lane: LaneEnds): string =>
  headerScope(lane.sourceChainId, { chainId: lane.targetChainId, gateway: lane.targetGateway });

/** A gateway's signer set rotations, by epoch. */
export const rotationSeries = (target: Target): string =>
  signedSeries({ scope: targetScope(target), kind: "rotation" });

/** A rollup's certificates by batch number (`batch`), or its L1 queue entries by entry number (`entry`). */
export const rollupSeries = ({ chainId, rollup }: RollupTarget, kind: "batch" | "entry"): string =>
  `${chainId}:${rollup.toLowerCase()} ${kind}`;

/** An account's transactions, by nonce. */
export const nonceSeries = ({ chainId, sender }: TransactionAccount): string =>
  `${chainId}:${sender.toLowerCase()} nonce`;

/** Returns the highest pruned position of a series, or undefined if nothing was pruned. */
export async function watermarkOf(db: Kysely<Schema>, series: string): Promise<bigint | undefined> {
  const row = await db.selectFrom("watermarks").select("position").where("series", "=", series).executeTakeFirst();
  return row?.position;
}

/** Returns true if a position is at or below the watermark of its series. */
export async function isPruned(db: Kysely<Schema>, series: string, position: bigint): Promise<boolean> {
  return position <= ((await watermarkOf(db, series)) ?? -1n);
}

/** Raises a watermark, and never lowers it. Call this in the SQL transaction that deletes the rows. */
export async function raiseWatermark(tx: Kysely<Schema>, series: string, position: bigint): Promise<void> {
  if (position < 0n) return;
  await tx
    .insertInto("watermarks")
    .values({ series, position })
    .onConflict((conflict) =>
      conflict.column("series").doUpdateSet({ position }).where("watermarks.position", "<", position),
    )
    .execute();
}

/**
 * Rejects a position whose slashing protection record may have been pruned.
 *
 * Call this after inserting the record. If that insert succeeded only because another process had just deleted an
 * earlier record, then that process has also committed the watermark, and this check sees it.
 * @throws `SIGNING_CONFLICT` if the position is at or below the watermark.
 */
export async function requireUnpruned(tx: Kysely<Schema>, series: string, position: bigint): Promise<void> {
  const watermark = await watermarkOf(tx, series);
  if (watermark === undefined || position > watermark) return;
  throw new RelayerError(
    "SIGNING_CONFLICT",
    "The record of what was signed for this position has been pruned, so signing it could get the validator " +
      "slashed. The position was settled weeks ago. Run `relayer doctor`, and check the chain's RPC endpoints and " +
      "its deployment file.",
    { alert: true, context: { series, position, watermark } },
  );
}
