import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { equipmentId } from "../../../../protocol/game/assetId";
import { fileUrl, localize } from "../../chain/games";

/** An item of a game's manifest. Its id contains the game, so another game's item of the same name is not this one. */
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
