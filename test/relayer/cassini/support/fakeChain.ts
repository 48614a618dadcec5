import { Fragment, ZeroAddress, id, toBeHex } from "ethers";
import { decodeDelivery, type Delivery } from "../../../../protocol/crosschain/delivery";
import {
  extend,
  extendAll,
  messageSeed,
  resultLeaf,
  resultSeed,
  type LaneEnds,
} from "../../../../protocol/crosschain/hashChain";
import { headerDigest, rotationDigest, type Header, type Rotation } from "../../../../protocol/crosschain/header";
import type { LaneState, ProvenLane } from "../../../../protocol/crosschain/laneStorage";
import {
  decodeMessage,
  gatewayTag,
  interoperableAddress,
  messageId,
  messageLeaf,
  type Message,
} from "../../../../protocol/crosschain/message";
import { quorumOf } from "../../../../protocol/crosschain/quorum";
import { ATTRIBUTES } from "../../../../protocol/abi/attributes";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { opposite } from "../../../../relayer/cassini/lane";
import { ContractRevert } from "../../../../runtime/errors";
import type {
  ChainLog,
  ChainReader,
  EpochReader,
  FactReader,
  ProvenEpoch,
  TransactionOutcome,
  TxManager,
  VerifiedBlock,
} from "../../../../runtime/ports";
import { nodeSignatures } from "../../../../sdk/keys/nativeSignatures";

export const THERE: LaneEnds = {
  sourceChainId: 31337n,
  sourceGateway: "0x00000000000000000000000000000000000000A1",
  targetChainId: 31338n,
  targetGateway: "0x00000000000000000000000000000000000000b2",
};

/** Payload of a message that its recipient rejects. */
export const FAILING = "0xdead";
const SENDER = "0x00000000000000000000000000000000000A11cE";
export const RECIPIENT = "0x000000000000000000000000000000000000bEEF";

/** The gateway's functions by selector. ethers would hash every signature again for each lookup. */
const FUNCTIONS = new Map(
  GATEWAY.dynamic.fragments.filter(Fragment.isFunction).map((fragment) => [fragment.selector, fragment]),
);
const SIGNATURES = nodeSignatures();

interface Inbox {
  readonly inSeq: bigint;
  readonly knownAck: bigint;
  readonly ackAcc: string;
}

interface Lane {
  readonly state: LaneState;
  readonly inbox: Inbox;
}

const revert = (name: string, args: readonly unknown[]): never => {
  throw new ContractRevert(GATEWAY.dynamic.encodeErrorResult(name, args), name);
};

/**
 * An exact model of a chain with one gateway and one lane: a list of blocks with their logs and end states. Tests move
 * `finalized` themselves. Setting `tamper` makes its endpoints lie.
 */
export class FakeChain implements ChainReader, EpochReader, FactReader {
  readonly sent: Message[] = [];
  /** Sequence number of every execution, in order: a message executed twice appears twice. */
  readonly executed: bigint[] = [];
  readonly failed: bigint[] = [];
  finalizedBlock = 0n;
  automine = true;
  /** The minimum gas for incoming messages that the gateway reports. */
  minGas = 0n;
  /** Transactions with a lower gas limit run out of gas. */
  requiredGas = 0n;
  /** Gas that a transaction needs on top of `requiredGas`, but a simulation does not. */
  surplusGas = 0n;
  /** The number of transactions that ran out of gas. */
  outOfGas = 0;
  /** Gateway that the lane leads to, if it is not the one at its other end. */
  leadsTo: string | undefined;
  /** Replaces the logs that the endpoints of an attempt answer. */
  tamper: (logs: readonly ChainLog[], attempt: number) => readonly ChainLog[] = (logs) => logs;
  /** Blocks of one page of logs. */
  logRange = 1_000_000n;
  logQueries = 0;
  proofs = 0;
  transactions = 0;
  private readonly epochs = new Map<bigint, Rotation>();
  private readonly validUntil = new Map<bigint, bigint>();
  /** Relayers poll the same views all the time, so each result is encoded only once. */
  private readonly encodedResults = new Map<string, string>();
  private pending: ChainLog[] = [];
  private readonly logsOf: (readonly ChainLog[])[] = [[]];
  private readonly states: Lane[] = [];
  private lane: Lane;

  constructor(
    readonly ends: LaneEnds,
    genesis: Rotation,
    headerInterval = 1n,
  ) {
    const back = opposite(ends);
    this.lane = {
      state: {
        toSeq: 0n,
        acc: messageSeed(ends),
        ackSeq: 0n,
        resAcc: resultSeed(back),
        headerInterval: 0n,
        epoch: 0n,
      },
      inbox: { inSeq: 0n, knownAck: 0n, ackAcc: resultSeed(ends) },
    };
    this.states.push(this.lane);
    this.rotate(genesis);
    this.setHeaderInterval(headerInterval);
    this.mine();
  }

  get chainId(): bigint {
    return this.ends.sourceChainId;
  }

  get gateway(): string {
    return this.ends.sourceGateway;
  }

  get head(): bigint {
    return BigInt(this.states.length - 1);
  }

  get state(): LaneState & Inbox {
    return { ...this.lane.state, ...this.lane.inbox };
  }

  send(change: Partial<Message> = {}): Message {
    const message: Message = {
      sender: SENDER,
      recipient: RECIPIENT,
      gasLimit: 50_000n,
      deadline: 0n,
      reclaimable: false,
      payload: "0x1234",
      ...change,
      seq: this.lane.state.toSeq + 1n,
    };
    this.sent.push(message);
    this.emit("MessageSent", [
      messageId({ ...this.ends, seq: message.seq }),
      interoperableAddress(this.chainId, message.sender),
      interoperableAddress(this.ends.targetChainId, message.recipient),
      message.payload,
      0n,
      [
        ATTRIBUTES.encodeFunctionData("gasLimit", [message.gasLimit]),
        ...(message.deadline === 0n ? [] : [ATTRIBUTES.encodeFunctionData("deadline", [message.deadline])]),
        ...(message.reclaimable ? [ATTRIBUTES.encodeFunctionData("reclaimable", [true])] : []),
      ],
    ]);
    const { state } = this.lane;
    this.change({ toSeq: message.seq, acc: extend(state.acc, messageLeaf(message)) });
    return message;
  }

  rotate(rotation: Rotation): void {
    this.epochs.set(rotation.epoch, rotation);
    this.validUntil.set(rotation.epoch, rotation.validUntil);
    this.validUntil.set(rotation.epoch - 2n, 0n);
    this.emit("EpochRotated", [rotation.epoch, rotation.validUntil, rotation.signers]);
    this.change({ epoch: rotation.epoch });
  }

  setHeaderInterval(headerInterval: bigint): void {
    this.emit("LimitsSet", [this.ends.targetChainId, headerInterval, 5_000_000, 50_000]);
    this.change({ headerInterval });
  }

  /** Puts everything since the last block into a new one. */
  mine(blocks = 1): void {
    for (let index = 0; index < blocks; index++) {
      this.states.push(this.lane);
      this.logsOf.push(this.pending);
      this.pending = [];
    }
  }

  /** Mines, and finalizes all blocks up to a multiple of `headerInterval`. */
  settle(): void {
    this.mine();
    const { headerInterval } = this.lane.state;
    while (this.head % headerInterval !== 0n) this.mine();
    this.finalizedBlock = this.head;
  }

  async finalized(): Promise<VerifiedBlock> {
    return this.blockAt(this.finalizedBlock);
  }

  async block(number: bigint): Promise<VerifiedBlock> {
    if (number > this.finalizedBlock) throw new Error(`block ${number} is not final`);
    return this.blockAt(number);
  }

  async timestampOf(number: bigint): Promise<bigint> {
    return (await this.block(number)).timestamp;
  }

  async laneState(_gateway: string, _remote: bigint, block: VerifiedBlock): Promise<ProvenLane> {
    this.proofs += 1;
    return { ...this.stateAt(block.number), remoteTag: gatewayTag(this.leadsTo ?? this.ends.targetGateway) };
  }

  async currentEpoch(_gateway: string, block: VerifiedBlock): Promise<ProvenEpoch> {
    return this.epochs.get(this.stateAt(block.number).epoch) ?? { epoch: 0n, validUntil: 0n, signers: [] };
  }

  async logs({ from, to, attempt }: { readonly from: bigint; readonly to: bigint; readonly attempt: number }) {
    this.logQueries += 1;
    const end = from + this.logRange - 1n < to ? from + this.logRange - 1n : to;
    const logs = this.logsOf.slice(Number(from), Number(end) + 1).flat();
    return { logs: this.tamper(logs, attempt), to: end };
  }

  /** This chain watches nothing, so every wait ends at once. */
  async untilFinal(): Promise<void> {}
  async untilStale(): Promise<void> {}
  hint(): void {}

  cachedCall(to: string, data: string): Promise<string> {
    return this.call(to, data);
  }

  async call(_to: string, data: string, _signal?: AbortSignal, gasLimit?: bigint): Promise<string> {
    const fragment = FUNCTIONS.get(data.slice(0, 10));
    if (fragment === undefined) throw new Error("unknown call");
    if (fragment.name === "deliver") {
      if (gasLimit !== undefined && gasLimit < this.requiredGas) throw new ContractRevert("0x", "out of gas");
      await this.estimateGas({ data });
      return "0x";
    }
    // Every view has at most one argument, which is an integer.
    const result = this.respond(fragment.name, BigInt(`0x0${data.slice(10)}`));
    const key = `${fragment.name}:${String(result)}`;
    const encoded = this.encodedResults.get(key) ?? GATEWAY.dynamic.encodeFunctionResult(fragment, [result]);
    this.encodedResults.set(key, encoded);
    return encoded;
  }

  async estimateGas(transaction: { readonly data: string }): Promise<bigint> {
    const before = this.snapshot();
    try {
      this.execute(transaction.data);
      return 500_000n;
    } finally {
      before();
    }
  }

  /** An account that sends to this chain. */
  txManager(address: string): TxManager {
    const outcomes = new Map<string, TransactionOutcome>();
    return {
      address,
      recover: async (signal) => signal,
      submit: async ({ key, data, gasLimit }) => {
        const known = outcomes.get(key);
        if (known !== undefined) return known;
        this.transactions += 1;
        const before = this.snapshot();
        let succeeded = true;
        try {
          if (gasLimit < this.requiredGas + this.surplusGas) {
            this.outOfGas += 1;
            throw new Error("out of gas");
          }
          this.execute(data);
        } catch {
          before();
          succeeded = false;
        }
        if (this.automine) this.settle();
        const outcome = { hash: id(key), succeeded, blockNumber: this.head, gasUsed: 100_000n };
        outcomes.set(key, outcome);
        return outcome;
      },
    };
  }

  stateAt(block: bigint): LaneState {
    return (this.states[Number(block)] as Lane).state;
  }

  /** The model's header of a block. */
  headerAt(sourceBlock: bigint): Header {
    const { epoch, toSeq, acc, ackSeq, resAcc } = this.stateAt(sourceBlock);
    return { source: this.chainId, sourceBlock, epoch, toSeq, acc, ackSeq, resAcc };
  }

  private respond(name: string, argument: bigint): unknown {
    const { state, inbox } = this.lane;
    switch (name) {
      case "laneState":
        return [
          this.ends.targetGateway,
          state.toSeq,
          state.acc,
          inbox.knownAck,
          inbox.ackAcc,
          inbox.inSeq,
          state.resAcc,
          state.headerInterval,
          5_000_000n,
          50_000n,
          false,
          this.minGas,
        ];
      case "currentEpoch":
        return state.epoch;
      case "epochValidUntil":
        return this.validUntil.get(argument) ?? 0n;
      case "signersOf":
        return this.epochs.get(argument)?.signers ?? [];
      default:
        throw new Error(`unknown view ${name}`);
    }
  }

  private execute(data: string): void {
    const call = GATEWAY.parseTransaction({ data });
    if (call?.name === "deliver") this.deliver(decodeDelivery(`${call.args[0]}`));
    else if (call?.name === "rotate") this.install(call.args[0] as Rotation, call.args[1] as bigint, `${call.args[2]}`);
    else throw new Error("unknown transaction");
  }

  private install(rotation: Rotation, bitmap: bigint, signatures: string): void {
    const { epoch } = this.lane.state;
    if (rotation.epoch <= epoch) revert("EpochNotNewer", [rotation.epoch, epoch]);
    const plain = { epoch: rotation.epoch, validUntil: rotation.validUntil, signers: [...rotation.signers] };
    const target = { chainId: this.chainId, gateway: this.gateway };
    this.checkQuorum(epoch, rotationDigest(plain, target), bitmap, signatures);
    this.rotate(plain);
  }

  private deliver(delivery: Delivery): void {
    const { header, messages, messagesAfter, results, resultsAfter } = delivery;
    let { inbox, state } = this.lane;
    const digest = headerDigest(header, { chainId: this.chainId, gateway: this.gateway });
    this.checkQuorum(header.epoch, digest, delivery.signers, delivery.signatures);

    // Results that were already delivered are skipped.
    const news = results.filter(({ last }) => last > inbox.knownAck);
    for (const { first, last, failures, payout } of news) {
      if (first !== inbox.knownAck + 1n) revert("ResultOutOfOrder", [first, last, inbox.knownAck + 1n]);
      const ackAcc = extend(inbox.ackAcc, resultLeaf({ first, last, failures, payout }));
      inbox = { ...inbox, knownAck: last, ackAcc };
    }
    const reached = extendAll(inbox.ackAcc, [...resultsAfter]);
    if (news.length > 0 && reached !== header.resAcc) revert("ResultMismatch", [reached, header.resAcc]);

    const decoded = messages.map(decodeMessage);
    const first = inbox.inSeq + 1n;
    const last = decoded.at(-1)?.seq ?? 0n;
    if (news.length === 0 && last < first) revert("NothingToDeliver", []);
    let expected = decoded[0]?.seq ?? first;
    if (expected > first) revert("MessageOutOfOrder", [expected, first]);
    let failures = 0n;
    let acc = delivery.accBefore;
    for (const message of decoded) {
      if (message.seq !== expected) revert("MessageOutOfOrder", [message.seq, expected]);
      expected += 1n;
      acc = extend(acc, messageLeaf(message));
      if (message.seq >= first && message.payload === FAILING) failures |= 1n << (message.seq - first);
    }
    if (last >= first) {
      const whole = extendAll(acc, [...messagesAfter]);
      if (whole !== header.acc) revert("AccumulatorMismatch", [whole, header.acc]);
      for (let seq = first; seq <= last; seq++) {
        const list = (failures >> (seq - first)) & 1n ? this.failed : this.executed;
        list.push(seq);
      }
      inbox = { ...inbox, inSeq: last };
      const record = { first, last, failures, payout: delivery.payout };
      state = { ...state, ackSeq: last, resAcc: extend(state.resAcc, resultLeaf(record)) };
      this.emit("BatchDelivered", [header.source, first, last, failures, delivery.payout]);
    }
    this.lane = { state, inbox };
  }

  private checkQuorum(epoch: bigint, digest: string, bitmap: bigint, signatures: string): void {
    const validUntil = this.validUntil.get(epoch) ?? 0n;
    if (validUntil === 0n) revert("EpochNotAccepted", [epoch, validUntil, 0n]);
    const set = this.epochs.get(epoch)?.signers ?? [];
    let position = 2;
    let count = 0;
    for (const [index, signer] of set.entries()) {
      if (((bitmap >> BigInt(index)) & 1n) === 0n) continue;
      const recovered = SIGNATURES.recover(digest, `0x${signatures.slice(position, position + 128)}`) ?? ZeroAddress;
      if (recovered !== signer.toLowerCase()) revert("InvalidSignature", [index, recovered, signer]);
      position += 128;
      count += 1;
    }
    if (count !== quorumOf(set.length)) throw new ContractRevert("0x", "wrong signature count");
  }

  private change(state: Partial<LaneState>): void {
    this.lane = { ...this.lane, state: { ...this.lane.state, ...state } };
  }

  private emit(name: string, args: readonly unknown[]): void {
    const { topics, data } = GATEWAY.dynamic.encodeEventLog(name, [...args]);
    const blockNumber = this.head + 1n;
    this.pending.push({
      address: this.gateway,
      topics,
      data,
      blockNumber,
      blockHash: this.blockAt(blockNumber).hash,
      transactionHash: id(`${this.chainId}:${blockNumber}:${this.pending.length}`),
      logIndex: this.pending.length,
    });
  }

  private blockAt(number: bigint): VerifiedBlock {
    const hashOf = (block: bigint): string => id(`${this.chainId}:${block}`);
    return {
      number,
      hash: hashOf(number),
      parentHash: number === 0n ? toBeHex(0, 32) : hashOf(number - 1n),
      stateRoot: id(`root ${number}`),
      timestamp: 1_700_000_000n + number,
    };
  }

  private snapshot(): () => void {
    const { lane, pending } = this;
    const executed = this.executed.length;
    const failed = this.failed.length;
    const sent = [...this.pending];
    const epochs = new Map(this.epochs);
    const validUntil = new Map(this.validUntil);
    return () => {
      this.lane = lane;
      this.pending = pending;
      this.pending.splice(0, this.pending.length, ...sent);
      this.executed.length = executed;
      this.failed.length = failed;
      this.epochs.clear();
      for (const entry of epochs) this.epochs.set(...entry);
      this.validUntil.clear();
      for (const entry of validUntil) this.validUntil.set(...entry);
    };
  }
}
