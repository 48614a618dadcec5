import { artifacts } from "hardhat";
import {
  Contract,
  ContractFactory,
  type JsonRpcProvider,
  NonceManager,
  type BaseContract,
  type Signer,
  type HDNodeWallet,
} from "ethers";
import type { LaneEnds } from "../../../../protocol/crosschain/hashChain";
import type { Rotation } from "../../../../protocol/crosschain/header";
import { interoperableAddress, messageId } from "../../../../protocol/crosschain/message";
import { ATTRIBUTES } from "../../../../protocol/abi/attributes";
import type { LocalNode } from "../../../../devnet/nodes/nodes";
import { deployed, mined } from "../../../../sdk/chain/mined";
import { accountOf, providerAt } from "../../../support/localAccounts";
import type { CassiniChain } from "../../../../relayer/cassini/cassiniRun";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { SimpleTxManager } from "../../../../runtime/txManager/simpleTxManager";
import { realClock, type Operator } from "../../../support/scenes/operators";

const LIMITS = { headerInterval: 1n, maxGas: 5_000_000n, maxBytes: 48_000n };

/** A node with a gateway and a receiver whose behaviour the first byte of a payload selects. */
export class RealChain {
  private constructor(
    readonly node: Omit<LocalNode, "pid">,
    readonly provider: JsonRpcProvider,
    readonly deployer: Signer,
    readonly manager: BaseContract,
    readonly gateway: Contract,
    readonly receiver: Contract,
    readonly burst: Contract,
    readonly addresses: { readonly gateway: string; readonly receiver: string; readonly burst: string },
  ) {}

  /** On the home chain, the deployer stands in for the registry, so only `setEpoch` can change the signer set. */
  static async deploy(
    node: Omit<LocalNode, "pid">,
    genesis: Rotation,
    { minSigners = 4n, isHome = false } = {},
  ): Promise<RealChain> {
    const provider = providerAt(node.url, node.chainId);
    const deployer = new NonceManager(accountOf(0).connect(provider));
    const create = async (name: string, args: readonly unknown[] = []): Promise<Contract> => {
      const { abi, bytecode } = await artifacts.readArtifact(name);
      const contract = await new ContractFactory(abi, bytecode, deployer).deploy(...args);
      await deployed(contract);
      return contract as Contract;
    };
    const manager = await create("AccessManager", [await deployer.getAddress()]);
    const gateway = await create("Gateway", [
      await manager.getAddress(),
      minSigners,
      1n,
      1n,
      isHome ? { ...genesis, epoch: 0n } : genesis,
    ]);
    if (isHome) {
      await mined(gateway.getFunction("setRegistry")(await deployer.getAddress()));
      await mined(gateway.getFunction("setEpoch")(genesis));
    }
    const receiver = await create("ReceiverMock");
    const burst = await create("BurstSenderMock");
    const addresses = {
      gateway: await gateway.getAddress(),
      receiver: await receiver.getAddress(),
      burst: await burst.getAddress(),
    };
    return new RealChain(node, provider, deployer, manager, gateway, receiver, burst, addresses);
  }

  get chainId(): bigint {
    return BigInt(this.node.chainId);
  }

  async openLane(remote: RealChain): Promise<void> {
    await mined(this.gateway.getFunction("addLane")(remote.chainId, remote.addresses.gateway, LIMITS));
  }

  async setEpoch(rotation: Rotation): Promise<void> {
    await mined(this.gateway.getFunction("setEpoch")(rotation));
  }

  /** Sends `count` equal messages in one transaction; `behaviour` selects the receiver's behaviour. */
  async send(to: RealChain, count = 1, options: { readonly behaviour?: number; readonly reclaimable?: boolean } = {}) {
    const attributes = [ATTRIBUTES.encodeFunctionData("gasLimit", [400_000n])];
    if (options.reclaimable) attributes.push(ATTRIBUTES.encodeFunctionData("reclaimable", [true]));
    const recipient = interoperableAddress(to.chainId, to.addresses.receiver);
    const payload = `0x0${options.behaviour ?? 0}`;
    const send = this.burst.getFunction("send");
    await mined(send(this.addresses.gateway, recipient, payload, attributes, count));
  }

  async lane(remote: RealChain) {
    return (await this.gateway.getFunction("laneState")(remote.chainId)) as {
      readonly outSeq: bigint;
      readonly inSeq: bigint;
      readonly ackSeq: bigint;
    };
  }

  async statusOf(to: RealChain, seq: bigint): Promise<bigint> {
    const ends = laneBetween(this, to);
    return (await this.gateway.getFunction("statusOf")(messageId({ ...ends, seq }))) as bigint;
  }

  /** Sequence numbers of the messages that the receiver accepted, in order. */
  async received(): Promise<readonly bigint[]> {
    const ids = (await this.receiver.getFunction("received")()) as readonly string[];
    return ids.map((id) => BigInt(`0x${id.slice(-16)}`));
  }

  async stop(): Promise<void> {
    this.provider.destroy();
    await this.node.stop();
  }
}

export function laneBetween(source: RealChain, target: RealChain): LaneEnds {
  return {
    sourceChainId: source.chainId,
    sourceGateway: source.addresses.gateway,
    targetChainId: target.chainId,
    targetGateway: target.addresses.gateway,
  };
}

/** An open operator's access to a node, on which `account` sends and is paid. */
export function accessTo(url: string, chainId: number, { store }: Operator, account: HDNodeWallet): CassiniChain {
  const common = { chainId: BigInt(chainId), endpoints: [url], timeoutMs: 5_000, penaltyMs: 50 };
  const fees = { maxGasPrice: 100_000_000_000n };
  return {
    reader: new EndpointQuorum({ ...common, quorum: 1, finality: "latest" }),
    txManager: new SimpleTxManager({
      ...common,
      signer: account,
      store: store.transactions,
      clock: realClock,
      fees,
      pollMs: 50,
    }),
    startBlock: 0n,
    pollMs: 100,
    payout: account.address,
  };
}
