import { getAddress } from "ethers";
import type { Kysely, Selectable } from "kysely";
import * as z from "zod";
import type { ResultRecord } from "../../../protocol/crosschain/hashChain";
import type { Certificate, RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { toJson } from "../../../runtime/json";
import { atomically } from "../atomically";
import type { Schema } from "../schema";
import { digestOf, kindOf, statementSchema, type Statement } from "../statement";

/** Where a statement was seen: in a response from a peer, or in the calldata of a transaction. */
export type Origin = "peer" | "chain";

/**
 * The maximum number of candidates per signing key, origin and kind of statement. The limits are separate so that a
 * validator cannot push a forgery that reached a chain out of the table by serving other signatures.
 */
export const MAX_CANDIDATES = 64;

/**
 * The part of a lane's history that disproves a lane header. It is a hash chain head, and the messages' leaves or the
 * acknowledgments that follow it.
 */
export type LaneExcerpt =
  | { readonly acc: string; readonly leaves: readonly string[] }
  | { readonly resAcc: string; readonly records: readonly ResultRecord[] };

/**
 * - `open`: the contracts would accept the proof.
 * - `slashed`: the validator was slashed, by any reporter.
 * - `expired`: the contracts no longer accept the proof, for example because the collateral was withdrawn.
 */
export type EvidenceStatus = "open" | "slashed" | "expired";

/** Verified evidence of one validator's offense. */
export interface Evidence {
  /** The checksummed account of the validator. Without the home chain, it is the address of the signing key. */
  readonly validator: string;
  /** The name of the offense, such as `conflicting_messages`. */
  readonly offense: string;
  /** One false statement, or two conflicting ones. */
  readonly statements: readonly Statement[];
  readonly excerpt: LaneExcerpt | undefined;
  /** True if the validator is this operator's own. */
  readonly isOwn: boolean;
  readonly status: EvidenceStatus;
  /** Unix milliseconds. */
  readonly foundAt: number;
}

const integer = z.string().transform((value) => BigInt(value));
const excerptSchema = z.union([
  z.object({ acc: z.string(), leaves: z.array(z.string()) }),
  z.object({
    resAcc: z.string(),
    records: z.array(z.object({ first: integer, last: integer, failures: integer, payout: z.string() })),
  }),
]);

const serialize = (value: unknown): string => JSON.stringify(toJson(value));

/**
 * Stores evidence of validators' misbehavior, and the candidates for it. A candidate is a signed statement that this
 * relayer has not reproduced, and that may therefore turn out to be an offense.
 */
export class EvidenceRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /**
   * Stores a candidate whose signature the caller has verified. At {@link MAX_CANDIDATES}, it replaces the oldest one
   * that has been checked.
   * @returns False if there is no room because none has been checked yet. Offer the statement again later.
   */
  async addCandidate(statement: Statement, origin: Origin): Promise<boolean> {
    const signer = statement.signer.toLowerCase();
    const kind = kindOf(statement);
    const digest = digestOf(statement);
    return atomically(this.db, async (tx) => {
      const stored = await tx
        .selectFrom("evidence_candidates")
        .select(["digest", "checked_at"])
        .where((where) => where.and({ signer, origin, kind }))
        .orderBy("seen_at")
        .execute();
      if (stored.some((row) => row.digest === digest)) return true;
      if (stored.length >= MAX_CANDIDATES) {
        const oldest = stored.find((row) => row.checked_at !== null);
        if (oldest === undefined) return false;
        await tx
          .deleteFrom("evidence_candidates")
          .where((where) => where.and({ signer, origin, digest: oldest.digest }))
          .execute();
      }
      await tx
        .insertInto("evidence_candidates")
        .values({ signer, origin, digest, kind, statement: serialize(statement), seen_at: null, checked_at: null })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
      return true;
    });
  }

  /** Sets the time at which all new candidates count as seen. Like all times of candidates, it is in Unix seconds. */
  async markSeen(time: bigint): Promise<void> {
    await this.db.updateTable("evidence_candidates").set({ seen_at: time }).where("seen_at", "is", null).execute();
  }

  /** Returns the keys that have a candidate which was seen by `seenBy` and has not been checked after `checkedBy`. */
  async signersToCheck(seenBy: bigint, checkedBy: bigint): Promise<readonly string[]> {
    const rows = await this.db
      .selectFrom("evidence_candidates")
      .select("signer")
      .distinct()
      .where("seen_at", "<=", seenBy)
      .where((where) => where.or([where("checked_at", "is", null), where("checked_at", "<=", checkedBy)]))
      .orderBy("signer")
      .execute();
    return rows.map(({ signer }) => getAddress(signer));
  }

  /** Returns a key's candidates that were seen by `seenBy`, oldest first. */
  async candidates(signer: string, seenBy: bigint): Promise<readonly Statement[]> {
    const rows = await this.db
      .selectFrom("evidence_candidates")
      .select("statement")
      .where("signer", "=", signer.toLowerCase())
      .where("seen_at", "<=", seenBy)
      .orderBy("seen_at")
      .execute();
    return rows.map(({ statement }) => statementSchema.parse(JSON.parse(statement)));
  }

  /** Records a check of a key's candidates that were seen by `seenBy`, and deletes those that it has `cleared`. */
  async markChecked(signer: string, seenBy: bigint, time: bigint, cleared: readonly Statement[]): Promise<void> {
    const by = signer.toLowerCase();
    await atomically(this.db, async (tx) => {
      await tx
        .updateTable("evidence_candidates")
        .set({ checked_at: time })
        .where("signer", "=", by)
        .where("seen_at", "<=", seenBy)
        .execute();
      if (cleared.length === 0) return;
      await tx
        .deleteFrom("evidence_candidates")
        .where("signer", "=", by)
        .where("digest", "in", cleared.map(digestOf))
        .execute();
    });
  }

  /**
   * Stores new evidence. It replaces expired evidence against the same validator.
   * @returns False if the validator already has evidence that is open or has led to a slash.
   */
  async add(evidence: Omit<Evidence, "status">): Promise<boolean> {
    const row = {
      offense: evidence.offense,
      statements: serialize(evidence.statements),
      excerpt: evidence.excerpt === undefined ? null : serialize(evidence.excerpt),
      own: evidence.isOwn ? 1n : 0n,
      status: "open",
      found_at: BigInt(evidence.foundAt),
      closed_at: null,
    };
    const result = await atomically(this.db, (tx) =>
      tx
        .insertInto("evidence")
        .values({ validator: evidence.validator.toLowerCase(), ...row })
        .onConflict((conflict) =>
          conflict.column("validator").doUpdateSet(row).where("evidence.status", "=", "expired"),
        )
        .executeTakeFirst(),
    );
    return (result.numInsertedOrUpdatedRows ?? 0n) > 0n;
  }

  /** Replaces the lane history that is stored with a validator's evidence. */
  async setExcerpt(validator: string, excerpt: LaneExcerpt): Promise<void> {
    await this.db
      .updateTable("evidence")
      .set({ excerpt: serialize(excerpt) })
      .where("validator", "=", validator.toLowerCase())
      .execute();
  }

  /** Records that a validator's evidence is against this operator. */
  async markOwn(validator: string): Promise<void> {
    await this.db.updateTable("evidence").set({ own: 1n }).where("validator", "=", validator.toLowerCase()).execute();
  }

  /** Closes a validator's open evidence at `time`, in Unix milliseconds. Returns false if it was not open. */
  async close(validator: string, status: Exclude<EvidenceStatus, "open">, time: number): Promise<boolean> {
    const { numUpdatedRows } = await this.db
      .updateTable("evidence")
      .set({ status, closed_at: BigInt(time) })
      .where("validator", "=", validator.toLowerCase())
      .where("status", "=", "open")
      .executeTakeFirst();
    return numUpdatedRows > 0n;
  }

  /** Returns true if there is neither a candidate nor any evidence. */
  async isEmpty(): Promise<boolean> {
    const row = await this.db
      .selectFrom("evidence_candidates")
      .select("signer")
      .unionAll(this.db.selectFrom("evidence").select("validator as signer"))
      .limit(1)
      .executeTakeFirst();
    return row === undefined;
  }

  /** Returns all evidence, oldest first. There is at most one entry per validator. */
  async all(): Promise<readonly Evidence[]> {
    const rows = await this.db.selectFrom("evidence").selectAll().orderBy("found_at").orderBy("validator").execute();
    return rows.map(readEvidence);
  }

  /** Deletes the evidence that was closed, and the candidates that were seen, before `time` in Unix milliseconds. */
  async deleteBefore(time: number): Promise<void> {
    await this.db.deleteFrom("evidence").where("closed_at", "<", BigInt(time)).execute();
    await this.db
      .deleteFrom("evidence_candidates")
      .where("seen_at", "<", BigInt(time) / 1_000n)
      .execute();
  }

  /** Returns the last block of a chain whose transactions were searched for signatures, or undefined if none was. */
  async cursor(chainId: bigint): Promise<bigint | undefined> {
    const row = await this.db
      .selectFrom("evidence_cursors")
      .select("block")
      .where("chain_id", "=", chainId)
      .executeTakeFirst();
    return row?.block;
  }

  /** Moves a chain's cursor forward. It never moves back, even if another process is behind. */
  async advance(chainId: bigint, block: bigint): Promise<void> {
    await this.db
      .insertInto("evidence_cursors")
      .values({ chain_id: chainId, block })
      .onConflict((conflict) =>
        conflict.column("chain_id").doUpdateSet({ block }).where("evidence_cursors.block", "<", block),
      )
      .execute();
  }

  /** Returns true if a process that uses this store has signed a lane header or a rotation with this key. */
  async isOwnKey(signer: string): Promise<boolean> {
    const row = await this.db
      .selectFrom("signed")
      .select("signer")
      .where("signer", "=", signer.toLowerCase())
      .limit(1)
      .executeTakeFirst();
    return row !== undefined;
  }

  /** Returns true if this relayer has executed the batch and found it valid. Only such batches have certificates. */
  async isValidBatch({ chainId, rollup }: RollupTarget, { batchHash, number }: Certificate): Promise<boolean> {
    const row = await this.db
      .selectFrom("rollup_certificates")
      .select("number")
      .where((where) => where.and({ chain_id: chainId, rollup: rollup.toLowerCase(), batch_hash: batchHash }))
      .limit(1)
      .executeTakeFirst();
    return row?.number === number;
  }
}

function readEvidence(row: Selectable<Schema["evidence"]>): Evidence {
  return {
    validator: getAddress(row.validator),
    offense: row.offense,
    statements: z.array(statementSchema).parse(JSON.parse(row.statements)),
    excerpt: row.excerpt === null ? undefined : excerptSchema.parse(JSON.parse(row.excerpt)),
    isOwn: row.own === 1n,
    status: row.status as EvidenceStatus,
    foundAt: Number(row.found_at),
  };
}
