import { dataLength } from "ethers";
import { decodeDelivery, encodeDelivery, type Delivery } from "../../../../protocol/crosschain/delivery";
import { extend, messageSeed } from "../../../../protocol/crosschain/hashChain";
import { encodeMessage, messageLeaf } from "../../../../protocol/crosschain/message";
import { quorumProof } from "../../../../protocol/crosschain/quorum";
import { RelayerError } from "../../../../runtime/errors";
import type { TxManager } from "../../../../runtime/ports";
import { opposite, targetOf } from "../../../../relayer/cassini/lane";
import type { CassiniChain } from "../../../../relayer/cassini/cassiniRun";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { FakeChain, THERE } from "./fakeChain";
import { Operator, attestationSigner, epochOf, walletOf } from "../../../support/scenes/operators";

const BACK = opposite(THERE);
const GENESIS = epochOf(1n, ["alice"]);
/** Largest transaction that geth and BSC accept. */
const POOL_BYTES = 131_072;

export const deliveryIn = (data: string): Delivery =>
  decodeDelivery(GATEWAY.decodeFunctionData("deliver", data)[0] as string);

/** One operator between two model chains, whose target's transaction pool rejects some deliveries. */
export class BacklogScene {
  readonly here = new FakeChain(THERE, GENESIS);
  readonly there = new FakeChain(BACK, GENESIS);
  readonly operator = new Operator("alice");
  /** The deliveries that were offered to the target's pool. */
  readonly offered: Delivery[] = [];
  /** The pool's condition to reject a delivery. */
  rejects = (data: string): boolean => dataLength(data) > POOL_BYTES;
  /** Runs between a delivery's plan and its transaction. */
  meanwhile: (offer: Delivery) => Promise<void> = () => Promise.resolve();

  /** A sender whose node rejects some transactions, with the errors of `SimpleTxManager`. */
  private picky(txManager: TxManager): TxManager {
    return {
      ...txManager,
      submit: async (call, signal) => {
        const offer = deliveryIn(call.data);
        this.offered.push(offer);
        await this.meanwhile(offer);
        if (!this.rejects(call.data)) return txManager.submit(call, signal);
        throw new RelayerError("TRANSACTION_ABANDONED", "the node refuses it", { retriable: true });
      },
    };
  }

  async start(): Promise<void> {
    const access = (chain: FakeChain, txManager: TxManager): CassiniChain => ({
      reader: chain,
      txManager,
      startBlock: 0n,
      pollMs: 20,
      payout: walletOf("paid").address,
    });
    const address = walletOf("sends").address;
    const chains = new Map([
      [31337n, access(this.here, this.here.txManager(address))],
      [31338n, access(this.there, this.picky(this.there.txManager(address)))],
    ]);
    await this.operator.start({ lanes: [THERE, BACK], chains, peers: () => [] });
  }

  /** An outsider delivers the sent messages one by one with the public signatures: each leaves a record. */
  async deliverOneByOne(): Promise<void> {
    const header = this.there.headerAt(this.there.head);
    const alice = attestationSigner("alice");
    const proof = quorumProof(GENESIS.signers, new Map([[alice.address, alice.signHeader(header, targetOf(BACK))]]));
    if (proof === undefined) throw new Error("no quorum");
    const leaves = this.there.sent.map(messageLeaf);
    const payout = walletOf("stranger").address;
    const stranger = this.here.txManager(payout);
    let accBefore = messageSeed(BACK);
    this.here.automine = false;
    for (const [index, message] of this.there.sent.entries()) {
      const messages = [encodeMessage(message)];
      const messagesAfter = leaves.slice(index + 1);
      const part = { accBefore, messages, messagesAfter, results: [], resultsAfter: [], payout };
      const data = GATEWAY.encodeFunctionData("deliver", [encodeDelivery({ header, ...proof, ...part })]);
      const call = { key: `${index}`, to: this.here.gateway, data, gasLimit: 1n };
      const { succeeded } = await stranger.submit(call, new AbortController().signal);
      if (!succeeded) throw new Error(`message ${index + 1} was not delivered`);
      accBefore = extend(accBefore, leaves[index] ?? "0x");
    }
    this.here.automine = true;
  }
}
