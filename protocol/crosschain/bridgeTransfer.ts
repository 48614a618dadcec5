import { ZeroHash, concat, toBeHex } from "ethers";
import { interoperableAddress } from "./message";

/** The default and minimum gas limit of a bridge transfer's message. */
export const EXCHANGE_GAS = 250_000n;
/**
 * The maximum amount of a bridge transfer, and the maximum capacity of an inbound limit, in the token's smallest unit.
 */
export const MAX_EXCHANGE_AMOUNT = 2n ** 96n - 1n;

/** A bridge transfer from a bridgeable token (QSC) or a lockbox, as its counterpart on the target chain receives it. */
export interface BridgeTransfer {
  readonly sourceChainId: bigint;
  /** The address of the token or lockbox that sends the transfer. */
  readonly source: string;
  readonly sender: string;
  readonly receiver: string;
  readonly amount: bigint;
}

/** Returns the arguments of `receiveMessage`, for simulating the delivery of a bridge transfer. */
export function receiveArguments(transfer: BridgeTransfer): [receiveId: string, sender: string, payload: string] {
  const { sourceChainId, source, sender, receiver, amount } = transfer;
  return [ZeroHash, interoperableAddress(sourceChainId, source), concat([sender, receiver, toBeHex(amount, 12)])];
}

/**
 * Lists the gas limits to try when simulating a delivery, until one succeeds. They start at `min` and double up to the
 * lane's `max`.
 *
 * A simulation pays the intrinsic transaction gas out of its limit, but a real message does not, so the message has
 * over 21,000 gas to spare. A gas estimate would not work, because a token that pays dividends uses however much gas is
 * available.
 */
export function gasSteps(min: bigint, max: bigint): readonly bigint[] {
  return min >= max ? [min] : [min, ...gasSteps(2n * min < max ? 2n * min : max, max)];
}
