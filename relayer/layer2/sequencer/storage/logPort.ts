import type { HandOvers } from "../../../../runtime/lease/handOvers";
import type { LoanStore } from "./loanStore";

/** Identifies a rollup in a log. `rollup` is the contract's address, in lowercase. */
export const logScope = (chainId: bigint, rollup: string): string => `${chainId}:${rollup}`;

/** Stored state after `batch`, from which the log can be replayed. */
export interface Checkpoint {
  readonly batch: bigint;
  /** Identifies the stored state within its log. */
  readonly file: string;
  /** The section whose first record follows the checkpoint. */
  readonly next: string;
}

/** Consecutive records that a log can replace as a unit: a log file, or a frame in PostgreSQL. */
export interface LogSection {
  readonly name: string;
  readonly records: readonly Uint8Array[];
}

/** The sequencer's write-ahead log. Only the leader may write to it, and only after it has read it to the end. */
export interface SequencerLog {
  /** The checkpoints, oldest first, as of the time when the log was opened or last read to the end. */
  readonly checkpoints: readonly Checkpoint[];
  /** Number of bytes written since the latest checkpoint. */
  readonly tailBytes: number;
  /** Returns the bytes of a checkpoint, for `decodeState`. */
  readCheckpoint(checkpoint: Checkpoint): Promise<Buffer>;
  /**
   * Yields all records after a checkpoint, oldest first. Do not append records while reading.
   * @param follows Called at the end of a log that other processes can extend. Reading continues if it resolves to true.
   */
  read(checkpoint: Checkpoint, follows?: () => Promise<boolean>): AsyncGenerator<LogSection>;
  /** Appends a record, which is stored once `durable` resolves. */
  append(record: Uint8Array): void;
  /**
   * Resolves when all appended records are stored. If it rejects, they may or may not be stored, and every later call
   * rejects too.
   */
  durable(): Promise<void>;
  /**
   * Adds a checkpoint after the records so far, and deletes everything that precedes the latest checkpoint at or before
   * batch `oldest`. Resolves once `state` has been read, which can be before the checkpoint is stored.
   */
  checkpoint(batch: bigint, oldest: bigint, state: Iterable<Uint8Array>): Promise<void>;
  /** Atomically replaces a section and all later ones with `records`. It must be the first write of a session. */
  rewrite(section: string, records: readonly Uint8Array[]): Promise<void>;
  /** Stores the remaining records. */
  close(): Promise<void>;
}

/** Writes the first records of a new log, which exists only once this has resolved. */
export type FinishLog = (records: readonly Uint8Array[]) => Promise<SequencerLog>;

/** The reason why a session has ended although nothing needs the operator. The sequencer then begins a new one. */
export class SessionEnded extends Error {
  /**
   * @param reason One of these:
   * - `deposed`: another process has taken the lease.
   * - `frames_lost`: the database no longer has a frame that it had confirmed.
   * - `handed_over`: the lease holder has failed at a duty, and has passed the lease to a standby.
   * - `replaced`: the leader has rewritten or pruned the part of the log that this standby was reading.
   * - `closed`: the process is stopping, or has closed the session.
   */
  constructor(readonly reason: "deposed" | "frames_lost" | "handed_over" | "replaced" | "closed") {
    super(`the sequencer's session with its log has ended: ${reason}`);
    this.name = "SessionEnded";
  }
}

/** The standby to which a leader would hand over. */
export interface Successor {
  readonly holder: string;
  /** True if the standby receives requests, such as a load balancer's health checks. */
  readonly isContacted: boolean;
  /** The earlier handovers, which decide whether another one is allowed. */
  readonly handOvers: HandOvers;
}

/** One period as a standby, and the term as the leader that may follow it. */
export interface LogSession {
  /** The term in which this session leads, or undefined while it is a standby. A log in files always has term 0. */
  readonly term: number | undefined;
  /** True while no other process can have become the leader. */
  readonly isCurrent: boolean;
  /** Aborts with a {@link SessionEnded} when the session can no longer use the log. */
  readonly ended: AbortSignal;
  /** True if the log is a copy, so that another sequencer may still be running with the original. */
  readonly isCopy: boolean;
  readonly loans: LoanStore;
  /** Opens the log. Resolves to undefined if there is none yet. */
  open(): Promise<SequencerLog | undefined>;
  /** Stores the state after `batch` as the start of a log that will replace the present one. Only the leader may. */
  create(batch: bigint, state: Iterable<Uint8Array>): Promise<FinishLog>;
  /**
   * Takes the lease if it is free. Resolves to true if this process leads, and to false if another one holds the lease.
   * @param isReady Whether to announce that a leader can hand over to this process. The default is true. A process
   *   that is not ready leaves a free lease to one that is.
   * @param isContacted Whether this process receives requests. The default is false.
   */
  acquire(isReady?: boolean, isContacted?: boolean): Promise<boolean>;
  /** Resolves to true if another process has recently announced that it is ready to lead. */
  hasStandby(): Promise<boolean>;
  /** Resolves to the standby that is best suited to take over from a failing leader, or to undefined if none is. */
  successor(): Promise<Successor | undefined>;
  /**
   * Ends the session at once, and passes the lease to the standby `holder` in the background.
   * @param count The number of this handover in its series.
   */
  handOver(holder: string, count: number): void;
  /** Records that the log no longer counts as a copy. */
  adopt(): Promise<void>;
  /** Ends the session and releases its lease. Never rejects. */
  close(): Promise<void>;
}

/** Receives what happens to a session in the background. */
export interface LogListener {
  /** Called when `isCurrent` has become false, and when it has become true again. */
  leaseChanged(isCurrent: boolean): void;
  /** Called when a statement has failed and is going to be repeated. */
  failed(error: unknown, retryInMs: number): void;
  /** Called when a frame that the database had confirmed turns out to be missing. */
  framesLost(frame: { readonly position: bigint; readonly term: number }): void;
}

/** The place in which a sequencer keeps its log: a directory, or a PostgreSQL database. */
export interface LogStore {
  /** True if several processes can use the store at once, one as the leader and the others as standbys. */
  readonly isShared: boolean;
  /**
   * Begins a session. Close the previous one first.
   * @param signal Aborts when the process stops. Records that were already appended can still be stored afterwards.
   * @throws LOG_LOCKED if another process uses a store that is not shared, or DATA_TOO_NEW.
   */
  begin(listener: LogListener, signal: AbortSignal): Promise<LogSession>;
  close(): Promise<void>;
}
