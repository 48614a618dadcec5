import { ZeroHash, dataLength, dataSlice, solidityPacked } from "ethers";
import { interoperableAddress } from "../../crosschain/message";

/** Least gas of a message that moves pieces of an item. */
export const ITEM_GAS = 250_000n;

/** Pieces of an item on their way to another chain: see `contracts/apps/items`. */
export interface ItemTransfer {
  readonly from: string;
  readonly to: string;
  readonly id: bigint;
  readonly amount: bigint;
}

/** Returns the arguments of `receiveMessage` with which a gateway would deliver a transfer of the contract `source`. */
export function itemDelivery(
  sourceChainId: bigint,
  source: string,
  { from, to, id, amount }: ItemTransfer,
): [string, string, string] {
  const payload = solidityPacked(["address", "address", "uint256", "uint64"], [from, to, id, amount]);
  return [ZeroHash, interoperableAddress(sourceChainId, source), payload];
}

/** Decodes a message's payload; undefined if it has another length than a transfer. */
export function readItemTransfer(payload: string): ItemTransfer | undefined {
  if (dataLength(payload) !== 80) return undefined;
  const part = (start: number, end: number): string => dataSlice(payload, start, end);
  return { from: part(0, 20), to: part(20, 40), id: BigInt(part(40, 72)), amount: BigInt(part(72, 80)) };
}
