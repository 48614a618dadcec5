import type { ComponentChildren } from "preact";
import type { HostedGame } from "../../../protocol/api/hostedGames";
import { useGames } from "../play/games";
import { useItems, type HeldItem } from "../play/items";
import { t } from "../ui/language";
import { Section } from "../ui/parts";
import { waresOf, type Ware } from "./catalogue";
import { Tile } from "./Tile";

interface ShelfProps {
  readonly owner: string;
  /** Default: the listed ones. */
  readonly games?: readonly HostedGame[];
  readonly actions?: (item: HeldItem, ware: Ware) => ComponentChildren;
}

/** An owner's items on layer 2; empty if there are none. */
export function Shelf({ owner, games, actions }: ShelfProps) {
  const [listed = [], held = []] = [useGames().value, useItems(owner).value];
  const tiles = (games ?? listed).flatMap(waresOf).flatMap((ware) =>
    held
      .filter(({ id }) => id === ware.id)
      .map((item) => (
        <Tile key={item.index} ware={ware}>
          <p>{`× ${item.amount}`}</p>
          {actions?.(item, ware)}
        </Tile>
      )),
  );
  return (
    tiles.length > 0 && (
      <Section title={t("Shelf")}>
        <ul class="games">{tiles}</ul>
      </Section>
    )
  );
}
