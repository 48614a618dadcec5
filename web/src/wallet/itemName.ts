import { readAssetId } from "../../../protocol/game/assetId";

/** Names an item by its id alone: its metadata is on hosts that pages must not ask. */
export function itemName(id: bigint): string {
  const item = readAssetId(id);
  if (item === undefined) return `item ${id}`;
  return `${item.kind} ${item.number}${item.unique ? ` no. ${item.serial}` : ""} of game ${item.gameId}`;
}
