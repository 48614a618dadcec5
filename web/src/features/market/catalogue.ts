import type { HostedGame } from "../../../../protocol/api/hostedGames";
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

export const catalogueOf = ({ id, manifest }: HostedGame): readonly CatalogueItem[] =>
  manifest.items.map((item) => {
    const { name, line } = localize(item);
    return {
      id: equipmentId(id, item.number),
      name,
      line,
      picture: fileUrl(item.picture),
      game: localize(manifest).name,
    };
  });
