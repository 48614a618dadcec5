import { untranslated } from "../../../ui/language";
import { GLOW, drawGlb, type Pen } from "./drawGlb";
import { CREAM, GOLD, LAMP, RUST, STONE, TEAL, WATER, WOOD } from "./fixtures";

/*
 * The 3D models that anyone can use to build on a parcel. Their doors face south. They are generated without `three`,
 * so that Node.js builds the same files.
 */

const house =
  (wall: number, roof: number, floors: number) =>
  ({ box, gable }: Pen): void => {
    const height = 2.8 * floors + 0.4;
    box(STONE, [6.4, 0.3, 6.4]);
    box(wall, [6, height, 6]);
    gable(roof, [7.2, 3, 6.8], [0, height, 0]);
    gable(wall, [5.6, 2.3, 6.9], [0, height + 0.02, 0]);
    box(STONE, [0.8, 2.6, 0.8], [1.7, height + 0.8, -1]);
    box(WOOD, [1.2, 2.1, 0.2], [0, 0.3, 3]);
    box(roof, [2, 0.15, 1], [0, 2.5, 3.4]);
    box(LAMP, [0.7, 0.7, 0.1], [0, height + 0.5, 3.45]);
    for (let floor = 0; floor < floors; floor++) {
      for (const side of [-1.8, 1.8]) {
        box(LAMP, [0.9, 1.2, 6.1], [side, 1.2 + 2.8 * floor, 0]);
        box(LAMP, [6.1, 1.2, 0.9], [0, 1.2 + 2.8 * floor, side]);
        box(roof, [1.3, 0.2, 6.4], [side, 1 + 2.8 * floor, 0]);
      }
    }
  };

const tree =
  (leaf: number) =>
  ({ drum, ball }: Pen): void => {
    drum(WOOD, [0.16, 0.26, 2.4], [0, 0, 0], 6);
    ball(leaf, 1.3, [0, 3.4, 0]);
    ball(leaf, 0.85, [0.7, 2.8, 0.4]);
    ball(leaf, 0.7, [-0.5, 4.3, -0.2]);
  };

const DRAWINGS = {
  cottage: house(CREAM, RUST, 1),
  villa: house(0xf6c9a0, TEAL, 2),
  tower: house(0xbfdcd2, 0x3d4f7a, 3),
  pavilion({ drum }: Pen) {
    drum(STONE, [4, 4.2, 0.25], [0, 0, 0], 8);
    for (const x of [-2.6, 2.6]) for (const z of [-2.6, 2.6]) drum(RUST, [0.18, 0.18, 4.4], [x, 0.25, z], 8);
    drum(TEAL, [1.2, 4.8, 1.2], [0, 4.6, 0], 8);
    drum(TEAL, [0, 1.4, 1.4], [0, 5.8, 0], 8);
    drum(LAMP, [0.35, 0.35, 0.6], [0, 4, 0], 8);
  },
  lighthouse({ drum, box }: Pen) {
    for (let ring = 0; ring < 6; ring++) {
      drum(ring % 2 ? RUST : CREAM, [2.6 - 0.2 * ring, 2.8 - 0.2 * ring, 2.6], [0, 2.6 * ring, 0]);
    }
    drum(TEAL, [2.4, 1.8, 0.5], [0, 15.6, 0]);
    drum(LAMP, [1.1, 1.1, 1.8], [0, 16.1, 0]);
    drum(TEAL, [0, 1.9, 1.8], [0, 17.9, 0]);
    box(WOOD, [1.1, 2, 0.4], [0, 0, 2.6]);
  },
  windmill({ drum, box }: Pen) {
    drum(CREAM, [2, 3, 9], [0, 0, 0], 8);
    drum(RUST, [0, 2.6, 2.8], [0, 9, 0], 8);
    box(WOOD, [1.1, 2, 0.5], [0, 0, 2.6]);
    box(LAMP, [0.7, 1, 0.5], [0, 4, 2.2]);
    for (let sail = 0; sail < 4; sail++) {
      box(WOOD, [0.25, 5.5, 0.25], [0, 8.5, 3], 0.5 + (sail * Math.PI) / 2);
      box(0xffffff, [1.2, 5.2, 0.08], [0, 8.5, 2.85 - sail / 50], 0.5 + (sail * Math.PI) / 2);
    }
  },
  pagoda({ drum, box }: Pen) {
    for (let floor = 0; floor < 4; floor++) {
      const width = 6 - 1.2 * floor;
      const y = 3.3 * floor;
      box(RUST, [width, 2.2, width], [0, y, 0]);
      box(LAMP, [1.4, 1.4, width + 0.1], [0, y + 0.3, 0]);
      drum(TEAL, [3.2 - 0.9 * floor, 6.6 - 1.1 * floor, 1.2], [0, y + 2.2, 0], 4);
    }
    drum(GOLD, [0, 0.35, 3], [0, 13.3, 0]);
  },
  stall({ box }: Pen) {
    box(WOOD, [3, 0.9, 1.2], [0, 0, 0.4]);
    for (const x of [-1.4, 1.4]) for (const z of [-0.9, 0.9]) box(WOOD, [0.1, 2.5, 0.1], [x, 0, z]);
    for (let stripe = 0; stripe < 6; stripe++) {
      box(stripe % 2 ? CREAM : RUST, [0.55, 0.12, 2.4], [0.55 * stripe - 1.375, 2.5, 0]);
      box([GOLD, 0x6fae4e, RUST][stripe % 3] as number, [0.34, 0.25, 0.6], [0.45 * stripe - 1.125, 0.9, 0.4]);
    }
  },
  oak: tree(0x6fae4e),
  cherry: tree(0xf5a3b5),
  pine({ drum }: Pen) {
    drum(WOOD, [0.2, 0.28, 2], [0, 0, 0], 6);
    for (let tier = 0; tier < 3; tier++) drum(0x2f7d55, [0, 1.7 - 0.4 * tier, 2.4], [0, 1.9 + 1.3 * tier, 0], 7);
  },
  pond({ drum, ball }: Pen) {
    drum(STONE, [2.7, 2.9, 0.15], [0, 0, 0], 10);
    drum(WATER, [2.4, 2.4, 0.18], [0, 0, 0], 10);
    drum(0x6fae4e, [0.45, 0.45, 0.2], [0.9, 0, 0.5], 7);
    ball(GLOW + 0xffc2d1, 0.16, [0.9, 0.3, 0.5]);
  },
  lamp({ drum, ball }: Pen) {
    drum(TEAL, [0.06, 0.1, 3.2], [0, 0, 0], 6);
    ball(LAMP, 0.3, [0, 3.4, 0]);
  },
  wall({ box }: Pen) {
    box(CREAM, [4, 2.8, 0.4]);
    box(RUST, [4, 0.2, 0.6], [0, 2.8, 0]);
  },
};
export type KitName = keyof typeof DRAWINGS;

export const KIT_NAMES: Readonly<Record<KitName, string>> = untranslated({
  cottage: "Cottage",
  villa: "Villa",
  tower: "Tower",
  pavilion: "Pavilion",
  lighthouse: "Lighthouse",
  windmill: "Windmill",
  pagoda: "Pagoda",
  stall: "Stall",
  oak: "Oak",
  cherry: "Cherry",
  pine: "Pine",
  pond: "Pond",
  lamp: "Lamp",
  wall: "Wall",
});

/** The built-in models as GLB files, keyed by name. */
export const KIT = Object.fromEntries(
  Object.entries(DRAWINGS).map(([name, draw]) => [name, drawGlb(draw)]),
) as Readonly<Record<KitName, Uint8Array>>;
