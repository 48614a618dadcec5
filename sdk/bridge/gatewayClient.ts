import { dataSlice } from "ethers";
import { GATEWAY_MESSAGING, type GatewayMessagingAbi } from "../../protocol/abi/gatewayMessaging";
import { messageId, messageIdSeq } from "../../protocol/crosschain/message";
import { BoundContract } from "../chain/boundContract";
import type { PreparedCall } from "../chain/preparedCall";
import { SdkError } from "../errors";
import { BRIDGE_ERRORS } from "./bridgeErrors";
import { isContractCode } from "../receivers/receiverRule";

/** The functions of an ethers provider that the bridge clients use. */
export interface BridgeProvider {
  /** Executes `eth_call`. If the call reverts, the thrown error must contain the revert data. */
  call(request: { to: string; data: string; from?: string; value?: bigint; gasLimit?: bigint }): Promise<string>;
  /** Returns the code at an address, as a hex string. */
  getCode(address: string): Promise<string>;
  /** Returns the latest block, with its timestamp in Unix seconds. */
  getBlock(tag: "latest"): Promise<{ readonly timestamp: number } | null>;
}

/**
 * The status of a message on the chain that sent it:
 * - `unknown`: this gateway has not sent the message.
 * - `pending`: the message has not been acknowledged yet.
 * - `succeeded`: the message was executed on the target chain.
 * - `retriable`: the message failed, and anyone can retry it on the target chain.
 * - `failed`: the message failed permanently, so its sender can issue a refund.
 */
export type MessageStatus = "unknown" | "pending" | "succeeded" | "retriable" | "failed";

/**
 * The status of a message on its target chain:
 * - `unknown`: the message does not come from a gateway that this gateway has a lane with.
 * - `pending`: the message has not been delivered yet.
 * - `retriable`: the message failed, and anyone can retry it.
 * - `delivered`: the message succeeded or failed permanently. Its source chain knows which.
 */
export type DeliveryStatus = "unknown" | "pending" | "retriable" | "delivered";

/**
 * The progress of a message according to both chains. It is a `MessageStatus` in which `pending` is split in three:
 * - `inTransit`: the validators are signing and delivering the message.
 * - `paused`: the message is waiting, because the target chain has paused the lane.
 * - `delivered`: the message has been delivered, and its acknowledgment is on its way back.
 */
export type MessageProgress = Exclude<MessageStatus, "pending"> | "inTransit" | "paused" | "delivered";

/** The state and limits of the lanes between this chain and another one. */
export interface Lane {
  /** The address of the gateway on the other chain. */
  readonly remoteGateway: string;
  /** The number of messages sent to the other chain. */
  readonly sent: bigint;
  /** The number of sent messages that have been acknowledged. */
  readonly acknowledged: bigint;
  /** The number of messages received from the other chain. */
  readonly received: bigint;
  /** True if this gateway has paused the lanes. */
  readonly paused: boolean;
  /** The highest gas limit that a message can have. */
  readonly maxGas: bigint;
  /** The maximum size of a message's payload, in bytes. */
  readonly maxBytes: bigint;
}

/** The statuses in the order of the contract's `Status` enum. */
export const MESSAGE_STATUSES: readonly MessageStatus[] = ["unknown", "pending", "succeeded", "retriable", "failed"];

/**
 * A client for the gateway of one chain, which sends and receives cross-chain messages. Every bridge transfer is such a
 * message. A message ID is 32 bytes of hex, and is the same on both chains.
 *
 * Reads throw `CHAIN_REVERTED` if the gateway reverts, and pass on any other error of the provider.
 *
 * @example
 * ```ts
 * const gateway = new GatewayClient(deployment.contract("Gateway").address, deployment.chainId, provider);
 * if ((await gateway.status(id)) === "pending") await sendCall(signer, gateway.topUp(id, parseEther("0.001")));
 * ```
 */
export class GatewayClient {
  private readonly contract: BoundContract<GatewayMessagingAbi>;

  /** Creates a client without making any request. */
  constructor(
    /** The gateway's address. */
    readonly address: string,
    /** The ID of the gateway's chain. */
    readonly chainId: bigint,
    /** A provider for that chain. */
    readonly provider: BridgeProvider,
  ) {
    this.contract = new BoundContract(address, GATEWAY_MESSAGING, provider, BRIDGE_ERRORS);
  }

  /** Returns the IDs of the chains that this gateway has lanes with. */
  async remoteChainIds(): Promise<readonly bigint[]> {
    return [...(await this.contract.read("laneChainIds", []))];
  }

  /** Returns the state of the lanes to and from another chain, which must be one of `remoteChainIds`. */
  async lane(chainId: bigint): Promise<Lane> {
    const state = await this.contract.read("laneState", [chainId]);
    const { remoteGateway, outSeq: sent, ackSeq: acknowledged, inSeq: received, paused, maxGas, maxBytes } = state;
    return { remoteGateway, sent, acknowledged, received, paused, maxGas, maxBytes };
  }

  /** Returns the status of a message that was sent from this chain. */
  async status(id: string): Promise<MessageStatus> {
    return MESSAGE_STATUSES[Number(await this.contract.read("statusOf", [id]))] ?? "unknown";
  }

  /** Returns the status of a message that was sent to this chain. */
  async deliveryStatus(id: string): Promise<DeliveryStatus> {
    const sourceChainId = BigInt(dataSlice(id, 0, 8));
    const seq = messageIdSeq(id);
    if (!(await this.remoteChainIds()).includes(sourceChainId)) return "unknown";
    const { remoteGateway: sourceGateway, received } = await this.lane(sourceChainId);
    if (messageId({ sourceChainId, targetChainId: this.chainId, sourceGateway, seq }) !== id.toLowerCase()) {
      return "unknown";
    }
    if (seq > received) return "pending";
    return BigInt(await this.contract.read("retriable", [sourceChainId, seq])) === 0n ? "delivered" : "retriable";
  }

  /**
   * Returns the progress of a message that was sent from this chain.
   *
   * @param target The gateway of the message's target chain.
   */
  async progress(id: string, target: GatewayClient): Promise<MessageProgress> {
    const status = await this.status(id);
    if (status !== "pending") return status;
    const { received, paused } = await target.lane(this.chainId);
    if (received >= messageIdSeq(id)) return "delivered";
    return paused ? "paused" : "inTransit";
  }

  /** Returns the fee, in wei, that the deliverer of a pending message earns. It includes all top-ups. */
  deliveryFee(id: string): Promise<bigint> {
    return this.contract.read("feeOf", [id]);
  }

  /**
   * Checks that assets sent from this chain now can be delivered to a receiver on another chain.
   *
   * @param target The gateway of the other chain.
   * @returns This chain's state of the lane.
   * @throws `CHAIN_REVERTED` with `LanePaused` if either gateway has paused the lane, `SIGNERS_EXPIRED` if the target
   *   chain accepts no messages until its signer set is renewed, or `RECEIVER_NOT_DEPLOYED` if the receiver is a
   *   contract on this chain, such as a multisig, but not on the target chain.
   */
  async requireOpenLane(target: GatewayClient, receiver: string): Promise<Lane> {
    const [outbox, inbox, validUntil, block, isReceiverMissing] = await Promise.all([
      this.lane(target.chainId),
      target.lane(this.chainId),
      target.contract.read("currentEpoch", []).then((epoch) => target.contract.read("epochValidUntil", [epoch])),
      target.provider.getBlock("latest"),
      this.isContract(receiver).then(async (isContract) => isContract && !(await target.isContract(receiver))),
    ]);
    const { chainId } = target;
    if (block === null) throw new SdkError("CHAIN_FAILED", { context: { method: "getBlock" } });
    if (isReceiverMissing) throw new SdkError("RECEIVER_NOT_DEPLOYED", { context: { chainId, receiver } });
    if (outbox.paused || inbox.paused) throw this.contract.revert("LanePaused", [chainId]);
    if (block.timestamp > validUntil) throw new SdkError("SIGNERS_EXPIRED", { context: { chainId, validUntil } });
    return outbox;
  }

  /**
   * Prepares a call that adds to the delivery fee of a message that was sent from this chain. Anyone can send it, and
   * the payment is not refunded. It reverts with `NotPending` once the message has been acknowledged.
   *
   * @param value The amount to add, in wei. It must be a multiple of 10^6 wei, or the call reverts with `InvalidTopUp`.
   */
  topUp(id: string, value: bigint): PreparedCall {
    return this.contract.prepare("topUp", [id], { value });
  }

  /**
   * Prepares a call that executes a failed message again on this chain, its target. Anyone can send it. It reverts with
   * `NotRetriable` unless the message is retriable, and with `RetryFailed` if the recipient still rejects it. Bridge
   * transfers are never retriable. They are reclaimed instead.
   *
   * @param message The encoded message, which `findMessage` returns.
   */
  retry(sourceChainId: bigint, message: string): PreparedCall {
    return this.contract.prepare("retry", [sourceChainId, message]);
  }

  private async isContract(account: string): Promise<boolean> {
    return isContractCode(await this.provider.getCode(account));
  }
}
