import { fileIdOf } from "../../../protocol/files/blocks";
import type { Model, Scene } from "../../../protocol/files/scene";
import { GLOW, drawGlb } from "../../../web/src/features/world/models/drawGlb";
import { CREAM, GOLD, LAMP, RUST, TEAL, WOOD } from "../../../web/src/features/world/models/fixtures";
import { KIT, type KitName } from "../../../web/src/features/world/models/kit";

/* The models and scenes of the example town in a local network's virtual world. */

export const TOP_HAT = drawGlb(({ drum }) => {
  drum(0x22252e, [0.42, 0.42, 0.04], [0, -0.08, 0]);
  drum(0x22252e, [0.28, 0.25, 0.45], [0, -0.05, 0]);
  drum(RUST, [0.27, 0.26, 0.1], [0, -0.04, 0]);
});

export const CROWN = drawGlb(({ drum, ball }) => {
  drum(GOLD, [0.27, 0.24, 0.14], [0, -0.07, 0], 10);
  for (let point = 0; point < 5; point++) {
    const x = 0.23 * Math.sin(0.4 * Math.PI * point);
    const z = 0.23 * Math.cos(0.4 * Math.PI * point);
    drum(GOLD, [0, 0.08, 0.2], [x, 0.06, z], 4);
    ball(RUST, 0.04, [x, 0.27, z]);
  }
});

/** The interior of the locked Treasury building, which only holders of its ticket can see. */
export const TREASURE = drawGlb(({ drum, ball, box }) => {
  box(RUST, [2.4, 0.04, 11], [0, 0, 2]);
  drum(CREAM, [1.6, 1.9, 0.8], [0, 0, -2], 8);
  drum(GOLD, [0.25, 0.9, 1], [0, 0.8, -2]);
  drum(GOLD, [1.3, 0.3, 1.6], [0, 1.8, -2]);
  ball(GLOW + 0x9ff3ff, 0.9, [0, 4.4, -2]);
  for (const x of [-3.6, 3.6]) {
    for (const z of [-3.5, -0.5, 2.5]) {
      box(WOOD, [1.3, 0.8, 0.9], [x, 0, z]);
      ball(GLOW + GOLD, 0.42, [x, 0.9, z]);
      drum(TEAL, [0.05, 0.08, 3], [1.35 * x, 0, z], 6);
      ball(LAMP, 0.22, [1.35 * x, 3.1, z]);
    }
  }
});

type Placement = readonly [KitName, x: number, z: number, turn?: number];
type Plot = readonly [x: number, y: number, name: string, pieces: readonly Placement[]];

const EAST = 90;
const NORTH = 180;
const WEST = 270;
const garden = (house: KitName, turn: number, one: KitName, other: KitName): readonly Placement[] => [
  ...([
    [house, 0, -1, turn],
    [one, -5.8, 5.5],
    [other, 5.8, -5.6, 70],
    [one, 5.6, 5, 200],
    ["lamp", -7.3, -7.3],
  ] as const),
];

/** The town's parcels, ordered so that each one is adjacent to an earlier one. */
// prettier-ignore
const PLOTS: readonly Plot[] = [
  [0, -1, "Market Row", [["stall", -4.5, 5], ["stall", 4.5, 5], ["cottage", -4.2, -3], ["villa", 4.2, -3], ["lamp", -1.6, 7], ["lamp", 1.6, 7]]],
  [-1, 0, "The Games Pavilion", [["pavilion", 0, 0], ["cherry", -5.8, -5.8], ["cherry", 5.8, -5.8, 90], ["cherry", -5.8, 5.8, 180], ["lamp", 7, 7]]],
  [1, 0, "The Treasury", [
    ["wall", -4, 6], ["wall", 4, 6], ["wall", -4, -6], ["wall", 0, -6], ["wall", 4, -6], ["lamp", -2.4, 7.2], ["lamp", 2.4, 7.2],
    ...[-6, 6].flatMap((x) => [-4, 0, 4].map((z): Placement => ["wall", x, z, EAST])),
  ]],
  [-1, -1, "The Windmill", [["windmill", 0, -1, 45], ["oak", -5.8, 5.5], ["pine", -6, -6], ["stall", 5, 5.5]]],
  [1, -1, "The Pagoda", [["pagoda", 1, -2], ["cherry", -5.6, 5.4], ["pond", 3.5, 4.8], ["cherry", -5.8, -5, 120]]],
  [0, -2, "The Lighthouse", [["lighthouse", 0, 0], ["pine", -5.8, 4], ["pine", 5.8, 5], ["pine", 5, -5.5], ["pine", -5, -5]]],
  [-1, 1, "Lily Park", [["pond", 0, 0], ["oak", -5.5, -5], ["cherry", 5, -5.5], ["oak", -4, 5.5, 90], ["lamp", 6, 6]]],
  [1, 1, "Rose Cottage", garden("cottage", NORTH, "cherry", "oak")],
  [-2, 0, "West Villa", garden("villa", EAST, "oak", "pine")],
  [2, 0, "East Tower", garden("tower", WEST, "oak", "cherry")],
  [-2, -1, "The Miller’s House", garden("cottage", EAST, "pine", "oak")],
  [2, -1, "The Tea House", garden("villa", 0, "cherry", "cherry")],
  [-1, -2, "North Tower", garden("tower", 0, "oak", "pine")],
  [1, -2, "The Keeper’s Villa", garden("villa", 0, "pine", "oak")],
  [-2, -2, "The Pinewood", [["pine", -4, -4], ["pine", 3, -5], ["pine", 0, 0], ["pine", -5, 4], ["pine", 5, 3], ["oak", 1, 5.5]]],
];

export interface PlannedParcel {
  readonly x: number;
  readonly y: number;
  readonly scene: Scene;
  /** The model files from the building kit that the scene refers to. */
  readonly files: readonly Uint8Array[];
}

/**
 * Returns the scene and files of each parcel in the example town.
 * @param games The IDs of the games that get a table.
 * @param treasure The locked version of the `TREASURE` model.
 */
export function townPlan(games: readonly number[], treasure: Model): readonly PlannedParcel[] {
  const tablesAt = (spots: readonly (readonly [number, number])[], from: number): Scene["tables"] =>
    spots.flatMap(([x, z], at) =>
      games.slice(from + at, from + at + 1).map((game) => ({ game, at: [x, z] as [number, number] })),
    );
  return PLOTS.map(([x, y, name, placements]) => {
    const models = placements.map(([kit, east, south, turn = 0]): Scene["models"][number] => ({
      ...fileIdOf(KIT[kit]),
      at: [east, 0, south],
      turn,
    }));
    if (name === "The Treasury") models.push({ ...treasure, at: [0, 0, 0], turn: 0 });
    const tables =
      {
        "The Games Pavilion": tablesAt(
          [
            [0, 5.8],
            [6, 0],
          ],
          2,
        ),
        "The Treasury": tablesAt([[0, 3]], 0),
      }[name] ?? [];
    return { x, y, scene: { name, models, tables }, files: [...new Set(placements.map(([kit]) => KIT[kit]))] };
  });
}
