import { getAddress } from "ethers";
import { sql, type Kysely, type Transaction } from "kysely";
import { headerPositions, type SignedPosition } from "../../../protocol/crosschain/equivocation";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { headerDigest, type Header, type Target } from "../../../protocol/crosschain/header";
import { RelayerError } from "../../../runtime/errors";
import { laneId } from "./laneRepository";
import type { Schema } from "../schema";
import { requireUnpruned, signedSeries } from "../retention/watermarks";

/*
 * Prevents this validator's signing key from signing conflicting content (equivocation), and detects equivocation by
 * other validators.
 */

export const laneTarget = (lane: LaneEnds): Target => ({ chainId: lane.targetChainId, gateway: lane.targetGateway });

/**
 * Records the content that `signer` signs for a position.
 * @throws `SIGNING_CONFLICT` if the signer has already signed different content for that position, or if the
 * position has been pruned.
 */
export async function claim(
  tx: Transaction<Schema>,
  signer: string,
  { scope, kind, position, content }: SignedPosition,
): Promise<void> {
  await tx
    .insertInto("signed")
    .values({ signer, scope, kind, key: position, content })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  await requireUnpruned(tx, signedSeries({ scope, kind }), position);
  const stored = await tx
    .selectFrom("signed")
    .select("content")
    .where("signer", "=", signer)
    .where("scope", "=", scope)
    .where("kind", "=", kind)
    .where("key", "=", position)
    .executeTakeFirstOrThrow();
  if (stored.content !== content) {
    throw new RelayerError("SIGNING_CONFLICT", ANOTHER_CONTENT, {
      alert: true,
      context: { signer, scope, kind, key: position, signed: stored.content, rejected: content },
    });
  }
}

const ANOTHER_CONTENT =
  "This key has already signed different content for the same position, and signing both would get the " +
  "validator slashed. Run `relayer doctor` " +
  "and compare the chain's RPC endpoints. Either one of them returned incorrect data, or a finalized block " +
  "has changed.";

const ANOTHER_GATEWAY =
  "This key has already signed for a different gateway on the source chain, and signing conflicting content " +
  "would get the validator slashed. Restore the deployment file of that gateway " +
  "(signedGateway) in chains[].deployment. Replacing a gateway also requires a new gateway at the other end " +
  "of the lane.";

/**
 * Records the positions that signing a lane header commits to.
 * @throws `SIGNING_CONFLICT` if different content was already signed. If it was signed for another gateway on the
 * source chain, the error includes that gateway's address.
 */
export async function claimHeader(
  tx: Transaction<Schema>,
  lane: LaneEnds,
  signer: string,
  header: Header,
): Promise<void> {
  try {
    for (const position of headerPositions(header, laneTarget(lane))) await claim(tx, signer, position);
  } catch (error) {
    if (!(error instanceof RelayerError)) throw error;
    const signed = await contradictions(tx, lane, signer, header);
    const other = signed.find((row) => row.lane !== laneId(lane));
    if (other === undefined) throw error;
    const context = { ...error.context, signedGateway: getAddress(other.source_gateway), gateway: lane.sourceGateway };
    throw new RelayerError("SIGNING_CONFLICT", ANOTHER_GATEWAY, { alert: true, context });
  }
}

/** Condition for rows of `headers` that have a signature of `signer`. */
export const isSignedBy = (signer: string) => sql<boolean>`exists (
  select 1 from attestations where lane = headers.lane and digest = headers.digest and signer = ${signer}
)`;

/** Returns up to two lane headers that `signer` signed for the same position as `header` but with different content. */
export async function contradictions(db: Kysely<Schema>, lane: LaneEnds, signer: string, header: Header) {
  const headers = db
    .selectFrom("headers")
    .selectAll()
    .where("lane", "in", await lanesBetween(db, lane));
  const ofSeq = headers.where("to_seq", "=", header.toSeq);
  const ofAck = headers.where("ack_seq", "=", header.ackSeq);
  // Each part of the union is an index range scan. With `or` and `!=`, every check would scan all of the lane's
  // headers. So would `union`, for which SQLite prefers the index that returns each part in sorted order.
  const others = headers
    .where("source_block", "=", header.sourceBlock)
    .unionAll([ofSeq.where("acc", "<", header.acc), ofSeq.where("acc", ">", header.acc)])
    .unionAll([ofAck.where("res_acc", "<", header.resAcc), ofAck.where("res_acc", ">", header.resAcc)]);
  return db
    .selectFrom(others.as("headers"))
    .innerJoin("lanes", "lanes.id", "headers.lane")
    .selectAll("headers")
    .select("lanes.source_gateway")
    .distinct()
    .where("headers.digest", "!=", headerDigest(header, laneTarget(lane)))
    .where(isSignedBy(signer))
    .limit(2)
    .execute();
}

/**
 * Returns the IDs of all lanes with the same signing scope as `lane`, regardless of their source gateway. There is more
 * than one only if a different source gateway was configured earlier.
 */
export async function lanesBetween(db: Kysely<Schema>, lane: LaneEnds): Promise<readonly string[]> {
  const rows = await db
    .selectFrom("lanes")
    .select("id")
    .where("source_chain_id", "=", lane.sourceChainId)
    .where("target_chain_id", "=", lane.targetChainId)
    .where("target_gateway", "=", lane.targetGateway.toLowerCase())
    .execute();
  return rows.length === 0 ? [laneId(lane)] : rows.map(({ id }) => id);
}
