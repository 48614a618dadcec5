import { same } from "../../../../protocol/layer2/transition/authority";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import { readSigned, AT_BYTES } from "../../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import { hexlify } from "ethers";
import { RelayerError } from "../../../../runtime/errors";
import type { Prepared } from "./assembler";
import { Engine, type BatchHeader, type EngineDeps, type Execution, type SealedBatch } from "../execution/engine";
import { decodeRecord, type LogRecord } from "../storage/logRecord";
import { nonceOf } from "./pendingState";
import { readState } from "../storage/stateFile";
import type { Checkpoint } from "../storage/logManifest";
import type { WriteAheadLog } from "../storage/writeAheadLog";

/**
 * The maximum age of an unposted batch's timestamp, in seconds. Layer 1 accepts up to 15 minutes, and the margin allows
 * time for posting.
 */
export const STALE_SECONDS = 720n;

/** Callbacks that receive the batches and transactions replayed from the write-ahead log. */
export interface RecoveryEvents {
  sealed(batch: SealedBatch): void;
  executed(prepared: Prepared, execution: Execution & { readonly result: 0 }, nonce: bigint | undefined): void;
  dropped(prepared: Prepared, result: Exclude<Result, 0>): void;
}

/** The state restored from the write-ahead log. Replay stops at the first batch that must be rebuilt. */
export interface Replayed {
  readonly engine: Engine;
  /** The timestamp of the latest sealed batch. */
  readonly time: bigint;
  /** Transactions to execute again on this state, in order; undefined if there are none. */
  readonly again?: {
    readonly transactions: readonly Prepared[];
    /** Replaces the end of the log with the records of their execution. */
    readonly write: (records: readonly Uint8Array[]) => Promise<WriteAheadLog>;
  };
}

/** Returns the newest checkpoint at or before the given batch number. Throws LOG_DIVERGED if there is none. */
function checkpointFor(log: WriteAheadLog, number: bigint): Checkpoint {
  const found = log.checkpoints.findLast((each) => each.batch <= number);
  if (found !== undefined) return found;
  throw new RelayerError(
    "LOG_DIVERGED",
    "Layer 1 rolled back past the oldest checkpoint of the write-ahead log. Move the log's directory elsewhere " +
      "and restart to recover from the chain.",
    { alert: true, context: { number, oldest: log.checkpoints[0]?.batch } },
  );
}

/**
 * Replays the write-ahead log to restore the sequencer's state. Batches up to `head.number` are already on layer 1 and
 * must reproduce their logged result.
 *
 * If a later batch gives a different result or its timestamp is too old to post, replay stops there. The transactions
 * from that batch onward are returned in `again` to be executed again.
 */
export async function replay(
  log: WriteAheadLog,
  head: Head,
  deps: EngineDeps,
  events: RecoveryEvents,
): Promise<Replayed> {
  const checkpoint = checkpointFor(log, head.number);
  const stored = await readState(log.pathOf(checkpoint.file), deps.crypto);
  const engine = new Engine(stored.ledger, stored.number, deps);
  const replaying = new Replaying(engine, stored.time, head, deps, events);
  /** The end of the part of the log that remains unchanged. */
  let end: { file: string; retained: readonly Uint8Array[] } = { file: checkpoint.next, retained: [] };
  for await (const { file, records } of log.read(checkpoint)) {
    for (const [at, bytes] of records.entries()) {
      const isSealed = await replaying.take(decodeRecord(bytes));
      if (isSealed) end = { file, retained: records.slice(0, at + 1) };
    }
  }
  const { time, again: transactions } = replaying;
  if (transactions === undefined) return { engine, time };
  const write = async (written: readonly Uint8Array[]): Promise<WriteAheadLog> => {
    await log.rewrite(end.file, [...end.retained, ...written]);
    return log;
  };
  return { engine, time, again: { transactions, write } };
}

interface Head {
  readonly number: bigint;
  readonly now: bigint;
}

/** Replays the write-ahead log's records on an execution engine, up to the first batch that must be rebuilt. */
class Replaying {
  /**
   * The transactions to execute again, from the first batch that must be rebuilt onward. Undefined until such a batch
   * is found.
   */
  again: Prepared[] | undefined;
  /** Transactions of the open batch. */
  private open: Prepared[] = [];

  constructor(
    private readonly engine: Engine,
    /** The timestamp of the latest sealed batch. */
    public time: bigint,
    private readonly head: Head,
    private readonly deps: EngineDeps,
    private readonly events: RecoveryEvents,
  ) {}

  /** Replays one log record. Resolves to true if the record sealed a batch that does not need to be rebuilt. */
  async take(record: LogRecord): Promise<boolean> {
    const { engine, again } = this;
    if (again !== undefined) {
      if (record.kind === "transaction") again.push(prepare(record.bytes, this.deps));
      return false;
    }
    switch (record.kind) {
      case "open":
        this.begin(record.header);
        return false;
      case "entries":
        await engine.consume(record.count);
        return false;
      case "cut":
        engine.cut();
        return false;
      case "transaction":
        await this.execute(prepare(record.bytes, this.deps));
        return false;
      case "seal":
        return this.seal(record);
      case "dropped":
        this.events.dropped(prepare(record.bytes, this.deps), record.result as Exclude<Result, 0>);
        return false;
    }
  }

  private begin(header: BatchHeader): void {
    const { engine, head } = this;
    // An empty batch was reopened.
    if (engine.open !== undefined) engine.abandon();
    this.open = [];
    if (header.number > head.number && header.time + STALE_SECONDS < head.now) this.diverge(header.number);
    else engine.begin(header);
  }

  private async execute(prepared: Prepared): Promise<void> {
    const { engine } = this;
    const nonce = nonceOf(engine, prepared);
    this.open.push(prepared);
    const number = engine.open?.header.number ?? 0n;
    const execution = await engine.execute(prepared.signed);
    if (execution.result !== RESULT.Applied) this.diverge(number);
    else this.events.executed(prepared, execution, nonce);
  }

  private seal({ number, stateHash }: LogRecord & { readonly kind: "seal" }): boolean {
    const sealed = this.engine.seal();
    if (!same(sealed.state.hash, stateHash)) {
      if (number > this.head.number) this.engine.unseal();
      this.diverge(number);
      return false;
    }
    this.time = sealed.header.time;
    this.open = [];
    this.events.sealed(sealed);
    return true;
  }

  private diverge(number: bigint): void {
    if (number <= this.head.number) {
      throw new RelayerError(
        "LOG_DIVERGED",
        "Replaying the write-ahead log gives a result that differs from the batch on layer 1.",
        {
          alert: true,
          context: { number },
        },
      );
    }
    if (this.engine.open !== undefined) this.engine.abandon();
    this.again = this.open;
  }
}

/**
 * Returns the transactions that were logged after the last sealed batch whose state hash is in `passed`, the set of
 * state hashes that are on layer 1. Earlier transactions are already part of the state on layer 1.
 */
export async function transactionsBehind(
  passed: ReadonlySet<string>,
  log: WriteAheadLog,
  deps: { readonly crypto: LedgerCrypto },
): Promise<readonly Prepared[]> {
  let found: Prepared[] = [];
  for await (const { records } of log.read(log.checkpoints[0] as Checkpoint)) {
    for (const bytes of records) {
      const record = decodeRecord(bytes);
      if (record.kind === "transaction") found.push(prepare(record.bytes, deps));
      if (record.kind === "seal" && passed.has(hexlify(record.stateHash))) found = [];
    }
  }
  return found;
}

/** Decodes a logged transaction and computes its hash. */
export function prepare(bytes: Uint8Array, { crypto }: { readonly crypto: LedgerCrypto }): Prepared {
  const reader = new WireReader(bytes);
  const signed = readSigned(reader);
  if (signed === undefined || reader.left !== 0) throw new RangeError("The data is not a valid signed transaction.");
  return { signed, bytes, hash: crypto.keccak256(signed.at === undefined ? bytes : bytes.subarray(AT_BYTES)) };
}
