import { readAssetId } from "../../../protocol/game/assetId";
import { t } from "../ui/language";

/** Names an item by its id alone: its metadata is on hosts that pages must not ask. */
export function itemName(id: bigint): string {
  const item = readAssetId(id);
  if (item === undefined) return t("item {id}", { id });
  const { kind, number, serial, gameId: game } = item;
  return item.unique
    ? t("{kind} {number} no. {serial} of game {game}", { kind, number, serial, game })
    : t("{kind} {number} of game {game}", { kind, number, game });
}
