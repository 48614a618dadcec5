import { getAddress } from "ethers";
import { sql, type Kysely } from "kysely";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Attestation } from "../../../runtime/ports";
import type { Schema } from "../schema";
import { readHeader, verifiedHeaders } from "./blockRepository";
import { laneId } from "./laneRepository";
import { laneTarget } from "./signingGuard";

/** Reads the lane headers that are known from a signature, but that this relayer has not reproduced. */
export class UnverifiedHeaderRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /** Returns a page of the signatures of a lane's unverified headers, in a stable order. */
  async signatures(lane: LaneEnds, offset: number, limit: number): Promise<readonly Attestation[]> {
    const digests = this.db
      .selectFrom("headers")
      .select("digest")
      .where("lane", "=", laneId(lane))
      // SQLite only uses the partial index if this value is a literal instead of a bound parameter.
      .where("verified", "=", sql.lit(0n));
    const rows = await this.db
      .selectFrom("attestations")
      .innerJoin("headers", (join) =>
        join.onRef("headers.lane", "=", "attestations.lane").onRef("headers.digest", "=", "attestations.digest"),
      )
      .selectAll("headers")
      .select(["attestations.signer", "attestations.signature"])
      .where("attestations.lane", "=", laneId(lane))
      .where("attestations.digest", "in", digests)
      .orderBy("attestations.digest")
      .orderBy("attestations.signer")
      .limit(limit)
      .offset(offset)
      .execute();
    return rows.map((row) => ({
      header: readHeader(lane, row).header,
      target: laneTarget(lane),
      signer: getAddress(row.signer),
      signature: row.signature,
    }));
  }

  /** Returns true if this relayer has computed the header with this digest from the source chain. */
  async isVerified(lane: LaneEnds, digest: string): Promise<boolean> {
    return (await verifiedHeaders(this.db, lane).where("digest", "=", digest).executeTakeFirst()) !== undefined;
  }
}
