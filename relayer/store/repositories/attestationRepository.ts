import { getAddress } from "ethers";
import { sql, type Kysely, type Transaction } from "kysely";
import { rotationPosition } from "../../../protocol/crosschain/equivocation";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { rotationDigest, type Header, type Rotation, type Target } from "../../../protocol/crosschain/header";
import type { Attestation, AttestationSigner, RotationAttestation } from "../../../runtime/ports";
import { atomically } from "../atomically";
import { headerRow, readHeader, type StoredHeader, verifiedHeaders } from "./blockRepository";
import { ensureLane, laneId } from "./laneRepository";
import type { Schema } from "../schema";
import { claim, claimHeader, contradictions, isSignedBy, lanesBetween, laneTarget } from "./signingGuard";
import { isPruned, laneSeries, watermarkOf } from "../retention/watermarks";
import { signOnce } from "./signOnce";

/** A verified lane header and its known signatures, keyed by checksummed signer address. */
export interface AttestedHeader extends StoredHeader {
  readonly signatures: ReadonlyMap<string, string>;
}

/**
 * Stores signatures of lane headers and signer set rotations. These include this operator's own signatures, which are
 * guaranteed never to conflict, and signatures collected from peers.
 */
export class AttestationRepository {
  constructor(
    private readonly db: Kysely<Schema>,
    private readonly committed: () => void,
  ) {}

  /**
   * Signs a lane header, or returns the stored signature if it was already signed. The signed positions (see
   * `protocol/crosschain/equivocation.ts`) are committed before the key is used, as `signOnce` explains.
   * @throws `SIGNING_CONFLICT` if this key has already signed different content for one of those positions.
   */
  async sign(lane: LaneEnds, header: Header, signer: AttestationSigner, signal?: AbortSignal): Promise<Attestation> {
    const target = laneTarget(lane);
    const id = laneId(lane);
    const by = signer.address.toLowerCase();
    const row = headerRow(lane, id, header, true);
    const keepHeader = async (tx: Transaction<Schema>): Promise<void> => {
      await tx
        .insertInto("headers")
        .values(row)
        .onConflict((conflict) => conflict.columns(["lane", "digest"]).doUpdateSet({ verified: 1n }))
        .execute();
    };
    const signature = await signOnce(this.db, {
      claim: async (tx) => {
        await ensureLane(tx, lane);
        await claimHeader(tx, lane, by, header);
        await keepHeader(tx);
      },
      find: (tx) =>
        tx
          .selectFrom("attestations")
          .select("signature")
          .where("lane", "=", id)
          .where("digest", "=", row.digest)
          .where("signer", "=", by)
          .executeTakeFirst(),
      sign: () => signer.signHeader(header, target, signal),
      keep: async (tx, made) => {
        // The header may have been deleted while the signer was working.
        await keepHeader(tx);
        await tx
          .insertInto("attestations")
          .values(ownRow(id, row.digest, by, header.sourceBlock, made))
          .onConflict((conflict) => conflict.doNothing())
          .execute();
      },
    });
    this.committed();
    return { header, target, signer: signer.address, signature };
  }

  /**
   * Restores one of this operator's own signatures that was lost from the store but kept by a peer, so that no
   * conflicting content is signed for its positions. The lane header is not marked as verified.
   * @returns False if the signature was already stored, or if its block has been pruned.
   * @throws `SIGNING_CONFLICT`, like {@link sign}.
   */
  async adopt(lane: LaneEnds, attestation: Attestation): Promise<boolean> {
    const { header, signature } = attestation;
    const isNew = await atomically(this.db, async (tx) => {
      if (await isPruned(tx, laneSeries(lane, "block"), header.sourceBlock)) return false;
      const id = await ensureLane(tx, lane);
      const row = headerRow(lane, id, header, false);
      const by = attestation.signer.toLowerCase();
      await claimHeader(tx, lane, by, header);
      await tx
        .insertInto("headers")
        .values(row)
        .onConflict((conflict) => conflict.columns(["lane", "digest"]).doNothing())
        .execute();
      const inserted = await tx
        .insertInto("attestations")
        .values(ownRow(id, row.digest, by, header.sourceBlock, signature))
        .onConflict((conflict) => conflict.columns(["lane", "digest", "signer"]).doNothing())
        .executeTakeFirst();
      return (inserted.numInsertedOrUpdatedRows ?? 0n) > 0n;
    });
    if (isNew) this.committed();
    return isNew;
  }

  /**
   * Returns lane headers signed by `signer` that contradict `header`. Two headers contradict each other if they have
   * different content for the same block, message sequence number or acknowledgment sequence number.
   */
  async contradicting(lane: LaneEnds, signer: string, header: Header): Promise<readonly StoredHeader[]> {
    const rows = await contradictions(this.db, lane, signer.toLowerCase(), header);
    return rows.map((row) => readHeader(lane, row));
  }

  /**
   * Signs a signer set rotation with the same protection as {@link sign}. Only one rotation can be signed per target
   * gateway and epoch.
   */
  async signRotation(
    target: Target,
    rotation: Rotation,
    signer: AttestationSigner,
    signal?: AbortSignal,
  ): Promise<RotationAttestation> {
    const by = signer.address.toLowerCase();
    const unsigned = { rotation, target, signer: signer.address };
    const signature = await signOnce(this.db, {
      claim: (tx) => claim(tx, by, rotationPosition(rotation, target)),
      find: (tx) =>
        tx
          .selectFrom("rotations")
          .select("signature")
          .where("target_chain_id", "=", target.chainId)
          .where("target_gateway", "=", target.gateway.toLowerCase())
          .where("digest", "=", rotationDigest(rotation, target))
          .where("signer", "=", by)
          .executeTakeFirst(),
      sign: () => signer.signRotation(rotation, target, signal),
      keep: (tx, made) => insertRotations(tx, [{ ...unsigned, signature: made }], true),
    });
    this.committed();
    return { ...unsigned, signature };
  }

  /**
   * Stores other validators' signatures, which the caller must have verified. Each signer may add at most `limit` lane
   * headers that this operator has not reproduced, because one validator could otherwise fill the disk.
   * @returns The number of signatures stored.
   */
  async collect(lane: LaneEnds, attestations: readonly Attestation[], limit: number): Promise<number> {
    if (attestations.length === 0) return 0;
    return atomically(this.db, async (tx) => {
      const id = await ensureLane(tx, lane);
      const unverified = new Map<string, number>();
      const pruned = (await watermarkOf(tx, laneSeries(lane, "block"))) ?? -1n;
      let storedCount = 0;
      for (const { header, signer: address, signature } of attestations) {
        if (header.sourceBlock <= pruned) continue;
        const signer = address.toLowerCase();
        const row = headerRow(lane, id, header, false);
        const known = await tx
          .selectFrom("headers")
          .select("digest")
          .where("lane", "=", id)
          .where("digest", "=", row.digest)
          .executeTakeFirst();
        if (known === undefined) {
          const count = unverified.get(signer) ?? (await countUnverified(tx, id, signer));
          unverified.set(signer, count < limit ? count + 1 : count);
          if (count >= limit) continue;
          await tx
            .insertInto("headers")
            .values(row)
            .onConflict((conflict) => conflict.columns(["lane", "digest"]).doNothing())
            .execute();
        }
        await tx
          .insertInto("attestations")
          .values({ lane: id, digest: row.digest, signer, source_block: header.sourceBlock, signature, own: 0n })
          .onConflict((conflict) => conflict.doNothing())
          .execute();
        storedCount += 1;
      }
      return storedCount;
    });
  }

  async collectRotations(attestations: readonly RotationAttestation[]): Promise<void> {
    if (attestations.length > 0) await atomically(this.db, (tx) => insertRotations(tx, attestations, false));
  }

  /**
   * Returns the attestations for blocks after `after`, oldest first. If `signer` is undefined, returns this operator's
   * own attestations.
   *
   * The results for a given signer also include its signatures for other gateways on the same source chain, because a
   * signer that has lost its store must not contradict those either.
   */
  async bySigner(
    lane: LaneEnds,
    signer: string | undefined,
    after: bigint,
    limit: number,
  ): Promise<readonly Attestation[]> {
    const rows = await this.db
      .selectFrom("attestations")
      .innerJoin("headers", (join) =>
        join.onRef("headers.lane", "=", "attestations.lane").onRef("headers.digest", "=", "attestations.digest"),
      )
      .selectAll("headers")
      .select(["attestations.signer", "attestations.signature"])
      .where("attestations.lane", "in", signer === undefined ? [laneId(lane)] : await lanesBetween(this.db, lane))
      .$if(signer === undefined, (query) => query.where("attestations.own", "=", 1n))
      .$if(signer !== undefined, (query) => query.where("attestations.signer", "=", (signer ?? "").toLowerCase()))
      .where("attestations.source_block", ">", after)
      .orderBy("attestations.source_block")
      .limit(limit)
      .execute();
    return rows.map((row) => ({
      header: readHeader(lane, row).header,
      target: laneTarget(lane),
      signer: getAddress(row.signer),
      signature: row.signature,
    }));
  }

  /** Last block that `signer` attested on this lane; undefined if none. */
  async lastBlockOf(lane: LaneEnds, signer: string): Promise<bigint | undefined> {
    const row = await this.db
      .selectFrom("attestations")
      .select((select) => select.fn.max("source_block").as("block"))
      .where("lane", "=", laneId(lane))
      .where("signer", "=", signer.toLowerCase())
      .executeTakeFirst();
    return row?.block ?? undefined;
  }

  /** Signatures of one header, by checksummed signer. */
  async signaturesOf(lane: LaneEnds, digest: string): Promise<ReadonlyMap<string, string>> {
    const rows = await this.db
      .selectFrom("attestations")
      .select(["signer", "signature"])
      .where("lane", "=", laneId(lane))
      .where("digest", "=", digest)
      .orderBy("signer")
      .execute();
    return new Map(rows.map((row) => [getAddress(row.signer), row.signature]));
  }

  /** Returns the verified lane headers for blocks after `after`, with their signatures, newest first. */
  async attested(lane: LaneEnds, after: bigint, limit: number): Promise<readonly AttestedHeader[]> {
    const id = laneId(lane);
    const headers = await verifiedHeaders(this.db, lane)
      .where("source_block", ">", after)
      .orderBy("source_block", "desc")
      .limit(limit)
      .execute();
    if (headers.length === 0) return [];
    const rows = await this.db
      .selectFrom("attestations")
      .select(["digest", "signer", "signature"])
      .where("lane", "=", id)
      .where(
        "digest",
        "in",
        headers.map(({ digest }) => digest),
      )
      .execute();
    const signatures = new Map<string, Map<string, string>>();
    for (const row of rows) signatures.getOrInsert(row.digest, new Map()).set(getAddress(row.signer), row.signature);
    return headers.map((row) => ({
      ...readHeader(lane, row),
      signatures: signatures.get(row.digest) ?? new Map<string, string>(),
    }));
  }

  /**
   * Returns the signed rotations of the gateway `target` to epochs after `afterEpoch`, lowest epoch first. If
   * `options.own` is set, only this operator's signatures are returned.
   */
  async rotations(
    target: Target,
    afterEpoch: bigint,
    options: { readonly own: boolean; readonly limit: number },
  ): Promise<readonly RotationAttestation[]> {
    const rows = await this.db
      .selectFrom("rotations")
      .selectAll()
      .where("target_chain_id", "=", target.chainId)
      .where("target_gateway", "=", target.gateway.toLowerCase())
      .where("epoch", ">", afterEpoch)
      .$if(options.own, (query) => query.where("own", "=", 1n))
      .orderBy("epoch")
      .orderBy("signer")
      .limit(options.limit)
      .execute();
    return rows.map((row) => ({
      rotation: { epoch: row.epoch, validUntil: row.valid_until, signers: row.signers.split(",").map(getAddress) },
      target: { chainId: row.target_chain_id, gateway: row.target_gateway },
      signer: getAddress(row.signer),
      signature: row.signature,
    }));
  }
}

/** Number of headers attested by `signer` that this operator has not reproduced. */
async function countUnverified(tx: Transaction<Schema>, lane: string, signer: string): Promise<number> {
  const { count } = await tx
    .selectFrom("headers")
    .select((select) => select.fn.countAll().as("count"))
    .where("lane", "=", lane)
    // SQLite only uses the partial index if this value is a literal instead of a bound parameter.
    .where("verified", "=", sql.lit(0n))
    .where(isSignedBy(signer))
    .executeTakeFirstOrThrow();
  return Number(count);
}

async function insertRotations(
  tx: Transaction<Schema>,
  attestations: readonly RotationAttestation[],
  own: boolean,
): Promise<void> {
  for (const { rotation, target, signer, signature } of attestations) {
    await tx
      .insertInto("rotations")
      .values({
        target_chain_id: target.chainId,
        target_gateway: target.gateway.toLowerCase(),
        digest: rotationDigest(rotation, target),
        signer: signer.toLowerCase(),
        epoch: rotation.epoch,
        valid_until: rotation.validUntil,
        signers: rotation.signers.join(",").toLowerCase(),
        signature,
        own: own ? 1n : 0n,
      })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  }
}

/** Builds the `attestations` row for one of this operator's own signatures. */
function ownRow(lane: string, digest: string, signer: string, sourceBlock: bigint, signature: string) {
  return { lane, digest, signer, source_block: sourceBlock, signature, own: 1n };
}
