// The world uses `valibot`, because `zod` would increase the download before the first parcel appears.
import * as v from "valibot";
import type { GridParcel } from "../../../../../protocol/api/grid";
import { CID } from "../../../../../protocol/files/cid";
import { EDGE, SCENE_LIMITS, MAX_BYTES, PITCH_METRES, whole } from "../../../../../protocol/files/scene";
import { readAtMost } from "../../../../../sdk/files/fetchFile";

/** How far south of a parcel's center a visitor arrives, as a fraction of the distance between two parcels. */
export const ARRIVAL = 0.45;

/** A parcel's coordinates. */
export interface Cell {
  readonly x: number;
  readonly y: number;
}

/** Upper bound on the size of one parcel's entry in a grid response. */
const PARCEL_BYTES = 1_000;

export const keyOf = ({ x, y }: Cell): string => `${x},${y}`;
export const isPlaza = ({ x, y }: Cell): boolean => x === 0 && y === 0;
const within = (value: number): number => Math.max(-EDGE, Math.min(EDGE, Math.round(value))) || 0;

/** Returns the parcel that is nearest to a point of the world. */
export const cellAt = ({ x, z }: { readonly x: number; readonly z: number }): Cell => ({
  x: within(x / PITCH_METRES),
  y: within(z / PITCH_METRES),
});

/** Parses coordinates in the form `x,y`. Any other input returns the central plaza at 0,0. */
export function parseCell(text: string | null | undefined): Cell {
  const [, x = 0, y = 0] = /^(-?\d{1,3}),(-?\d{1,3})$/.exec(text ?? "") ?? [];
  return { x: within(Number(x)), y: within(Number(y)) };
}

/**
 * Returns the parcels in the square of the given radius around a parcel, row by row. Coordinates outside the world are
 * omitted.
 */
export function around({ x, y }: Cell, radius: number): Cell[] {
  const steps = Array.from({ length: 2 * radius + 1 }, (_, at) => at - radius);
  return steps
    .flatMap((south) => steps.map((east) => ({ x: x + east, y: y + south })))
    .filter((cell) => Math.abs(cell.x) <= EDGE && Math.abs(cell.y) <= EDGE);
}

export const distance = (one: Cell, other: Cell): number => Math.hypot(one.x - other.x, one.y - other.y);

/** Claimed parcels, keyed by `keyOf`. */
export type Grid = ReadonlyMap<string, GridParcel>;

/** Returns true if a parcel is unclaimed and shares a side with a claimed parcel or with the plaza. */
export function isClaimable(grid: Grid, cell: Cell): boolean {
  const isTaken = (each: Cell): boolean => isPlaza(each) || grid.has(keyOf(each));
  return !isTaken(cell) && around(cell, 1).some((each) => distance(each, cell) === 1 && isTaken(each));
}

const matching = (pattern: RegExp) => v.pipe(v.string(), v.regex(pattern));
const gridSchema = v.array(
  v.object({
    x: whole(),
    y: whole(),
    id: matching(/^\d{1,78}$/),
    isBlocked: v.boolean(),
    isForSale: v.boolean(),
    holder: v.optional(matching(/^0x[0-9a-f]{40}$/)),
    scene: v.optional(v.object({ cid: matching(CID), size: whole(1, MAX_BYTES.json) })),
    name: v.optional(v.pipe(v.string(), v.maxLength(SCENE_LIMITS.name))),
  }),
);

/**
 * Requests a path from each file server in turn, and returns the first response that matches the schema. Returns
 * undefined if there is none.
 */
export async function askFileServers<Value>(
  origins: readonly string[],
  path: string,
  max: number,
  schema: v.GenericSchema<unknown, Value>,
) {
  for (const origin of origins) {
    try {
      return v.parse(
        schema,
        JSON.parse(new TextDecoder().decode((await readAtMost(origin + path, max, {})) as Uint8Array)),
      );
    } catch {
      // Try the next file server.
    }
  }
  return undefined;
}

/**
 * Fetches the claimed parcels in a square around the given coordinates. Returns undefined if no file server responds.
 * The data is reported by the server and not verified.
 */
export async function readGrid(origins: readonly string[], { x, y }: Cell, radius: number): Promise<Grid | undefined> {
  const max = PARCEL_BYTES * (2 * radius + 1) ** 2;
  const parcels = await askFileServers(origins, `/grid?x=${x}&y=${y}&radius=${radius}`, max, gridSchema);
  return parcels && new Map(parcels.map((parcel) => [keyOf(parcel), parcel]));
}
