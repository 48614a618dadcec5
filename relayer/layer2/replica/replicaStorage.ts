import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { MemoryJournal, type Journal } from "./journal";
import type { KnownBatch } from "./knownBatch";

export interface Ledgers {
  readonly ledger: Ledger;
  /** The ledger of the final state; absent if none is kept. */
  readonly settled?: Ledger;
}

/** The state of a replica, in memory or on a disk. */
export interface ReplicaStorage {
  /** Opens the state that was saved last; undefined if there is none. */
  open(): (Ledgers & { readonly journal: Journal }) | undefined;
  /** Returns empty ledgers. They replace what was saved only when the journal is saved. */
  clear(): Ledgers;
  /** Begins a journal at the batch whose state the ledgers have. */
  begin(at: KnownBatch): Journal;
}

/** Keeps a replica's state in memory only. */
export class MemoryStorage implements ReplicaStorage {
  /** @param provesFinal True if the ledger of the final state is kept, too. */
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
