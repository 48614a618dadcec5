import { same } from "../../../../protocol/layer2/transition/authority";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import { readPosted, withoutPrefixes } from "../../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import { hexlify } from "ethers";
import type { Undo } from "../../../../protocol/layer2/ledger/ledger";
import { RelayerError } from "../../../../runtime/errors";
import type { Prepared } from "./assembler";
import type { BatchHeader, Engine, Execution, SealedBatch } from "../execution/engine";
import { decodeRecord, type LogRecord } from "../storage/logRecord";
import { nonceOf } from "./pendingState";
import type { Checkpoint, LogSection, SequencerLog } from "../storage/logPort";

/**
 * The maximum age of an unposted batch's timestamp, in seconds. Layer 1 accepts up to 15 minutes, and the margin allows
 * time for posting.
 */
export const STALE_SECONDS = 720n;

/** What a replay needs besides its engine. */
export interface ReplayDeps {
  readonly crypto: LedgerCrypto;
  /** Runs a step that calls a game's rules, and repeats it while their code is unavailable. */
  readonly insist: <Value>(step: () => Promise<Value>) => Promise<Value>;
  /** Returns true if a batch that gives another result than the logged one may be built again. */
  readonly mayRebuild: (batch: bigint) => boolean;
  executed(prepared: Prepared, execution: Execution & { readonly result: 0 }, nonce: bigint | undefined): void;
  dropped(prepared: Prepared, result: Exclude<Result, 0>): void;
}

/** The end of the log that has to be replaced, and the transactions in it. */
export interface Rebuild {
  /** The transactions to execute again, in order. */
  readonly transactions: readonly Prepared[];
  /** The first section to replace. */
  readonly section: string;
  /** The records at the start of that section that stay as they are. */
  readonly retained: readonly Uint8Array[];
}

/** The part of the log that holds one batch. */
interface Logged {
  /** The section with the batch's first record, and that record's index in it. */
  readonly section: LogSection;
  readonly at: number;
  /** The timestamp of the previous batch. */
  readonly parentTime: bigint;
  readonly transactions: Prepared[];
}

/** Returns the newest checkpoint at or before the given batch number. Throws LOG_DIVERGED if there is none. */
export function checkpointFor(log: SequencerLog, number: bigint): Checkpoint {
  const found = log.checkpoints.findLast((each) => each.batch <= number);
  if (found !== undefined) return found;
  throw new RelayerError(
    "LOG_DIVERGED",
    "Layer 1 rolled back past the oldest checkpoint of the write-ahead log. Start with an empty directory or " +
      "database and takeOver: true to recover from the chain.",
    { alert: true, context: { number, oldest: log.checkpoints[0]?.batch } },
  );
}

/**
 * Replays the write-ahead log's records on an execution engine, and checks each sealed batch against its logged state
 * hash.
 *
 * A standby replays for days, and learns only when it takes over which batches can still be posted. The replay
 * therefore keeps what it needs to undo the recent batches.
 */
export class Replay {
  /** The sealed batches that `forget` has not dropped, oldest first. */
  private readonly batches: (Logged & { readonly sealed: SealedBatch; readonly undos: readonly Undo[] })[] = [];
  /** What was logged after the latest of these batches. */
  private rest: Logged | undefined;
  /** True once a batch has given another result. From then on, transactions are only collected. */
  private hasDiverged = false;

  /** @param time The timestamp of the latest sealed batch. */
  constructor(
    readonly engine: Engine,
    public time: bigint,
    private readonly deps: ReplayDeps,
  ) {}

  get sealed(): readonly SealedBatch[] {
    return this.batches.map(({ sealed }) => sealed);
  }

  /** Drops the batches before `number`, which can then no longer be posted or undone. */
  forget(number: bigint): void {
    while ((this.batches[0]?.sealed.header.number ?? number) < number) this.batches.shift();
  }

  /** Returns true if the replay still has every sealed batch after `number`. */
  hasAllAfter(number: bigint): boolean {
    return (this.batches[0]?.sealed.header.number ?? this.engine.sealed + 1n) <= number + 1n;
  }

  /** Throws LOG_DIVERGED if a batch has given another result. */
  requireAgreement(): void {
    if (this.hasDiverged) throw diverged(this.engine.sealed + 1n);
  }

  /** Replays one record of a section. Throws LOG_DIVERGED if a batch gives another result and may not be rebuilt. */
  async take(section: LogSection, at: number, record: LogRecord): Promise<void> {
    const { engine, deps } = this;
    this.rest ??= { section, at, parentTime: this.time, transactions: [] };
    const rest = this.rest;
    if (record.kind === "transaction") {
      const prepared = prepare(record.bytes, deps);
      rest.transactions.push(prepared);
      if (!this.hasDiverged) await this.execute(prepared);
    }
    if (this.hasDiverged) return;
    switch (record.kind) {
      case "open":
        // An empty batch was reopened.
        if (engine.open !== undefined) engine.abandon();
        return engine.begin(record.header);
      case "entries":
        for (let count = 0; count < record.count; count++) await deps.insist(() => engine.consume(1));
        return;
      case "cut":
        return engine.cut();
      case "seal":
        return this.seal(record.stateHash, rest);
      case "dropped":
        return deps.dropped(prepare(record.bytes, deps), record.result as Exclude<Result, 0>);
      case "transaction":
        return;
    }
  }

  /**
   * Ends the replay. Undoes the first batch after `head` whose timestamp is too old to post, and all later ones.
   * @returns What has to be executed again, because it was undone or gave another result.
   * @throws LOG_DIVERGED if a batch that gave another result is on layer 1.
   */
  finish(head: { readonly number: bigint; readonly now: bigint }): Rebuild | undefined {
    const { engine, batches, rest } = this;
    if (engine.sealed < head.number) this.requireAgreement();
    const isStale = ({ number, time }: BatchHeader): boolean => number > head.number && time + STALE_SECONDS < head.now;
    const first = batches.findIndex(({ sealed }) => isStale(sealed.header));
    const undone = first === -1 ? [] : batches.splice(first);
    const { open } = engine;
    const isAbandoned = open !== undefined && (undone.length > 0 || isStale(open.header));
    if (isAbandoned) engine.abandon();
    for (const { undos } of undone.toReversed()) engine.unseal(undos);
    // The next record that opens a batch supersedes an empty one, so the log needs no change for it.
    const isRebuilt = this.hasDiverged || (isAbandoned && open.transactions + open.header.entries.length > 0);
    const parts = [...undone, ...(rest !== undefined && isRebuilt ? [rest] : [])];
    const [start] = parts;
    if (start === undefined) return undefined;
    this.time = start.parentTime;
    const { name, records } = start.section;
    return {
      section: name,
      retained: records.slice(0, start.at),
      transactions: parts.flatMap((each) => each.transactions),
    };
  }

  private async execute(prepared: Prepared): Promise<void> {
    const { engine, deps } = this;
    const nonce = nonceOf(engine, prepared);
    const execution = await deps.insist(() => engine.replay(prepared.signed));
    if (execution.result === RESULT.Applied) return deps.executed(prepared, execution, nonce);
    engine.abandon();
    this.diverge();
  }

  private seal(stateHash: Uint8Array, logged: Logged): void {
    const { engine } = this;
    const sealed = engine.seal();
    if (!same(sealed.state.hash, stateHash)) {
      engine.unseal(engine.undos);
      return this.diverge();
    }
    this.batches.push({ ...logged, sealed, undos: engine.undos });
    this.time = sealed.header.time;
    this.rest = undefined;
  }

  private diverge(): void {
    const number = this.engine.sealed + 1n;
    if (!this.deps.mayRebuild(number)) throw diverged(number);
    this.hasDiverged = true;
  }
}

const diverged = (number: bigint): RelayerError =>
  new RelayerError(
    "LOG_DIVERGED",
    `Replaying batch ${number} of the write-ahead log gives another result than the one that was logged. Run the ` +
      "version that wrote the log. If the batch is not posted and no other sequencer is running, you can instead " +
      "start once with takeOver: true to execute its transactions again.",
    { alert: true, context: { number } },
  );

/**
 * Returns the transactions that were logged after the last sealed batch whose state hash is in `passed`, the set of
 * state hashes that are on layer 1. Earlier transactions are already part of the state on layer 1.
 */
export async function transactionsBehind(
  passed: ReadonlySet<string>,
  log: SequencerLog,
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
  const signed = readPosted(reader);
  if (signed === undefined || reader.left !== 0) throw new RangeError("The data is not a valid signed transaction.");
  return { signed, bytes, hash: crypto.keccak256(withoutPrefixes(signed, bytes)) };
}
