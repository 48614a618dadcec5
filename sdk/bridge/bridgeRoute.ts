import { revertError, revertName, type PreparedCall } from "../chain/preparedCall";
import { BRIDGE_ERRORS, asRevert } from "./bridgeErrors";
import type { MessageProgress } from "./gatewayClient";
import { TokenBridge, type BridgePrice, type NetworkProvider, type TransferRequest } from "./tokenBridge";
import { checkReceiver } from "../receivers/requireReceiver";

/** The price of a transfer with the default gas limit, and the largest amount that would arrive. */
export interface BridgeQuote extends BridgePrice {
  /** The amount that the target chain's inbound limit allows right now, in the token's smallest unit. */
  readonly available: bigint;
}

/**
 * The status of a transfer. It is the `MessageProgress` of its message, except that a failed transfer is either:
 * - `reclaimable`: the tokens can be refunded with `TokenBridge.reclaim`.
 * - `refunded`: the sender has the tokens back.
 */
export type TransferStatus = Exclude<MessageProgress, "retriable" | "failed"> | "reclaimable" | "refunded";

/**
 * The revert names that can indicate an insufficient allowance. Older tokens revert with a reason string (`Error`) or
 * with no data (`unknown`).
 */
const MISSING_ALLOWANCE: readonly unknown[] = ["ERC20InsufficientAllowance", "Error", "unknown"];

/**
 * Sends a token from one chain to another, and follows the transfers. A transfer that fails on the target chain costs
 * its fee and has to be reclaimed, so the route simulates each transfer on both chains first.
 *
 * @example
 * ```ts
 * const route = await BridgeRoute.connect(token, provider, targetProvider);
 * const receipt = await sendCall(signer, await route.transfer({ sender, receiver, amount }));
 * console.log(await route.status(route.source.transferId(receipt)));
 * ```
 */
export class BridgeRoute {
  /** Creates a route from two bridges that are linked to each other. `connect` looks up the second one. */
  constructor(
    /** The bridge that sends the tokens. */
    readonly source: TokenBridge,
    /** The bridge that releases the tokens. */
    readonly target: TokenBridge,
  ) {}

  /**
   * Creates a route by reading the link to the target chain.
   *
   * @param address The address of a bridgeable token or a lockbox on the source chain.
   * @throws `CHAIN_REVERTED` with `ChainNotLinked` if the token is not linked to the target chain.
   */
  static async connect(
    address: string,
    sourceProvider: NetworkProvider,
    targetProvider: NetworkProvider,
  ): Promise<BridgeRoute> {
    const [source, { chainId }] = await Promise.all([
      TokenBridge.connect(address, sourceProvider),
      targetProvider.getNetwork(),
    ]);
    const counterpart = await source.counterpart(chainId);
    if (counterpart === undefined) throw revertError(BRIDGE_ERRORS, "ChainNotLinked", [chainId]);
    return new BridgeRoute(source, await TokenBridge.connect(counterpart, targetProvider));
  }

  /** Returns the usual price of a transfer and the current limit. A token that needs more gas costs more: see `check`. */
  async quote(): Promise<BridgeQuote> {
    const { source, target } = this;
    const [price, { available }] = await Promise.all([
      source.price(target.gateway.chainId),
      target.inboundLimit(source.gateway.chainId),
    ]);
    return { ...price, available };
  }

  /**
   * Checks that a transfer would be delivered if it were sent now. It does not check the sender's balance.
   *
   * @returns The price at which the delivery has enough gas.
   * @throws The errors of `GatewayClient.requireOpenLane`, or `DELIVERY_WOULD_FAIL` if the target chain rejects the
   *   transfer, for example with `InboundLimitExceeded` or `EnforcedPause`.
   * @throws `NOT_A_RECEIVER` if the receiver would lose the tokens, such as a token contract on either chain.
   */
  async check(request: TransferRequest): Promise<BridgePrice> {
    const { source, target } = this;
    const contracts = [...target.contracts, ...source.contracts];
    await checkReceiver(request.receiver, { contracts, chain: target.gateway.provider });
    const { maxGas } = await source.gateway.requireOpenLane(target.gateway, request.receiver);
    return source.price(target.gateway.chainId, await target.deliveryGas(source, request, maxGas));
  }

  /**
   * Simulates a transfer on both chains, and prepares it. The call's `value` is the bridge fee. `request.sender` must
   * send the call.
   *
   * @throws `CHAIN_REVERTED` if the source chain rejects the transfer, or the errors of `check`.
   */
  async transfer(request: TransferRequest): Promise<PreparedCall> {
    const { source, target } = this;
    const { chainId } = target.gateway;
    const { sender, amount, gasLimit } = request;
    // A lockbox's simulation stops at the missing allowance, before it reaches the balance.
    if (source.isLockbox) {
      const balance = await source.spendable(sender);
      if (balance < amount) throw revertError(BRIDGE_ERRORS, "ERC20InsufficientBalance", [sender, balance, amount]);
    }
    const { to, data, value } = source.transfer(chainId, { ...request, ...(await source.price(chainId, gasLimit)) });
    await source.gateway.provider.call({ to, data, value, from: sender }).catch((error: unknown) => {
      const revert = asRevert(error);
      if (!source.isLockbox || !MISSING_ALLOWANCE.includes(revertName(revert))) throw revert;
    });
    return source.transfer(chainId, { ...request, ...(await this.check(request)) });
  }

  /**
   * Returns the status of a transfer that was sent on this route.
   *
   * @param id The transfer's message ID, which `TokenBridge.transferId` returns. Store the route with the ID, because
   *   a failed transfer of another token is reported as `refunded`.
   */
  async status(id: string): Promise<TransferStatus> {
    const progress = await this.source.gateway.progress(id, this.target.gateway);
    if (progress !== "failed" && progress !== "retriable") return progress;
    return (await this.source.refund(id)).amount === 0n ? "refunded" : "reclaimable";
  }
}
