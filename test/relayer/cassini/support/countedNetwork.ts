import { parseEther, type HDNodeWallet } from "ethers";
import { LIVE_ACK_DELAY_MS } from "../../../../protocol/chains";
import { factsOf } from "../../../../relayer/app/polling";
import type { CassiniChain } from "../../../../relayer/cassini/cassiniRun";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { SimpleTxManager } from "../../../../runtime/txManager/simpleTxManager";
import { mined } from "../../../../sdk/chain/mined";
import { startInProcessNode } from "../../../support/endpoints/inProcessNode";
import { RequestCounter } from "../../../support/endpoints/requestCounter";
import { accountOf } from "../../../support/localAccounts";
import { ManualClock } from "../../../support/manualClock";
import { Operator, StorePeer, epochOf } from "../../../support/scenes/operators";
import { RealChain, laneBetween } from "./realChains";

export const BLOCK_MS = 450;
const HINT_CYCLE_MS = 12 * BLOCK_MS;
const NAMES = ["alice", "bob", "carol", "dave"];
const SENDERS = NAMES.map((_, index) => accountOf(2 + index));
const LIMITS = { headerInterval: 4n, maxGas: 5_000_000n, maxBytes: 48_000n };

/**
 * Four validators on two chains with a live network's timings, on a simulated clock. Each chain has two RPC providers.
 */
export class CountedNetwork {
  readonly operators = NAMES.map((name) => new Operator(name));
  private readonly clock = new ManualClock();
  private readonly counter: RequestCounter;

  private constructor(
    readonly home: RealChain,
    readonly remote: RealChain,
  ) {
    this.counter = new RequestCounter((url, ...call) => (url === home.node.url ? home : remote).node.rpc(...call));
  }

  static async start(): Promise<CountedNetwork> {
    const genesis = epochOf(1n, NAMES, BigInt(Math.floor(Date.now() / 1_000)) + 86_400n);
    const deploy = async (chainId: number): Promise<RealChain> =>
      RealChain.deploy(await startInProcessNode({ chainId }), genesis, { isHome: chainId === 31_337 });
    const network = new CountedNetwork(await deploy(31_337), await deploy(31_338));
    const { home, remote } = network;
    await mined(home.gateway.getFunction("addLane")(remote.chainId, remote.addresses.gateway, LIMITS));
    await mined(remote.gateway.getFunction("addLane")(home.chainId, home.addresses.gateway, LIMITS));
    for (const { deployer } of [home, remote]) {
      for (const { address } of SENDERS) {
        await mined(deployer.sendTransaction({ to: address, value: parseEther("10") }));
      }
    }
    await network.startValidators();
    return network;
  }

  /** Lets time pass, with a block on each chain in every interval. */
  async run(milliseconds: number): Promise<void> {
    for (let left = milliseconds; left > 0; left -= BLOCK_MS) {
      await Promise.all([this.home, this.remote].map(({ node }) => node.rpc("evm_mine")));
      await this.clock.advance(BLOCK_MS);
      await this.counter.untilQuiet();
    }
  }

  /** Returns the mean number of requests that a validator makes during `action`. */
  async count(action: () => Promise<void>): Promise<number> {
    this.counter.requests = 0;
    await action();
    return this.counter.requests / NAMES.length;
  }

  async stop(): Promise<void> {
    this.counter.stop();
    await Promise.all(this.operators.map((operator) => operator.close()));
    await Promise.all([this.home.stop(), this.remote.stop()]);
  }

  private async startValidators(): Promise<void> {
    const { home, remote, operators, clock } = this;
    // Hints follow the wall clock, so start at the same point of their cycle in every run.
    clock.block(HINT_CYCLE_MS - (clock.now() % HINT_CYCLE_MS));
    const lanes = [laneBetween(home, remote), laneBetween(remote, home)];
    const peers = operators.map((operator) => new StorePeer(operator.name, lanes, () => operator.store));
    const authority = { chainId: home.chainId, gateway: home.addresses.gateway };
    await Promise.all(operators.map((operator) => operator.open()));
    for (const [index, operator] of operators.entries()) {
      const chains = new Map<bigint, CassiniChain>();
      for (const chain of [home, remote]) chains.set(chain.chainId, this.accessTo(chain, index));
      await operator.start({ lanes, chains, peers: () => peers.toSpliced(index, 1), authority, clock }, "defaults");
    }
  }

  private accessTo({ node, chainId, addresses }: RealChain, index: number): CassiniChain {
    const { clock } = this;
    const signer = SENDERS[index] as HDNodeWallet;
    const endpoints = ["first", "second"].map((operator) => ({ url: node.url, operator }));
    const common = { chainId, endpoints, timeoutMs: 60_000, hedgeMs: 60_000 };
    const facts = factsOf({ gateway: addresses.gateway });
    const polling = { pollMs: BLOCK_MS, facts: () => facts, turn: () => index / NAMES.length, clock };
    const store = (this.operators[index] as Operator).store.transactions;
    const fees = { maxGasPrice: 100_000_000_000n };
    return {
      reader: new EndpointQuorum({ ...common, quorum: 2, finality: "latest", polling }),
      txManager: new SimpleTxManager({ ...common, signer, store, clock, fees, pollMs: BLOCK_MS }),
      startBlock: 0n,
      pollMs: BLOCK_MS,
      ackDelayMs: LIVE_ACK_DELAY_MS,
      payout: signer.address,
    };
  }
}
