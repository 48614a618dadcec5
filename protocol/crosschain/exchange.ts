import { ZeroHash, concat, toBeHex } from "ethers";
import { interoperableAddress } from "./message";

/** Gas of an exchange that names no more. */
export const EXCHANGE_GAS = 250_000n;
/** Largest amount of an exchange, and largest capacity of an inbound limit, in a token's smallest unit. */
export const MAX_EXCHANGE_AMOUNT = 2n ** 96n - 1n;

/** An exchange of a QSC or a lockbox, as its counterpart receives it. */
export interface Exchange {
  readonly sourceChainId: bigint;
  /** The QSC or lockbox that sends it. */
  readonly source: string;
  readonly sender: string;
  readonly receiver: string;
  readonly amount: bigint;
}

/** Returns the arguments of `receiveMessage`, for a simulation of an exchange's delivery. */
export function receiveArguments(exchange: Exchange): [receiveId: string, sender: string, payload: string] {
  const { sourceChainId, source, sender, receiver, amount } = exchange;
  return [ZeroHash, interoperableAddress(sourceChainId, source), concat([sender, receiver, toBeHex(amount, 12)])];
}

/**
 * Lists the gas limits with which to simulate a delivery until one succeeds: `min`, doubled up to the lane's `max`. A
 * simulation pays its intrinsic gas out of the limit and a message does not, so the message has over 21,000 to spare. An
 * estimate would not do: a token that pays dividends spends whatever gas it finds.
 */
export function gasSteps(min: bigint, max: bigint): readonly bigint[] {
  return min >= max ? [min] : [min, ...gasSteps(2n * min < max ? 2n * min : max, max)];
}
