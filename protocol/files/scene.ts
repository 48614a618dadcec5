import * as v from "valibot";
import { CID } from "./cid";

/*
 * The file formats that describe a parcel's scene and a user's creation in the virtual world. Lengths are in meters.
 */

/** The width of a parcel, in meters. */
export const PARCEL_METRES = 16;
/** The distance between the centers of adjacent parcels, in meters. The gap between parcels is a street. */
export const PITCH_METRES = 20;
/** The largest parcel coordinate. Coordinates range from `-EDGE` to `EDGE`. */
export const EDGE = 150;
/**
 * Size limits in bytes: `json` for a scene or a creation's metadata, `models` for all distinct models of a parcel
 * together, and `picture` for one picture.
 */
export const MAX_BYTES = { json: 16_384, models: 4 * 2 ** 20, picture: 256_000 } as const;
export const SCENE_LIMITS = { name: 40, description: 300, models: 64, tables: 8 } as const;

const between = (min: number, max: number) => v.pipe(v.number(), v.minValue(min), v.maxValue(max));
export const whole = (min = -Infinity, max = Infinity) => v.pipe(between(min, max), v.safeInteger());
const text = (max: number) => v.pipe(v.string(), v.maxLength(max));
const file = (max: number) => ({
  cid: v.pipe(v.string(), v.regex(CID)),
  size: whole(1, max),
});
const across = between(-PARCEL_METRES / 2, PARCEL_METRES / 2);

const lock = v.object({
  /** The `GameAssets` ID of the ticket item that unlocks the file, as a decimal string. */
  item: v.pipe(v.string(), v.regex(/^[1-9]\d{0,76}$/)),
  /** The Nostr public key of the key server that gives the file's decryption key to holders of the ticket. */
  keyServer: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
});
export type Lock = v.InferOutput<typeof lock>;

/** A reference to a 3D model in a GLB file. The file is encrypted if `lock` is set. */
const model = { ...file(MAX_BYTES.models), lock: v.optional(lock) };
export type Model = v.InferOutput<v.ObjectSchema<typeof model, undefined>>;

/** The schema of a parcel's scene. The origin is the parcel's center, with x pointing east, y up and z south. */
export const sceneSchema = v.object({
  name: text(SCENE_LIMITS.name),
  models: v.pipe(
    v.array(
      v.object({
        ...model,
        at: v.tuple([across, between(0, 32), across]),
        /** The model's rotation in degrees, counterclockwise as seen from above. */
        turn: between(0, 360),
        /** The model's scale factor. Defaults to 1. */
        scale: v.optional(between(0.0001, 1_000)),
      }),
    ),
    v.maxLength(SCENE_LIMITS.models),
  ),
  /** The game tables on the parcel, each with its game's ID in `GameRegistry` and its x and z position. */
  tables: v.pipe(
    v.array(v.object({ game: whole(1), at: v.tuple([across, across]) })),
    v.maxLength(SCENE_LIMITS.tables),
  ),
});
export type Scene = v.InferOutput<typeof sceneSchema>;

/** The schema of a user creation's metadata file, which the creation's URI refers to as `ipfs://<cid>`. */
export const userCreationSchema = v.object({
  kind: v.picklist(["model", "wearable", "ticket"]),
  name: text(SCENE_LIMITS.name),
  description: text(SCENE_LIMITS.description),
  /** A PNG image of at most 1,024 pixels on each side. */
  picture: v.optional(v.object(file(MAX_BYTES.picture))),
  model: v.optional(v.object(model)),
});
export type UserCreation = v.InferOutput<typeof userCreationSchema>;

/** Parses a JSON file. Returns undefined if it is too large or does not match the schema. */
export function parseFile<Value>(schema: v.GenericSchema<unknown, Value>, bytes: Uint8Array): Value | undefined {
  try {
    return bytes.length > MAX_BYTES.json ? undefined : v.parse(schema, JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return undefined;
  }
}

export const jsonFile = (value: Scene | UserCreation): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
