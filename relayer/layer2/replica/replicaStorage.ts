import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { MemoryJournal, type Journal } from "./journal";
import type { KnownBatch } from "./knownBatch";

export interface Ledgers {
  readonly ledger: Ledger;
  /** The ledger that holds the state of the last final batch. Absent if the storage does not maintain one. */
  readonly settled?: Ledger;
}

/** The storage for a replica's state, either in memory or on disk. */
export interface ReplicaStorage {
  /** Opens the state that was saved last; undefined if there is none. */
  open(): (Ledgers & { readonly journal: Journal }) | undefined;
  /** Returns empty ledgers. They replace what was saved only when the journal is saved. */
  clear(): Ledgers;
  /** Starts a new journal at the batch whose state the ledgers hold. */
  begin(at: KnownBatch): Journal;
}

/** Keeps a replica's state in memory only. */
export class MemoryStorage implements ReplicaStorage {
  /** @param provesFinal Whether to also maintain a ledger of the last final batch's state. */
  constructor(
    private readonly crypto: LedgerCrypto,
    private readonly provesFinal: boolean,
  ) {}

  open(): undefined {
    return undefined;
  }

  clear(): Ledgers {
    const { crypto, provesFinal } = this;
    return { ledger: new Ledger(crypto), ...(provesFinal && { settled: new Ledger(crypto) }) };
  }

  begin(at: KnownBatch): Journal {
    return new MemoryJournal(at);
  }
}
