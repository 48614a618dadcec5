import type { ComponentChildren } from "preact";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { useGames } from "../../chain/games";
import type { HeldItem } from "../../account/items";
import { useItems } from "../../account/useItems";
import { t } from "../../ui/language";
import { Section } from "../../ui/parts";
import { catalogueOf, type CatalogueItem } from "./catalogue";
import { Tile } from "./Tile";

interface InventoryProps {
  readonly owner: string;
  /** The games whose items are shown. Defaults to the games that this site lists. */
  readonly games?: readonly HostedGame[];
  readonly actions?: (item: HeldItem, catalogueItem: CatalogueItem) => ComponentChildren;
}

/** Shows an owner's items on layer 2. Renders nothing if there are none. */
export function Inventory({ owner, games, actions }: InventoryProps) {
  const listed = useGames().value ?? [];
  const held = useItems(owner).value ?? [];
  const tiles = (games ?? listed).flatMap(catalogueOf).flatMap((catalogueItem) =>
    held
      .filter(({ id }) => id === catalogueItem.id)
      .map((item) => (
        <Tile key={item.index} catalogueItem={catalogueItem}>
          <p>{`× ${item.amount}`}</p>
          {actions?.(item, catalogueItem)}
        </Tile>
      )),
  );
  return (
    tiles.length > 0 && (
      <Section title={t("Inventory")}>
        <ul class="games">{tiles}</ul>
      </Section>
    )
  );
}
