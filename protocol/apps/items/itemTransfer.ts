import { ZeroHash, dataLength, dataSlice, solidityPacked } from "ethers";
import { interoperableAddress } from "../../crosschain/message";

/** The minimum gas limit of a cross-chain message that transfers items. */
export const ITEM_GAS = 250_000n;

/** A bridge transfer of some amount of a game item. See `contracts/apps/items`. */
export interface ItemTransfer {
  readonly from: string;
  readonly to: string;
  readonly id: bigint;
  readonly amount: bigint;
}

/**
 * Returns the arguments with which a gateway would call `receiveMessage` to deliver an item transfer sent by the
 * contract `source`.
 */
export function itemDelivery(
  sourceChainId: bigint,
  source: string,
  { from, to, id, amount }: ItemTransfer,
): [string, string, string] {
  const payload = solidityPacked(["address", "address", "uint256", "uint64"], [from, to, id, amount]);
  return [ZeroHash, interoperableAddress(sourceChainId, source), payload];
}

/** Decodes an item transfer from a message's payload. Returns undefined if the payload has the wrong length. */
export function readItemTransfer(payload: string): ItemTransfer | undefined {
  if (dataLength(payload) !== 80) return undefined;
  const part = (start: number, end: number): string => dataSlice(payload, start, end);
  return { from: part(0, 20), to: part(20, 40), id: BigInt(part(40, 72)), amount: BigInt(part(72, 80)) };
}
