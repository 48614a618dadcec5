import { BRIDGEABLE_TOKEN } from "../../protocol/abi/bridgeableToken";
import { LOCKBOX, type LockboxAbi } from "../../protocol/abi/lockbox";
import { EXCHANGE_GAS, gasSteps, receiveArguments } from "../../protocol/crosschain/bridgeTransfer";
import { interoperableAddress, parseInteroperableAddress } from "../../protocol/crosschain/message";
import { BoundContract } from "../chain/boundContract";
import { revertName, type Permit, type PreparedCall } from "../chain/preparedCall";
import { SdkError } from "../errors";
import { BRIDGE_ERRORS, asRevert } from "./bridgeErrors";
import { GatewayClient, type BridgeProvider } from "./gatewayClient";
import type { InboundLimit } from "./inboundLimit";
import { requireReceiver } from "../receivers/requireReceiver";

/** A provider that can also report its chain ID, as every ethers provider can. */
export interface NetworkProvider extends BridgeProvider {
  /** Returns the provider's chain. */
  getNetwork(): Promise<{ readonly chainId: bigint }>;
}

/** What a transfer pays for its delivery. */
export interface BridgePrice {
  /** The gas limit for the delivery on the target chain. */
  readonly gasLimit: bigint;
  /** The bridge fee, in wei of the source chain's native token. It does not include gas on the source chain. */
  readonly fee: bigint;
}

/** A transfer of tokens to another chain. */
export interface BridgeTransfer {
  /** The address that receives the tokens on the target chain. */
  readonly receiver: string;
  /** The amount in the token's smallest unit, from 1 to 2^96 − 1. */
  readonly amount: bigint;
  /** The Unix time after which the transfer fails instead of being delivered. By default, there is no deadline. */
  readonly deadline?: bigint;
}

/** A transfer with its sender, as needed to simulate it. */
export interface TransferRequest extends BridgeTransfer {
  /** The address that sends the tokens. */
  readonly sender: string;
  /** The lowest gas limit to try for the delivery. The default of 250,000 is also the minimum. */
  readonly gasLimit?: bigint;
}

/** Errors of a delivery that a higher gas limit cannot fix. */
const INDEPENDENT_OF_GAS: readonly unknown[] = ["EnforcedPause", "InboundLimitExceeded"];

/**
 * A client for the contract that bridges one token on one chain. A bridgeable token (QSC) is its own bridge: it burns
 * and mints. Any other ERC-20 token uses a lockbox, which locks and unlocks it.
 *
 * This client sees only one chain. To send tokens, prefer `BridgeRoute`, which also checks the target chain. Reads
 * throw `CHAIN_REVERTED` if a contract reverts, and pass on any other error of the provider.
 */
export class TokenBridge {
  /**
   * The bridge contract, bound with the lockbox ABI. That ABI also works for a bridgeable token, which has the same
   * bridge functions except for the one that takes a permit.
   */
  private readonly contract: BoundContract<LockboxAbi>;

  /** Creates a client from known addresses, without making any request. `connect` looks the addresses up. */
  constructor(
    /** The address of the bridgeable token or the lockbox. */
    readonly address: string,
    /** The address of the ERC-20 token. For a bridgeable token, it equals `address`. */
    readonly token: string,
    /** The gateway that carries the transfers. */
    readonly gateway: GatewayClient,
  ) {
    this.contract = new BoundContract(address, LOCKBOX, gateway.provider, BRIDGE_ERRORS);
  }

  /**
   * Creates a client by reading the token and the gateway from the chain.
   *
   * @param address The address of a bridgeable token or a lockbox.
   */
  static async connect(address: string, provider: NetworkProvider): Promise<TokenBridge> {
    const contract = new BoundContract(address, LOCKBOX, provider, BRIDGE_ERRORS);
    const [{ chainId }, gateway, token] = await Promise.all([
      provider.getNetwork(),
      contract.read("GATEWAY", []),
      // Only a lockbox has this function.
      contract.read("TOKEN", []).catch(asRevert),
    ]);
    return new TokenBridge(
      address,
      typeof token === "string" ? token : address,
      new GatewayClient(gateway, chainId, provider),
    );
  }

  /** True if the bridge is a lockbox, which needs an allowance for the tokens that it sends. */
  get isLockbox(): boolean {
    return BigInt(this.token) !== BigInt(this.address);
  }

  /** The names and addresses of the token, its bridge and the gateway, none of which can receive a transfer. */
  get contracts(): readonly (readonly [name: string, address: string])[] {
    return Object.entries({ token: this.token, Lockbox: this.address, Gateway: this.gateway.address });
  }

  /** Returns the address of the bridge on another chain that this one is linked to, or undefined if there is none. */
  async counterpart(chainId: bigint): Promise<string | undefined> {
    const [, linked] = await this.contract.read("getLink", [interoperableAddress(chainId, "0x")]);
    return linked === "0x" ? undefined : parseInteroperableAddress(linked).account;
  }

  /** Returns the amount that an account can send: its balance, less any amount that the token's issuer has frozen. */
  spendable(account: string): Promise<bigint> {
    const token = new BoundContract(this.token, BRIDGEABLE_TOKEN, this.gateway.provider, BRIDGE_ERRORS);
    return token.read(this.isLockbox ? "balanceOf" : "spendable", [account]);
  }

  /**
   * Returns the current price of a transfer to another chain.
   *
   * @param gasLimit The gas limit for the delivery. The default of 250,000 is enough for most tokens.
   */
  async price(targetChainId: bigint, gasLimit = EXCHANGE_GAS): Promise<BridgePrice> {
    return { gasLimit, fee: await this.contract.read("qcpFeeWith", [targetChainId, gasLimit]) };
  }

  /** Returns the limit on transfers that arrive on this chain from another chain. */
  async inboundLimit(sourceChainId: bigint): Promise<InboundLimit> {
    const { inbound, available, next, from } = await this.contract.read("inboundLimit", [sourceChainId]);
    const limit = { available, capacity: inbound.capacity, window: inbound.window };
    return from === 0n ? limit : { ...limit, next: { capacity: next.capacity, window: next.window, from } };
  }

  /**
   * Simulates the delivery of a transfer on this chain. If the delivery fails, the gas limit is doubled until it
   * succeeds or reaches `maxGas`.
   *
   * @param source The bridge that would send the transfer.
   * @param maxGas The highest gas limit that the lane allows.
   * @returns The first gas limit with which the delivery succeeds.
   * @throws `DELIVERY_WOULD_FAIL` if there is none. Its cause is the last `CHAIN_REVERTED` error, whose context it shares.
   */
  async deliveryGas(source: TokenBridge, request: TransferRequest, maxGas: bigint): Promise<bigint> {
    const { address: from, chainId, provider } = this.gateway;
    const message = receiveArguments({ ...request, sourceChainId: source.gateway.chainId, source: source.address });
    const { to, data } = this.contract.prepare("receiveMessage", message);
    let failure: SdkError | undefined;
    let gasLimit = 0n;
    for (gasLimit of gasSteps(request.gasLimit ?? EXCHANGE_GAS, maxGas)) {
      const result = await provider.call({ to, data, from, gasLimit }).catch(asRevert);
      if (typeof result === "string") {
        // Decoding fails if there is no contract at the address, in which case the call succeeds with no result.
        LOCKBOX.decodeReturned("receiveMessage", result);
        return gasLimit;
      }
      failure = result;
      if (INDEPENDENT_OF_GAS.includes(revertName(failure))) break;
    }
    const context = { ...failure?.context, chainId, gasLimit };
    throw new SdkError("DELIVERY_WOULD_FAIL", { context, cause: failure });
  }

  /**
   * Prepares a transfer at a given price, without checking that it would arrive. The call reverts with `WrongFee` if
   * the fee has changed by the time it is mined, so the sender never pays more than `fee`.
   *
   * @param permit For a lockbox only: a permit that replaces the approval.
   * @throws `NOT_A_RECEIVER` if the receiver is the zero address or one of `contracts`.
   */
  transfer(targetChainId: bigint, transfer: BridgeTransfer & BridgePrice, permit?: Permit): PreparedCall {
    const { receiver, amount, deadline = 0n, gasLimit, fee: value } = transfer;
    requireReceiver(receiver, { contracts: this.contracts });
    const args = [interoperableAddress(targetChainId, receiver), amount, deadline, gasLimit] as const;
    if (permit !== undefined) return this.contract.prepare("qcpExchangeWithPermit", [...args, permit], { value });
    const approval = { kind: "erc20", token: this.token, spender: this.address, amount } as const;
    return this.contract.prepare("qcpExchangeWith", args, this.isLockbox ? { value, approval } : { value });
  }

  /**
   * Returns the message ID of the transfer that a transaction sent through this bridge.
   *
   * @throws `NO_TRANSFER` if the receipt contains none.
   */
  transferId(receipt: {
    readonly logs: readonly { readonly address: string; readonly topics: readonly string[]; readonly data: string }[];
  }): string {
    const [sent] = this.contract.events("Exchanged", receipt.logs);
    if (sent === undefined) throw new SdkError("NO_TRANSFER", { context: { bridge: this.address } });
    return sent.sendId;
  }

  /**
   * Returns the account and the amount that `reclaim` refunds if a transfer fails. Both are zero if this bridge did not
   * send the transfer, or has already refunded it.
   */
  async refund(id: string): Promise<{ readonly holder: string; readonly amount: bigint }> {
    const { holder, amount } = await this.contract.read("exchangeOf", [id]);
    return { holder, amount };
  }

  /**
   * Prepares the refund of a failed transfer. Anyone can send it, and the tokens always go to the original sender. The
   * fee is not refunded. The call reverts with `NotReclaimable` until the failure has been acknowledged on this chain,
   * and with `NothingToReclaim` after the refund.
   */
  reclaim(id: string): PreparedCall {
    return this.contract.prepare("qcpReclaim", [id]);
  }
}
