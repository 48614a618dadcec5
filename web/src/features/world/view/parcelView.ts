import { Group, type Object3D } from "three";
import { PITCH_METRES } from "../../../../../protocol/files/scene";
import { t } from "../../../ui/language";
import { isPlaza } from "../land/grid";
import type { Content } from "../land/land";
import { PADLOCK, PLAZA, TABLE } from "../models/fixtures";
import { fixture, label, meshesOf } from "./meshes";

/** The meshes and signs of a parcel. */
export class ParcelView extends Group {
  /**
   * The meshes that avatars collide with. Tables and padlocks are excluded, because they may extend into the street.
   */
  readonly solids: Object3D[];

  constructor(
    readonly content: Content,
    gameName: (id: number) => string,
    onChange: () => void,
  ) {
    super();
    const { cell, parts = [], scene, locked = [], problem } = content;
    const models = isPlaza(cell) ? fixture(PLAZA) : meshesOf(parts, onChange);
    this.solids = [...models.children];
    this.add(models);
    const put = (bytes: Uint8Array, x: number, z: number, text: string, fill: string): void =>
      void this.add(
        fixture(bytes)
          .add(label(text, bytes === TABLE ? 2 : 3, fill, "#fff"))
          .translateX(x)
          .translateZ(z),
      );
    for (const { game, at } of scene?.tables ?? []) put(TABLE, ...at, gameName(game), "#b53c0c");
    // Show one padlock per ticket and at most four, because each needs its own label.
    const padlocks = new Map(locked.map(({ lock, at }) => [lock?.item, at]));
    for (const [x, , z] of [...padlocks.values()].slice(0, 4)) put(PADLOCK, x, z, t("Ticket required"), "#0f4c46");
    if (problem) this.add(label(problem.message, 2));
    this.position.set(cell.x * PITCH_METRES, 0, cell.y * PITCH_METRES);
    this.updateMatrixWorld();
  }
}
