// A task calls these checks before an action whose receiver accepts any ID, because the simulation would not catch a typo.
import { readAssetId } from "../../protocol/game/assetId";
import { openDeployment } from "../openDeployment";
import { parseNumber } from "../parseValues";
import { withExplainedErrors, type Session } from "../session";
import { TaskError } from "../taskError";

/** Parses `--game`, and throws if no game has that ID. */
export async function registeredGame(session: Session, text: string): Promise<bigint> {
  const gameId = parseNumber("game", text);
  const { games } = await openDeployment(session);
  const count = (await games?.registry.gameCount()) ?? 0n;
  if (gameId === 0n || gameId > count) {
    throw new TaskError(`--game ${text}: this game does not exist. Check the game ID, or register the game first.`);
  }
  return gameId;
}

/**
 * Throws unless `id` is the ID of a defined item, or of a minted token of a unique item. It checks nothing on a remote
 * chain, which does not know the home chain's items.
 * @param key The name of the CLI parameter that gave the ID.
 */
export async function requireItem(session: Session, key: string, id: bigint): Promise<void> {
  const { games } = await openDeployment(session);
  if (games === undefined) return;
  const parts = readAssetId(id);
  if (parts !== undefined && parts.number <= (await games.assets.itemCount(parts.gameId))) {
    const { minted } = await withExplainedErrors(session, () => games.assets.itemOf(id));
    if (parts.serial <= (parts.unique ? minted : 0n)) return;
  }
  throw new TaskError(`--${key} ${id}: this item does not exist. Check the item ID.`);
}
