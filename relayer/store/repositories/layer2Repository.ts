import { getAddress, getBytes, hexlify } from "ethers";
import { type Kysely, type Transaction, sql } from "kysely";
import type { Certificate, RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { RelayerError } from "../../../runtime/errors";
import type { CertificateSigner, SignedCertificate } from "../../../runtime/ports";
import { atomically } from "../atomically";
import type { Schema } from "../schema";
import { requireUnpruned, rollupSeries } from "../retention/watermarks";
import { signOnce } from "./signOnce";

/** A fraud proof that this operator is preparing. */
export interface StoredProof {
  readonly batchHash: string;
  /** The batch's number. */
  readonly number: bigint;
  readonly prover: string;
  readonly segment: number;
  /** 32 bytes of hex. */
  readonly salt: string;
}

/** Maximum rows per INSERT, within the parameter limits of every supported database. */
const ROWS = 256;

const columns = ({ chainId, rollup }: RollupTarget) => ({ chain_id: chainId, rollup: rollup.toLowerCase() });

/** Condition for the rows of one rollup, in any table. */
const isOf = ({ chainId, rollup }: RollupTarget) =>
  sql<boolean>`chain_id = ${chainId} and rollup = ${rollup.toLowerCase()}`;

/**
 * Stores the data of a rollup node: L1 queue entries, the bytecode of game rules, batch certificates and the salts of
 * fraud proofs.
 */
export class Layer2Repository {
  constructor(
    private readonly db: Kysely<Schema>,
    private readonly committed: () => void,
  ) {}

  /**
   * Stores L1 queue entries by number.
   * @param block If defined, records that all entries queued up to the end of this block are now stored.
   */
  async keepEntries(
    rollup: RollupTarget,
    entries: ReadonlyMap<bigint, Uint8Array>,
    block: bigint | undefined,
  ): Promise<void> {
    const rows = [...entries].map(([number, entry]) => ({ ...columns(rollup), number, entry: hexlify(entry) }));
    await atomically(this.db, async (tx) => {
      for (let at = 0; at < rows.length; at += ROWS) {
        await tx
          .insertInto("rollup_queue_entries")
          .values(rows.slice(at, at + ROWS))
          .onConflict((conflict) => conflict.doNothing())
          .execute();
      }
      if (block === undefined) return;
      await tx
        .insertInto("rollup_queues")
        .values({ ...columns(rollup), block })
        .onConflict((conflict) => conflict.columns(["chain_id", "rollup"]).doUpdateSet({ block }))
        .execute();
    });
  }

  /** Deletes a stored queue entry that does not match the entry on L1. */
  async dropEntry(rollup: RollupTarget, number: bigint): Promise<void> {
    await this.db.deleteFrom("rollup_queue_entries").where(isOf(rollup)).where("number", "=", number).execute();
  }

  /** Returns another rollup that was followed with this store, or undefined if there is none. */
  async otherRollup(rollup: RollupTarget): Promise<RollupTarget | undefined> {
    const own = columns(rollup);
    const rows = await this.db.selectFrom("rollup_queues").select(["chain_id", "rollup"]).execute();
    const other = rows.find((row) => row.chain_id !== own.chain_id || row.rollup !== own.rollup);
    return other && { chainId: other.chain_id, rollup: other.rollup };
  }

  /** Block up to which all entries are stored; undefined if none. */
  async queueBlock(rollup: RollupTarget): Promise<bigint | undefined> {
    const row = await this.db.selectFrom("rollup_queues").select("block").where(isOf(rollup)).executeTakeFirst();
    return row?.block;
  }

  /** Stored entries `from` (inclusive) to `to` (exclusive); there may be gaps. */
  async entries(rollup: RollupTarget, from: bigint, to: bigint): Promise<ReadonlyMap<bigint, Uint8Array>> {
    const rows = await this.db
      .selectFrom("rollup_queue_entries")
      .select(["number", "entry"])
      .where(isOf(rollup))
      .where("number", ">=", from)
      .where("number", "<", to)
      .orderBy("number")
      .execute();
    return new Map(rows.map(({ number, entry }) => [number, getBytes(entry)]));
  }

  /** Stores the code of a game's rules, which the caller has verified, by its lowercase address. */
  async keepCode(rollup: RollupTarget, address: string, code: Uint8Array): Promise<void> {
    await this.db
      .insertInto("rollup_codes")
      .values({ ...columns(rollup), address, code: Buffer.from(code).toString("base64") })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  }

  /** Stored code at a lowercase address; undefined if none. */
  async code(rollup: RollupTarget, address: string): Promise<Uint8Array | undefined> {
    const row = await this.db
      .selectFrom("rollup_codes")
      .select("code")
      .where(isOf(rollup))
      .where("address", "=", address)
      .executeTakeFirst();
    return row && Buffer.from(row.code, "base64");
  }

  /**
   * Signs a batch certificate, or returns the stored signature if it was already signed. The batch is recorded
   * before the key is used, as `signOnce` explains. A key may sign only one batch per batch number, across all epochs.
   * @throws `SIGNING_CONFLICT` if this key has signed a different batch with the same number.
   */
  async sign(
    rollup: RollupTarget,
    certificate: Certificate,
    signer: CertificateSigner,
    signal?: AbortSignal,
  ): Promise<SignedCertificate> {
    const unsigned = { ...certificate, signer: signer.address };
    const signature = await signOnce(this.db, {
      claim: (tx) => claim(tx, rollup, certificate, signer.address),
      find: (tx) =>
        certificates(tx, rollup)
          .where("batch_hash", "=", certificate.batchHash)
          .where("epoch", "=", certificate.epoch)
          .where("signer", "=", signer.address.toLowerCase())
          .executeTakeFirst(),
      sign: () => signer.signCertificate(certificate, rollup, signal),
      keep: (tx, made) => insert(tx, rollup, [{ ...unsigned, signature: made }], true),
    });
    this.committed();
    return { ...unsigned, signature };
  }

  /** Stores other validators' certificates, which the caller must have verified. */
  async collect(rollup: RollupTarget, found: readonly SignedCertificate[]): Promise<void> {
    if (found.length > 0) await atomically(this.db, (tx) => insert(tx, rollup, found, false));
  }

  /** Highest batch that `signer` has certified or has been asked to certify; undefined if none. */
  async lastSigned(rollup: RollupTarget, signer: string): Promise<bigint | undefined> {
    const row = await this.db
      .selectFrom("rollup_signed")
      .select((select) => select.fn.max("number").as("number"))
      .where(isOf(rollup))
      .where("signer", "=", signer.toLowerCase())
      .executeTakeFirst();
    return row?.number ?? undefined;
  }

  /**
   * Returns the certificates of batches after number `after`, lowest first. If `options.own` is set, only this
   * operator's certificates are returned.
   */
  async certificates(
    rollup: RollupTarget,
    after: bigint,
    options: { readonly own: boolean; readonly limit: number },
  ): Promise<readonly SignedCertificate[]> {
    const rows = await certificates(this.db, rollup)
      .where("number", ">", after)
      .$if(options.own, (query) => query.where("own", "=", 1n))
      .orderBy("number")
      .orderBy("epoch")
      .orderBy("signer")
      .limit(options.limit)
      .execute();
    return rows.map(readCertificate);
  }

  /** Signatures of one batch in one epoch, by checksummed signer. */
  async signaturesOf(rollup: RollupTarget, batchHash: string, epoch: bigint): Promise<ReadonlyMap<string, string>> {
    const rows = await certificates(this.db, rollup)
      .where("batch_hash", "=", batchHash)
      .where("epoch", "=", epoch)
      .execute();
    return new Map(rows.map(({ signer, signature }) => [getAddress(signer), signature]));
  }

  /** Returns the stored proof of this batch and prover, or stores `proof`. */
  async claimProof(rollup: RollupTarget, proof: StoredProof): Promise<StoredProof> {
    return atomically(this.db, async (tx) => {
      const { batchHash, number, segment, salt } = proof;
      const prover = proof.prover.toLowerCase();
      await tx
        .insertInto("rollup_proofs")
        .values({ ...columns(rollup), batch_hash: batchHash, number, prover, segment: BigInt(segment), salt })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
      const row = await tx
        .selectFrom("rollup_proofs")
        .selectAll()
        .where(isOf(rollup))
        .where("batch_hash", "=", batchHash)
        .where("prover", "=", prover)
        .executeTakeFirstOrThrow();
      return { batchHash, number, prover: proof.prover, segment: Number(row.segment), salt: row.salt };
    });
  }
}

function certificates(db: Kysely<Schema>, rollup: RollupTarget) {
  return db.selectFrom("rollup_certificates").selectAll().where(isOf(rollup));
}

function readCertificate(row: Schema["rollup_certificates"]): SignedCertificate {
  return {
    batchHash: row.batch_hash,
    number: row.number,
    epoch: row.epoch,
    signer: getAddress(row.signer),
    signature: row.signature,
  };
}

/** Records the batch that `signer` certifies for a number; throws SIGNING_CONFLICT if it has certified another one. */
async function claim(
  tx: Transaction<Schema>,
  rollup: RollupTarget,
  { number, batchHash }: Certificate,
  by: string,
): Promise<void> {
  const signer = by.toLowerCase();
  const { chain_id, rollup: address } = columns(rollup);
  await tx
    .insertInto("rollup_signed")
    .values({ chain_id, rollup: address, signer, number, batch_hash: batchHash })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  await requireUnpruned(tx, rollupSeries(rollup, "batch"), number);
  const { batch_hash: signed } = await tx
    .selectFrom("rollup_signed")
    .select("batch_hash")
    .where(isOf(rollup))
    .where("signer", "=", signer)
    .where("number", "=", number)
    .executeTakeFirstOrThrow();
  if (signed === batchHash) return;
  throw new RelayerError("SIGNING_CONFLICT", "This key has already certified a different batch with the same number.", {
    alert: true,
    context: { signer, rollup: address, number, signed, rejected: batchHash },
  });
}

async function insert(
  tx: Transaction<Schema>,
  rollup: RollupTarget,
  found: readonly SignedCertificate[],
  own: boolean,
): Promise<void> {
  for (const { batchHash, number, epoch, signer, signature } of found) {
    await tx
      .insertInto("rollup_certificates")
      .values({
        ...columns(rollup),
        batch_hash: batchHash,
        epoch,
        signer: signer.toLowerCase(),
        number,
        signature,
        own: own ? 1n : 0n,
      })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  }
}
