import type { Signer } from "ethers";
import { ethers } from "hardhat";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import type { Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import { RelayerError } from "../../../../../runtime/errors";
import type { BlockBody } from "../../../../../runtime/ports";
import { KzgThreads } from "../../../../../relayer/layer2/kzg/kzgThreads";
import { QueueReader } from "../../../../../relayer/layer2/follower/queueReader";
import { RollupView } from "../../../../../relayer/layer2/contract/rollupView";
import { headerFor } from "../../../../../relayer/layer2/sequencer/batches/nextHeader";
import { Engine, type BatchHeader, type SealedBatch } from "../../../../../relayer/layer2/sequencer/execution/engine";
import { Layer1, type Layer1Deps } from "../../../../../relayer/layer2/sequencer/posting/layer1";
import { leafOf } from "../../../../../relayer/layer2/sequencer/batches/pendingState";
import { Poster } from "../../../../../relayer/layer2/sequencer/posting/poster";
import { Sidecars } from "../../../../../relayer/layer2/sequencer/posting/sidecars";
import { Store } from "../../../../../relayer/store/store";
import { InProcessReader, KeyedTxManager } from "../../../../support/layer2/adversary";
import { Layer2, type RollupFixture } from "../../../../support/layer2/rollup";
import { crypto, player } from "../../../../support/layer2/ledger";

const CHAIN_ID = 31_337n;
const MAX_ENTRIES = 128;

/** Hardhat's chain for a sequencer; its finalized block may lag. */
class TrailingReader extends InProcessReader {
  /** Distance of the finalized block from the latest one. */
  behind = 0n;
  /** Replaces a single endpoint's answer to a call. */
  lie: (data: string) => string | undefined = () => undefined;
  /** False if blocks miss expected data. */
  holds = true;
  /** Calls at final blocks so far, each of which costs a real reader a proof. */
  finalCalls = 0;

  override callAt(...args: Parameters<InProcessReader["callAt"]>): Promise<string> {
    this.finalCalls += 1;
    return super.callAt(...args);
  }

  override async finalized() {
    return this.block(BigInt(await ethers.provider.getBlockNumber()) - this.behind);
  }

  override async fromBody<Value>(number: bigint, accept: (body: BlockBody) => Value | undefined): Promise<Value> {
    if (this.holds) return super.fromBody(number, accept);
    throw new RelayerError("DATA_UNAVAILABLE", "no block holds it", { retriable: true, alert: true });
  }

  async call(to: string, data: string): Promise<string> {
    return this.lie(data) ?? ethers.provider.call({ to, data });
  }
}

/** A sequencer's layer 1, and an engine whose batches it may post, on the real contract. */
export class Layer1Rig {
  readonly signal = new AbortController().signal;
  readonly engine: Engine;

  private constructor(
    private readonly fixture: RollupFixture,
    readonly reader: TrailingReader,
    readonly layer1: Layer1,
  ) {
    const { digests } = fixture;
    const rules = { execute: () => Promise.reject(new Error("nobody plays here")) };
    this.engine = new Engine(new Ledger(crypto), fixture.first?.batch.number ?? 0n, { digests, crypto, rules });
  }

  /** @param store Store of an earlier process with the same key. */
  static async start(fixture: RollupFixture, signer: Signer = fixture.sequencer, store?: Store): Promise<Layer1Rig> {
    const reader = new TrailingReader();
    return new Layer1Rig(fixture, reader, await layer1Of(fixture, reader, signer, store));
  }

  /** The header of the next batch, as a sequencer has it now, with `change` applied. */
  async header(change: Partial<BatchHeader> = {}, max = MAX_ENTRIES): Promise<BatchHeader> {
    const { layer1, engine, signal } = this;
    const { time } = await layer1.head(signal);
    const queue = await layer1.queue(engine.ledger.queue, max + 1, signal);
    const halt = (at: bigint) => layer1.movesHaltAt(at, signal);
    return { ...(await headerFor({ number: engine.sealed, time }, queue, max, halt, 0)), ...change };
  }

  /** Seals a batch of the header's queue entries and these transactions of player 0. */
  async seal(header: BatchHeader, ...transactions: readonly (readonly [Transaction, bigint])[]): Promise<SealedBatch> {
    const { engine } = this;
    engine.begin(header);
    if (header.entries.length > 0) await engine.consume(header.entries.length);
    for (const [transaction, nonce] of transactions) {
      const seen = { committedLeaf: (index: number) => leafOf(engine, index) };
      const signature = new Layer2(this.fixture).sign(player(0).key, transaction, nonce, seen);
      const { result } = await engine.execute({ transaction, signature });
      if (result !== 0) throw new Error(`refused: ${result}`);
    }
    return engine.seal();
  }

  /** Posts a batch on the chain's latest one, and returns the result. */
  async post(sealed: SealedBatch): ReturnType<Layer1["post"]> {
    const { layer1, signal } = this;
    return layer1.post(sealed, await layer1.head(signal), signal);
  }
}

/** The adapter as its process assembles it. */
async function layer1Of(
  { rollup: contract, beginning }: RollupFixture,
  reader: TrailingReader,
  signer: Signer,
  kept?: Store,
): Promise<Layer1> {
  const rollup = (await contract.getAddress()).toLowerCase();
  const store = kept ?? (await Store.open({ sqlite: ":memory:" }));
  const view = new RollupView(rollup, reader);
  const target = { chainId: CHAIN_ID, rollup };
  const queue = new QueueReader(target, { reader, view, store, peers: () => [], startBlock: beginning.blockNumber });
  const txManager = new KeyedTxManager(await signer.getAddress(), signer, store);
  // This machine's clock is behind the chain's, which tests move.
  const clock = { now: () => 0, monotonic: () => 0 };
  const seen = reader as unknown as Layer1Deps["reader"];
  const sidecars = new Sidecars(new KzgThreads(1), clock, () => undefined);
  const market = { prices: () => Promise.reject(new Error("nobody asks for prices here")) };
  const priced = {
    address: txManager.address,
    recover: txManager.recover.bind(txManager),
    submit: txManager.submit.bind(txManager),
    ...market,
  };
  const poster = new Poster({ ...target, route: "calldata", reader: seen, txManager: priced, store, sidecars });
  return new Layer1({ rollup, crypto, reader: seen, view, queue, poster, sidecars, clock });
}
