import { readAssetId } from "../../../protocol/game/assetId";

/** Names an item by its id alone: its metadata is on hosts that pages must not ask. */
export function itemName(id: bigint): string {
  const item = readAssetId(id);
  if (item === undefined) return `item ${id}`;
  const { kind, number, serial, gameId: game } = item;
  return item.unique ? `${kind} ${number} no. ${serial} of game ${game}` : `${kind} ${number} of game ${game}`;
}
