import { time } from "@nomicfoundation/hardhat-network-helpers";
import { dataSlice, toBigInt, type ContractTransactionResponse, type Signer } from "ethers";
import { ethers } from "hardhat";
import { LANE_FEES, LANE_LIMITS } from "../../../deploy/parameters/lanes";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import {
  DEFAULT_GAS_LIMIT,
  encodeMessage,
  messageIdSeq,
  parseInteroperableAddress,
  type Message,
} from "../../../protocol/crosschain/message";
import type { Gateway, LocalGateway } from "../../../typechain-types";
import { ATTRIBUTE, RemoteChain, deploy, deployGatewayFrom, type GatewayFixture } from "./crosschain";
import { createOtherChain } from "./otherChain";

export const HOME_CHAIN = 31_337n;
export const AWAY_CHAIN = 31_338n;

/** The gas limit of every delivery and retry, unless a test chooses another. */
const AMPLE_GAS = 16_000_000n;

/** One of two connected gateways, with the steps that move the messages that were sent through it. */
export interface GatewayEnd {
  /** A `LocalGateway` is typed as the real one, so that both are called through the real ABI. */
  readonly gateway: Gateway;
  /** The account that sends all transactions on this chain, and that earns the fees of its messages. */
  readonly signer: Signer;
  deliverNext(gasLimit?: bigint): Promise<ContractTransactionResponse>;
  acknowledge(): Promise<ContractTransactionResponse>;
  retry(id: string): Promise<ContractTransactionResponse>;
}

/** Two gateways with lanes to each other, which have the default limits and fees. */
export interface GatewayPair {
  readonly home: GatewayEnd;
  readonly away: GatewayEnd;
  /** Sets the time of the next block on the away chain. */
  setAwayTime(timestamp: bigint): Promise<void>;
}

/** Deploys two connected `LocalGateway` contracts on the test chain. */
export async function deployLocalGateways(): Promise<{ readonly home: LocalGateway; readonly away: LocalGateway }> {
  const home = await deploy<LocalGateway>("LocalGateway", [HOME_CHAIN]);
  const away = await deploy<LocalGateway>("LocalGateway", [AWAY_CHAIN]);
  await home.openLane(away);
  return { home, away };
}

export async function deployLocalPair(): Promise<GatewayPair> {
  const { home, away } = await deployLocalGateways();
  const signer = await ethers.provider.getSigner();
  const endOf = async (local: LocalGateway, targetChainId: bigint): Promise<GatewayEnd> => ({
    gateway: await ethers.getContractAt("Gateway", await local.getAddress()),
    signer,
    deliverNext: (gasLimit = AMPLE_GAS) => local.deliverNext(targetChainId, { gasLimit }),
    acknowledge: () => local.acknowledge(targetChainId),
    retry: (id) => local.retryMessage(id, { gasLimit: AMPLE_GAS }),
  });
  return {
    home: await endOf(home, AWAY_CHAIN),
    away: await endOf(away, HOME_CHAIN),
    setAwayTime: (timestamp) => time.setNextBlockTimestamp(timestamp),
  };
}

/** Deploys real gateways on two chains. Every delivery is signed by a quorum. */
export async function deployRealPair(): Promise<GatewayPair> {
  const awayChain = await createOtherChain(AWAY_CHAIN);
  const homeSigner = await ethers.provider.getSigner();
  const awaySigner = await awayChain.getSigner();
  const home = await deployGatewayFrom(homeSigner);
  const away = await deployGatewayFrom(awaySigner);
  return {
    home: await openRealLane(home, away, homeSigner),
    away: await openRealLane(away, home, awaySigner),
    setAwayTime: (timestamp) => awayChain.send("evm_setNextBlockTimestamp", [Number(timestamp)]),
  };
}

async function openRealLane(source: GatewayFixture, target: GatewayFixture, signer: Signer): Promise<GatewayEnd> {
  const sourceChainId = source.target.chainId;
  const targetChainId = target.target.chainId;
  const payout = await signer.getAddress();
  await source.gateway.addLane(targetChainId, target.gateway, LANE_LIMITS);
  await source.gateway.setFees(targetChainId, LANE_FEES);
  return {
    gateway: source.gateway,
    signer,
    async deliverNext(gasLimit = AMPLE_GAS) {
      const outbox = new RemoteChain(target.target, sourceChainId, source.target.gateway);
      for (const message of await sentMessages(source.gateway)) outbox.send(message);
      const next = (await target.gateway.laneState(sourceChainId)).inSeq + 1n;
      const delivery = outbox.delivery(target.wallets, { from: next, to: next });
      return target.gateway.deliver(encodeDelivery({ ...delivery, payout }), { gasLimit });
    },
    async acknowledge() {
      const inbox = new RemoteChain(source.target, targetChainId, target.target.gateway);
      for (const { args } of await target.gateway.queryFilter(target.gateway.filters.BatchDelivered())) {
        inbox.deliverBatch(args.last, args.failures, args.payout);
      }
      return source.gateway.deliver(encodeDelivery(inbox.delivery(source.wallets, { resultsFrom: 0 })));
    },
    async retry(id) {
      const messages = await sentMessages(source.gateway);
      const message = messages[Number(messageIdSeq(id)) - 1]!;
      return target.gateway.retry(sourceChainId, encodeMessage(message), { gasLimit: AMPLE_GAS });
    },
  };
}

/** Reads the messages that a gateway has sent from its events. */
export async function sentMessages(gateway: Gateway): Promise<readonly Message[]> {
  const events = await gateway.queryFilter(gateway.filters.MessageSent());
  return events.map(({ args }): Message => {
    const valueOf = (example: string): bigint | undefined => {
      const found = args.attributes.find((attribute) => attribute.startsWith(dataSlice(example, 0, 4)));
      return found === undefined ? undefined : toBigInt(dataSlice(found, 4));
    };
    return {
      seq: messageIdSeq(args.sendId),
      sender: parseInteroperableAddress(args.sender).account,
      recipient: parseInteroperableAddress(args.recipient).account,
      gasLimit: valueOf(ATTRIBUTE.gasLimit(0n)) ?? DEFAULT_GAS_LIMIT,
      deadline: valueOf(ATTRIBUTE.deadline(0n)) ?? 0n,
      reclaimable: valueOf(ATTRIBUTE.reclaimable(false)) === 1n,
      payload: args.payload,
    };
  });
}
