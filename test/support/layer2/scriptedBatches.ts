import { hexlify } from "ethers";
import { batchHash, type PostedSegment } from "../../../protocol/layer2/batch";
import {
  decodeL1QueueEntry,
  encodeL1QueueEntry,
  type L1QueueEntry,
} from "../../../protocol/layer2/transactions/l1QueueEntries";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { Transaction } from "../../../protocol/layer2/transactions/transactions";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import type { Journal } from "../../../relayer/layer2/replica/journal";
import type { KnownBatch } from "../../../relayer/layer2/replica/knownBatch";
import { Replica, type BatchInputs, type PostedBatch } from "../../../relayer/layer2/replica/replica";
import type { Ledgers } from "../../../relayer/layer2/replica/replicaStorage";
import { firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import type { SignatureRecovery } from "../../../relayer/layer2/signatures/signatureBatch";
import { TIME, digests, player, run, segmentOf, sign } from "./ledger";
import { Random } from "../random";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";

const PLAYERS = 4;
const SEGMENTS = 2;
const TRANSFERS = 4;
/** Time between two batches. */
export const INTERVAL = 15n;

type LedgerCrypto = Awaited<ReturnType<typeof createLedgerCrypto>>;

/** A batch with its inputs from layer 1, and the state after it. */
export interface ScriptedBatch extends PostedBatch {
  readonly inputs: BatchInputs;
}

/** True batches of deposits and random transfers, determined by a seed. Each also creates accounts. */
export class ScriptedBatches {
  readonly first: KnownBatch;
  readonly made: ScriptedBatch[] = [];
  private readonly ledger: Ledger;
  private readonly random: Random;
  private readonly nonces = new Map<number, bigint>();
  private readonly players = Array.from({ length: PLAYERS }, (_, number) => player(number));

  private constructor(
    readonly crypto: LedgerCrypto,
    seed: number,
  ) {
    this.ledger = new Ledger(crypto);
    this.random = new Random(seed);
    const batch = firstBatch({ number: 1n, timestamp: TIME });
    this.first = { batch, hash: hexlify(batchHash(crypto, batch)) };
  }

  static async of(seed: number, count: number): Promise<ScriptedBatches> {
    const batches = new ScriptedBatches(await createLedgerCrypto(), seed);
    while (batches.made.length < count) batches.make();
    return batches;
  }

  /** The batch with this number; 0 is the initial one. */
  at(number: bigint): KnownBatch {
    return number === 0n ? this.first : (this.made[Number(number) - 1] as ScriptedBatch);
  }

  /** A replica that executes these batches. */
  replica(ledgers: Ledgers, journal: Journal, recovery?: SignatureRecovery): Replica {
    const rules = { execute: () => Promise.reject(new Error("nobody plays here")) };
    return new Replica({ ...ledgers, crypto: this.crypto, digests, rules, recovery }, journal);
  }

  /** Executes the batches behind the replica's latest one, up to a number. */
  async follow(replica: Replica, to: bigint): Promise<void> {
    while (replica.at.batch.number < to) {
      const next = this.made[Number(replica.at.batch.number)] as ScriptedBatch;
      const { kind } = await replica.apply(next, next.inputs);
      if (kind !== "applied") throw new Error(`batch ${next.batch.number} was found false`);
    }
  }

  private make(): void {
    const { crypto, ledger } = this;
    const parent = this.at(BigInt(this.made.length));
    const number = parent.batch.number + 1n;
    const time = parent.batch.time + INTERVAL;
    const entries = this.players.map(({ address }) => depositFor(address, time));
    const segments: PostedSegment[] = [];
    const add = (body: Uint8Array, queued: readonly L1QueueEntry[]): void => {
      run(ledger, body, queued, { time, queueTime: time, crypto });
      segments.push({ body, claimed: ledger.state().hash });
    };
    add(
      segmentOf(entries.length),
      entries.map((bytes) => decodeL1QueueEntry(bytes) as L1QueueEntry),
    );
    for (let i = 0; i < SEGMENTS; i++) add(segmentOf(0, ...this.transfers()), []);
    const { root, nextLeaf, queue, work } = ledger.state();
    const batch = {
      ...parent.batch,
      number,
      time,
      queueTime: time,
      postedAt: time,
      blockNumber: number + 1n,
      segments: segments.length,
      parent: Buffer.from(parent.hash.slice(2), "hex"),
      state: { root, nextLeaf, queue, work },
    };
    const inputs = { entries, movesHalt: NO_HALT };
    this.made.push({ batch, hash: hexlify(batchHash(crypto, batch)), segments, inputs });
  }

  /** Transfers between random accounts, which belong to the players by turns. */
  private transfers(): readonly (readonly [Transaction, Uint8Array])[] {
    const { ledger, random, nonces, players } = this;
    const accounts = (ledger.nextLeaf - 1) / 2;
    return Array.from({ length: TRANSFERS }, () => {
      const from = random.below(accounts);
      const to = (from + 1 + random.below(accounts - 1)) % accounts;
      const transfer = { kind: "Transfer", from: 2 * from + 2, to: 2 * to + 2, amount: 1n } as const;
      const { key } = players[from % PLAYERS] as (typeof players)[number];
      const nonce = nonces.get(from) ?? 0n;
      nonces.set(from, nonce + 1n);
      return [transfer, sign(key, transfer, nonce, ledger)] as const;
    });
  }
}

function depositFor(to: Uint8Array, time: bigint): Uint8Array {
  return encodeL1QueueEntry({ kind: "Deposit", queuedAt: time - 1n, to, balance: 0, asset: 0, amount: 1_000n });
}
