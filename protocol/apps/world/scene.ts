import * as v from "valibot";
import { CID } from "../../files/cid";

/* The files that describe a parcel and a work (Cosmos Cyber Reality paper). Lengths are metres. */

/** A parcel's width, and the distance between two parcels' centres: the rest is street. */
export const [PARCEL_METRES, PITCH_METRES] = [16, 20];
/** Highest coordinate of a parcel, and the negative of the lowest. */
export const EDGE = 150;
/** Most bytes of a scene or a work's metadata, of a parcel's different models together, and of a picture. */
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
  /** Id of the ticket in `GameAssets`, decimal. */
  item: v.pipe(v.string(), v.regex(/^[1-9]\d{0,76}$/)),
  /** Nostr public key of the host that gives the file's key to the ticket's holders. */
  keyServer: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
});
export type Lock = v.InferOutput<typeof lock>;

/** A GLB file; with a lock it is encrypted. */
const model = { ...file(MAX_BYTES.models), lock: v.optional(lock) };
export type Model = v.InferOutput<v.ObjectSchema<typeof model, undefined>>;

/** Schema of a parcel's scene. Its origin is the parcel's centre; x points east, y up, z south. */
export const sceneSchema = v.object({
  name: text(SCENE_LIMITS.name),
  models: v.pipe(
    v.array(
      v.object({
        ...model,
        at: v.tuple([across, between(0, 32), across]),
        /** Degrees, against the clock as seen from above. */
        turn: between(0, 360),
        /** Default 1. */
        scale: v.optional(between(0.0001, 1_000)),
      }),
    ),
    v.maxLength(SCENE_LIMITS.models),
  ),
  /** Tables, by their games' numbers in `GameRegistry`, at x and z. */
  tables: v.pipe(
    v.array(v.object({ game: whole(1), at: v.tuple([across, across]) })),
    v.maxLength(SCENE_LIMITS.tables),
  ),
});
export type Scene = v.InferOutput<typeof sceneSchema>;

/** Schema of a work's metadata, which its URI names as `ipfs://<cid>`. */
export const userCreationSchema = v.object({
  kind: v.picklist(["model", "wearable", "ticket"]),
  name: text(SCENE_LIMITS.name),
  description: text(SCENE_LIMITS.description),
  /** A PNG of at most 1,024 pixels a side. */
  picture: v.optional(v.object(file(MAX_BYTES.picture))),
  model: v.optional(v.object(model)),
});
export type UserCreation = v.InferOutput<typeof userCreationSchema>;

/** Parses a JSON file; undefined if it is too long or does not fit the schema. */
export function parseFile<Value>(schema: v.GenericSchema<unknown, Value>, bytes: Uint8Array): Value | undefined {
  try {
    return bytes.length > MAX_BYTES.json ? undefined : v.parse(schema, JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return undefined;
  }
}

export const jsonFile = (value: Scene | UserCreation): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
