import { getAddress, getBytes, hexlify } from "ethers";
import { hexToBytes } from "../../../protocol/hex";
import { sql, type Kysely, type Selectable, type Transaction } from "kysely";
import type { SenderLease } from "../../../runtime/txManager/senderLease";
import type {
  TransactionAccount,
  TransactionAttempt,
  TransactionId,
  TransactionRequest,
  TransactionRow,
  TransactionStatus,
  TransactionStore,
} from "../../../runtime/txManager/transactionStore";
import type { SidecarBlob, TransactionOutcome } from "../../../runtime/ports";
import { lockAccount, lockUnder, senderOf } from "../accountLock";
import { atomically } from "../atomically";
import type { Schema } from "../schema";

const OPEN: readonly TransactionStatus[] = ["reserved", "pending"];

const NOT_MINED = { mined_hash: null, mined_succeeded: null, mined_block: null, mined_gas_used: null };
const isOpen = (status: string): boolean => OPEN.some((open) => open === status);

/**
 * Returns the lowest nonce at or above `floor` that no open or mined transaction uses, ignoring the transaction with
 * the key `besides`.
 */
async function freeNonce(
  tx: Transaction<Schema>,
  account: TransactionAccount,
  floor: bigint,
  besides: string,
): Promise<bigint> {
  const held = await selectAccount(tx, account)
    .clearSelect()
    .select("nonce")
    .where("nonce", ">=", floor)
    .where("status", "in", [...OPEN, "mined"])
    .where("key", "!=", besides)
    .orderBy("nonce")
    .execute();
  let free = floor;
  for (const { nonce } of held) {
    if (nonce > free) break;
    free = nonce + 1n;
  }
  return free;
}

function readAttempt(row: Selectable<Schema["transaction_attempts"]>): TransactionAttempt {
  return {
    hash: row.hash,
    raw: row.raw,
    nonce: row.nonce,
    kind: row.kind as TransactionAttempt["kind"],
    maxFeePerGas: BigInt(row.max_fee_per_gas),
    maxPriorityFeePerGas: BigInt(row.max_priority_fee_per_gas),
    ...(row.max_fee_per_blob_gas !== null && { maxFeePerBlobGas: BigInt(row.max_fee_per_blob_gas) }),
    createdAt: Number(row.created_at),
  };
}

function readOutcome(row: Selectable<Schema["transactions"]>): TransactionOutcome | undefined {
  if (row.status !== "mined") return undefined;
  return {
    hash: row.mined_hash as string,
    succeeded: row.mined_succeeded === 1n,
    blockNumber: row.mined_block as bigint,
    gasUsed: row.mined_gas_used as bigint,
  };
}

type RowOf = Selectable<Schema["transactions"]>;

/** Reads the attempts and blobs of a row. */
async function completed(db: Kysely<Schema>, row: RowOf): Promise<TransactionRow> {
  const { chain_id, sender, key } = row;
  const id = { chain_id, sender, key };
  const attempts = await db
    .selectFrom("transaction_attempts")
    .selectAll()
    .where((where) => where.and(id))
    .orderBy("idx")
    .execute();
  const blobs = await db
    .selectFrom("transaction_blobs")
    .selectAll()
    .where((where) => where.and(id))
    .orderBy("idx")
    .execute();
  return {
    chainId: chain_id,
    sender: getAddress(sender),
    key,
    to: row.to_address,
    data: row.data,
    ...(row.value !== "0" && { value: BigInt(row.value) }),
    gasLimit: row.gas_limit,
    ...(blobs.length > 0 && { blobs: blobs.map(readBlob) }),
    createdAt: Number(row.created_at),
    nonce: row.nonce,
    status: row.status as TransactionStatus,
    attempts: attempts.map(readAttempt),
    outcome: readOutcome(row),
  };
}

function readBlob({ content, commitment, proof }: Schema["transaction_blobs"]): SidecarBlob {
  return { blob: hexToBytes(content), commitment: getBytes(commitment), proof: getBytes(proof) };
}

async function keep(tx: Transaction<Schema>, id: TransactionId, blobs: readonly SidecarBlob[]): Promise<void> {
  for (const [at, { blob, commitment, proof }] of blobs.entries()) {
    await tx
      .insertInto("transaction_blobs")
      .values({
        chain_id: id.chainId,
        sender: senderOf(id),
        key: id.key,
        idx: BigInt(at),
        content: `0x${Buffer.from(blob).toString("hex")}`,
        commitment: hexlify(commitment),
        proof: hexlify(proof),
      })
      .onConflict((conflict) => conflict.columns(["chain_id", "sender", "key", "idx"]).doNothing())
      .execute();
  }
}

/** Deletes the blobs of a settled transaction: they are large and not needed any more. */
async function forgetBlobs(tx: Transaction<Schema>, id: TransactionId): Promise<void> {
  await tx
    .deleteFrom("transaction_blobs")
    .where("chain_id", "=", id.chainId)
    .where("sender", "=", senderOf(id))
    .where("key", "=", id.key)
    .execute();
}

const selectAccount = (db: Kysely<Schema>, account: TransactionAccount) =>
  db
    .selectFrom("transactions")
    .selectAll()
    .where("chain_id", "=", account.chainId)
    .where("sender", "=", senderOf(account));

const updateRow = (db: Kysely<Schema>, id: TransactionId) =>
  db
    .updateTable("transactions")
    .where("chain_id", "=", id.chainId)
    .where("sender", "=", senderOf(id))
    .where("key", "=", id.key);

/** Reads a transaction's status and nonce without its calldata, which can be a whole batch. */
async function findState(db: Kysely<Schema>, id: TransactionId): Promise<Pick<RowOf, "status" | "nonce"> | undefined> {
  return selectAccount(db, id).clearSelect().select(["status", "nonce"]).where("key", "=", id.key).executeTakeFirst();
}

async function existing(db: Kysely<Schema>, id: TransactionId): Promise<TransactionRow> {
  return completed(db, await selectAccount(db, id).where("key", "=", id.key).executeTakeFirstOrThrow());
}

async function holder(db: Kysely<Schema>, account: TransactionAccount, nonce: bigint): Promise<RowOf | undefined> {
  return selectAccount(db, account).where("nonce", "=", nonce).where("status", "in", OPEN).executeTakeFirst();
}

async function insert(tx: Transaction<Schema>, request: TransactionRequest, nonce: bigint): Promise<TransactionRow> {
  await tx
    .insertInto("transactions")
    .values({
      chain_id: request.chainId,
      sender: senderOf(request),
      key: request.key,
      to_address: request.to,
      data: request.data,
      value: `${request.value ?? 0n}`,
      gas_limit: request.gasLimit,
      nonce,
      status: "reserved",
      ...NOT_MINED,
      created_at: BigInt(request.createdAt),
    })
    .execute();
  if (request.blobs !== undefined) await keep(tx, request, request.blobs);
  return existing(tx, request);
}

/**
 * Stores outgoing transactions in the SQL database. If constructed with a lease, it rejects writes once another process
 * has taken over that lease.
 */
export class TransactionRepository implements TransactionStore {
  constructor(
    private readonly db: Kysely<Schema>,
    private readonly lease?: SenderLease,
  ) {}

  async reserve(request: TransactionRequest, floor: bigint): Promise<TransactionRow> {
    return this.locked(request, async (tx) => {
      if ((await findState(tx, request)) !== undefined) return existing(tx, request);
      return insert(tx, request, await freeNonce(tx, request, floor, request.key));
    });
  }

  async reserveAt(request: TransactionRequest, nonce: bigint): Promise<TransactionRow | undefined> {
    return this.locked(request, async (tx) => {
      if ((await findState(tx, request)) !== undefined) return existing(tx, request);
      return (await holder(tx, request, nonce)) === undefined ? insert(tx, request, nonce) : undefined;
    });
  }

  async reassign(id: TransactionId, nonce: bigint, floor: bigint): Promise<TransactionRow> {
    return this.locked(id, async (tx) => {
      const row = await findState(tx, id);
      if (row?.nonce === nonce) {
        const next = await freeNonce(tx, id, floor, id.key);
        await updateRow(tx, id)
          .set({ nonce: next, status: "reserved", ...NOT_MINED })
          .execute();
      }
      return existing(tx, id);
    });
  }

  async addAttempt(id: TransactionId, attempt: TransactionAttempt): Promise<boolean> {
    return this.locked(id, async (tx) => {
      const row = await findState(tx, id);
      if (row === undefined || !isOpen(row.status) || row.nonce !== attempt.nonce) return false;
      const { count } = await tx
        .selectFrom("transaction_attempts")
        .select(sql<bigint>`count(*)`.as("count"))
        .where("chain_id", "=", id.chainId)
        .where("sender", "=", senderOf(id))
        .where("key", "=", id.key)
        .executeTakeFirstOrThrow();
      await tx
        .insertInto("transaction_attempts")
        .values({
          hash: attempt.hash,
          chain_id: id.chainId,
          sender: senderOf(id),
          key: id.key,
          idx: count,
          raw: attempt.raw,
          nonce: attempt.nonce,
          kind: attempt.kind,
          max_fee_per_gas: attempt.maxFeePerGas.toString(),
          max_priority_fee_per_gas: attempt.maxPriorityFeePerGas.toString(),
          max_fee_per_blob_gas: attempt.maxFeePerBlobGas?.toString() ?? null,
          created_at: BigInt(attempt.createdAt),
        })
        .onConflict((conflict) => conflict.column("hash").doNothing())
        .execute();
      await updateRow(tx, id).set({ status: "pending" }).execute();
      return true;
    });
  }

  async keepBlobs(id: TransactionId, blobs: readonly SidecarBlob[]): Promise<TransactionRow> {
    return this.locked(id, async (tx) => {
      await keep(tx, id, blobs);
      return existing(tx, id);
    });
  }

  async settleMined(id: TransactionId, outcome: TransactionOutcome): Promise<void> {
    await this.locked(id, async (tx) => {
      await updateRow(tx, id)
        .set({
          status: "mined",
          mined_hash: outcome.hash,
          mined_succeeded: outcome.succeeded ? 1n : 0n,
          mined_block: outcome.blockNumber,
          mined_gas_used: outcome.gasUsed,
        })
        .where("status", "in", [...OPEN, "mined"])
        .execute();
      await forgetBlobs(tx, id);
    });
  }

  async settleAbandoned(id: TransactionId): Promise<void> {
    await this.locked(id, async (tx) => {
      await updateRow(tx, id).set({ status: "abandoned" }).where("status", "in", OPEN).execute();
      await forgetBlobs(tx, id);
    });
  }

  async reopen(id: TransactionId): Promise<TransactionRow> {
    return this.locked(id, async (tx) => {
      const row = await findState(tx, id);
      if (row?.status === "mined" && (await holder(tx, id, row.nonce)) === undefined) {
        await updateRow(tx, id)
          .set({ status: "pending", ...NOT_MINED })
          .execute();
      }
      return existing(tx, id);
    });
  }

  async find(id: TransactionId): Promise<TransactionRow | undefined> {
    const row = await selectAccount(this.db, id).where("key", "=", id.key).executeTakeFirst();
    return row && completed(this.db, row);
  }

  async findByNonce(account: TransactionAccount, nonce: bigint): Promise<readonly TransactionRow[]> {
    const keysIn = (table: "transactions" | "transaction_attempts") =>
      this.db
        .selectFrom(table)
        .select("key")
        .where((where) => where.and({ chain_id: account.chainId, sender: senderOf(account), nonce }));
    const keys = await keysIn("transactions").unionAll(keysIn("transaction_attempts")).execute();
    const rows = [...new Set(keys.map(({ key }) => key))].map((key) => existing(this.db, { ...account, key }));
    return (await Promise.all(rows)).sort((a, b) => a.createdAt - b.createdAt);
  }

  async open(account: TransactionAccount): Promise<readonly TransactionRow[]> {
    const rows = await selectAccount(this.db, account).where("status", "in", OPEN).execute();
    // Sort in memory, because `order by` would make SQLite scan all of the account's nonces.
    rows.sort((a, b) => Number(a.nonce - b.nonce));
    return Promise.all(rows.map((row) => completed(this.db, row)));
  }

  /** Number of an account's open transactions, and the creation time of the oldest in Unix milliseconds. */
  async waiting(account: TransactionAccount): Promise<{ readonly count: number; readonly since: number | undefined }> {
    const { count, since } = await this.db
      .selectFrom("transactions")
      .select((select) => [select.fn.countAll<bigint>().as("count"), select.fn.min("created_at").as("since")])
      .where("chain_id", "=", account.chainId)
      .where("sender", "=", senderOf(account))
      .where("status", "in", OPEN)
      .executeTakeFirstOrThrow();
    return { count: Number(count), since: (since as bigint | null) === null ? undefined : Number(since) };
  }

  private locked<T>(account: TransactionAccount, step: (tx: Transaction<Schema>) => Promise<T>): Promise<T> {
    return atomically(this.db, async (tx) => {
      if (this.lease === undefined) await lockAccount(tx, account);
      else await lockUnder(tx, this.lease);
      return step(tx);
    });
  }
}
