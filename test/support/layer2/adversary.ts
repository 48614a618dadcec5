import { mine } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroHash, isCallException, toQuantity, type Signer } from "ethers";
import { ethers } from "hardhat";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { parseBody } from "../../../runtime/chain/blocks/blockBody";
import { ContractRevert } from "../../../runtime/errors";
import type {
  BlobReader,
  BlockBody,
  BodyReader,
  ChainReader,
  LogPage,
  StateReader,
  TransactionOutcome,
  TxManager,
  VerifiedBlock,
} from "../../../runtime/ports";
import { BatchReader } from "../../../relayer/layer2/follower/batchReader";
import { Challenger } from "../../../relayer/layer2/challenger/challenger";
import type { FollowerEvent } from "../../../relayer/layer2/follower/followerEvents";
import { Follower } from "../../../relayer/layer2/follower/follower";
import { QueueReader } from "../../../relayer/layer2/follower/queueReader";
import { MemoryJournal } from "../../../relayer/layer2/replica/journal";
import { Replica } from "../../../relayer/layer2/replica/replica";
import type { SignatureRecovery } from "../../../relayer/layer2/signatures/signatureBatch";
import { mined } from "../../../sdk/chain/mined";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import { RollupView } from "../../../relayer/layer2/contract/rollupView";
import { firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import { Store } from "../../../relayer/store/store";
import { crypto } from "./ledger";
import { hashOf, type RollupFixture } from "./rollup";
import { StoredRules } from "../../../relayer/layer2/follower/storedRules";

type Reads = Pick<ChainReader, "finalized" | "block" | "timestampOf" | "logs" | "estimateGas"> &
  StateReader &
  BodyReader &
  BlobReader;

const noBlobs = (): Promise<never> => Promise.reject(new Error("this chain keeps no blobs"));

/** Lets a replica assume signatures as it does in a real process, but verifies them without another thread. */
const recovery: SignatureRecovery = {
  recover: (items) => Promise.resolve(items.map(({ digest, signature }) => crypto.recover(digest, signature))),
};

/** The chain of this process as a relayer sees it: every block is final. */
export class InProcessReader implements Reads {
  /** True for an endpoint that has no logs any more. */
  forgetsLogs = false;

  async finalized(): Promise<VerifiedBlock> {
    return this.block(BigInt(await ethers.provider.getBlockNumber()));
  }

  async block(number: bigint): Promise<VerifiedBlock> {
    const block = await ethers.provider.getBlock(Number(number));
    if (block === null) throw new Error(`no block ${number}`);
    const unread = { parentHash: ZeroHash, stateRoot: ZeroHash };
    return { number, hash: block.hash ?? ZeroHash, timestamp: BigInt(block.timestamp), ...unread };
  }

  async timestampOf(number: bigint): Promise<bigint> {
    return (await this.block(number)).timestamp;
  }

  async logs(query: Parameters<ChainReader["logs"]>[0]): Promise<LogPage> {
    const { address, from, to } = query;
    if (this.forgetsLogs) return { logs: [], to };
    const topics = query.topics.map((topic) => (topic === null || typeof topic === "string" ? topic : [...topic]));
    const found = await ethers.provider.getLogs({ address: [address].flat(), topics, fromBlock: from, toBlock: to });
    const logs = found.map((log) => ({
      address: log.address.toLowerCase(),
      topics: log.topics,
      data: log.data,
      blockNumber: BigInt(log.blockNumber),
      blockHash: log.blockHash,
      transactionHash: log.transactionHash,
      logIndex: log.index,
    }));
    return { logs, to };
  }

  callAt(to: string, data: string, block: VerifiedBlock): Promise<string> {
    return ethers.provider.call({ to, data, blockTag: Number(block.number) });
  }

  codeAt(account: string): Promise<string> {
    return ethers.provider.getCode(account);
  }

  async fromBody<Value>(number: bigint, accept: (body: BlockBody) => Value | undefined): Promise<Value> {
    const found = accept(parseBody(await ethers.provider.send("eth_getBlockByNumber", [toQuantity(number), true])));
    if (found === undefined) throw new Error(`block ${number} does not hold it`);
    return found;
  }

  fromBlobs(): Promise<never> {
    return noBlobs();
  }

  async estimateGas(transaction: { readonly from: string; readonly to: string; readonly data: string }) {
    try {
      return await ethers.provider.estimateGas(transaction);
    } catch (error) {
      const data = isCallException(error) ? error.data : (error as { readonly data?: string }).data;
      if (typeof data !== "string") throw error;
      throw new ContractRevert(data, "refused");
    }
  }
}

/** Sends each key once and remembers its result, like the relayer's own sender. */
export class KeyedTxManager implements TxManager {
  /** Runs between a transaction's block and the return of its receipt. */
  meanwhile: () => Promise<void> = () => Promise.resolve();

  constructor(
    readonly address: string,
    private readonly signer: Signer,
    private readonly store: Store,
  ) {}

  recover(signal: AbortSignal): Promise<AbortSignal> {
    return Promise.resolve(signal);
  }

  async submit({ key, to, data, gasLimit }: Parameters<TxManager["submit"]>[0]): Promise<TransactionOutcome> {
    const id = { chainId: 31_337n, sender: this.address, key };
    const nonce = BigInt(await this.signer.getNonce());
    const row = await this.store.transactions.reserve({ ...id, to, data, gasLimit, createdAt: 0 }, nonce);
    if (row.outcome !== undefined) return row.outcome;
    const sent = await this.signer.sendTransaction({ to, data, gasLimit });
    const receipt = await mined(sent);
    const outcome = {
      hash: receipt.hash,
      succeeded: receipt.status === 1,
      blockNumber: BigInt(receipt.blockNumber),
      gasUsed: receipt.gasUsed,
    };
    await this.store.transactions.settleMined(id, outcome);
    await this.meanwhile();
    return outcome;
  }
}

/** A challenger assembled as in its process, over Hardhat's chain. */
export class ChallengerRig {
  readonly events: FollowerEvent[] = [];
  readonly signal = new AbortController().signal;

  private constructor(
    readonly reader: InProcessReader,
    readonly store: Store,
    readonly node: Follower,
    readonly challenger: Challenger,
    readonly txManager: KeyedTxManager,
    record: (emit: (event: FollowerEvent) => void) => void,
  ) {
    record((event) => this.events.push(event));
  }

  /** @param kept Store of an earlier process. */
  static async start(fixture: RollupFixture, kept?: Store): Promise<ChallengerRig> {
    const { rollup: contract, prover, beginning, digests } = fixture;
    const target = { chainId: 31_337n, rollup: (await contract.getAddress()).toLowerCase() };
    const reader = new InProcessReader();
    const store = kept ?? (await Store.open({ sqlite: ":memory:" }));
    const signal = new AbortController().signal;
    let listener: (event: FollowerEvent) => void = () => undefined;
    const emit = (event: FollowerEvent): void => listener(event);

    const view = new RollupView(target.rollup, reader);
    const constants = await view.constants(await reader.finalized(), signal);
    const codes = new StoredRules(target, store, { getCode: (address) => reader.codeAt(address) });
    const batch = firstBatch({ number: beginning.blockNumber, timestamp: beginning.time });
    const replica = new Replica(
      { ledger: new Ledger(crypto), crypto, digests, rules: new RulesBookExecutor(codes), recovery },
      new MemoryJournal({ batch, hash: hashOf(beginning) }),
    );
    const node = new Follower({
      reader,
      view,
      batches: new BatchReader(target.rollup, {
        reader,
        crypto,
        prover: { commit: noBlobs, verify: noBlobs },
      }),
      queue: new QueueReader(target, { reader, view, store, peers: () => [], startBlock: beginning.blockNumber }),
      codes,
      replica,
      constants,
      emit,
    });
    const txManager = new KeyedTxManager(await prover.getAddress(), prover, store);
    const challenger = new Challenger(target, {
      node,
      reader,
      view,
      txManager,
      store,
      crypto,
      blobProver: { open: noBlobs },
      constants,
      payout: PAYOUT,
      freezes: true,
      emit,
    });
    return new ChallengerRig(reader, store, node, challenger, txManager, (next) => {
      listener = next;
    });
  }

  /** One poll of each part, and the block after it. */
  async look(): Promise<void> {
    await this.node.step(this.signal);
    await this.challenger.step(this.signal);
    await mine(1);
  }

  /** Polls until no batch is false, with a limit: a fault that is not found soon is not found. */
  async settle(): Promise<void> {
    for (let looks = 0; looks < 8; looks++) {
      await this.look();
      if (looks > 0 && this.node.fraud === undefined && this.node.isCurrent) return;
    }
  }

  ofKind<Kind extends FollowerEvent["kind"]>(kind: Kind): Extract<FollowerEvent, { readonly kind: Kind }>[] {
    return this.events.filter((event): event is Extract<FollowerEvent, { readonly kind: Kind }> => event.kind === kind);
  }
}

/** Receiver of the challenger's rewards. */
export const PAYOUT = "0x00000000000000000000000000000000000ca5e5";
