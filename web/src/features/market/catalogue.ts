import { firstIdOf, type HostedGame } from "../../../../protocol/api/hostedGames";
import { equipmentId } from "../../../../protocol/game/assetId";
import { fileUrl, localize } from "../../chain/games";

/**
 * An item defined in a game's manifest. Its ID includes the game ID, so items with the same name in different games are
 * distinct.
 */
export interface CatalogueItem {
  readonly id: bigint;
  readonly name: string;
  readonly line: string;
  readonly picture: string;
  readonly game: string;
}

export const catalogueOf = (game: HostedGame): readonly CatalogueItem[] =>
  game.manifest.items.map((item) => {
    const { name, line } = localize(item);
    return {
      id: equipmentId(firstIdOf(game), item.number),
      name,
      line,
      picture: fileUrl(item.picture),
      game: localize(game.manifest).name,
    };
  });
