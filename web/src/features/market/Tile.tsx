import "./market.css";
import type { ComponentChildren } from "preact";
import type { CatalogueItem } from "./catalogue";

/** A tile that displays one item. Render it inside a `<ul class="games">`. */
export const Tile = ({
  catalogueItem: { picture, name, game, line },
  children,
}: {
  readonly catalogueItem: CatalogueItem;
  readonly children: ComponentChildren;
}) => (
  <li>
    <div class="item-tile">
      <img src={picture} alt="" />
      <h3>{name}</h3>
      <p>{`${game} · ${line}`}</p>
      {children}
    </div>
  </li>
);
