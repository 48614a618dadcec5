import { getBytes } from "ethers";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { TransactionDigests } from "../../../protocol/layer2/transactions/transactions";
import type { BodyReader, ChainReader, StateReader } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import { QueueReader, type L1QueuePeer } from "./queueReader";
import { RollupView, type RollupConstants } from "../contract/rollupView";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import { sharedExecutors, type SharedExecutors } from "./sharedExecutors";
import { CodeCache } from "./codeCache";
import { StoredRules } from "./storedRules";

/** A rollup's constants, with the transaction digest calculator for its EIP-712 domain. */
export interface RollupDomain extends RollupConstants {
  readonly digests: TransactionDigests;
}

/**
 * Reads a rollup's contract state, its L1 queue and the code of games' rules contracts. The follower and the sequencer
 * in one process share a single instance.
 */
export class RollupReaders {
  readonly crypto: LedgerCrypto;
  readonly view: RollupView;
  readonly queue: QueueReader;
  readonly codes: StoredRules;
  readonly rules: SharedExecutors;
  private readonly reader: ChainReader & StateReader;
  private known: RollupDomain | undefined;
  private ending = new AbortController().signal;

  constructor(deps: {
    readonly rollup: RollupTarget;
    /** Block of the rollup's deployment. */
    readonly startBlock: bigint;
    readonly reader: ChainReader & StateReader & BodyReader;
    readonly store: Pick<Layer2Store, "rollup">;
    readonly crypto: LedgerCrypto;
    readonly directory?: string;
    readonly peers: () => readonly L1QueuePeer[];
  }) {
    const { rollup, reader, store, peers, startBlock } = deps;
    this.crypto = deps.crypto;
    this.reader = reader;
    this.view = new RollupView(rollup.rollup, reader);
    this.queue = new QueueReader(rollup, { reader, view: this.view, store, peers, startBlock });
    this.codes = new StoredRules(
      rollup,
      store,
      { getCode: (address) => this.codeAt(address) },
      new CodeCache(deps.directory),
    );
    this.rules = sharedExecutors(new RulesBookExecutor(this.codes));
  }

  /** Reads the rollup's constants; a second call returns the same object. */
  async domain(signal: AbortSignal): Promise<RollupDomain> {
    if (this.known !== undefined) return this.known;
    const constants = await this.view.constants(await this.reader.finalized(signal), signal);
    const digests = new TransactionDigests(this.crypto, getBytes(constants.separator));
    this.known ??= { ...constants, digests };
    return this.known;
  }

  /** Sets the signal that aborts RPC requests for the code of rules contracts. */
  endWith(signal: AbortSignal): void {
    this.ending = signal;
  }

  private async codeAt(address: string): Promise<string> {
    const signal = this.ending;
    return this.reader.codeAt(address, await this.reader.finalized(signal), signal);
  }
}
