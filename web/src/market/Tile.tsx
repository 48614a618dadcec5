import "./market.css";
import type { ComponentChildren } from "preact";
import type { Ware } from "./catalogue";

/** An item in a `<ul class="games">`. */
export const Tile = ({
  ware: { picture, name, game, line },
  children,
}: {
  readonly ware: Ware;
  readonly children: ComponentChildren;
}) => (
  <li>
    <div class="ware">
      <img src={picture} alt="" />
      <h3>{name}</h3>
      <p>{`${game} · ${line}`}</p>
      {children}
    </div>
  </li>
);
