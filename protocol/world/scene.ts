import * as z from "zod/mini";
import { CID } from "../files/cid";

/* The files that describe a parcel and a work (Cosmos Cyber Reality paper). Lengths are metres. */

/** A parcel's width, and the distance between two parcels' centres: the rest is street. */
export const [PARCEL_METRES, PITCH_METRES] = [16, 20];
/** Highest coordinate of a parcel, and the negative of the lowest. */
export const EDGE = 150;
/** Most bytes of a scene or a work's metadata, of a parcel's different models together, and of a picture. */
export const MOST_BYTES = { json: 16_384, models: 4 * 2 ** 20, picture: 256_000 } as const;
export const MOST = { name: 40, description: 300, models: 64, tables: 8 } as const;

const between = (least: number, most: number) => z.number().check(z.minimum(least), z.maximum(most));
const text = (most: number) => z.string().check(z.maxLength(most));
const file = (most: number) => ({
  cid: z.string().check(z.regex(CID)),
  size: z.int().check(z.minimum(1), z.maximum(most)),
});
const across = between(-PARCEL_METRES / 2, PARCEL_METRES / 2);

const lock = z.object({
  /** Id of the ticket in `GameAssets`, decimal. */
  item: z.string().check(z.regex(/^[1-9]\d{0,76}$/)),
  /** Nostr public key of the host that gives the file's key to the ticket's holders. */
  keyHost: z.string().check(z.regex(/^[0-9a-f]{64}$/)),
});
export type Lock = z.output<typeof lock>;

/** A GLB file; with a lock it is encrypted. */
const model = { ...file(MOST_BYTES.models), lock: z.optional(lock) };
export type Model = z.output<z.ZodMiniObject<typeof model>>;

/** Schema of a parcel's scene. Its origin is the parcel's centre; x points east, y up, z south. */
export const sceneSchema = z.object({
  name: text(MOST.name),
  models: z
    .array(
      z.object({
        ...model,
        at: z.tuple([across, between(0, 32), across]),
        /** Degrees, against the clock as seen from above. */
        turn: between(0, 360),
        /** Default 1. */
        scale: z.optional(between(0.0001, 1_000)),
      }),
    )
    .check(z.maxLength(MOST.models)),
  /** Tables, by their games' numbers in `GameRegistry`, at x and z. */
  tables: z
    .array(z.object({ game: z.int().check(z.minimum(1)), at: z.tuple([across, across]) }))
    .check(z.maxLength(MOST.tables)),
});
export type Scene = z.output<typeof sceneSchema>;

/** Schema of a work's metadata, which its URI names as `ipfs://<cid>`. */
export const workSchema = z.object({
  kind: z.enum(["model", "wearable", "ticket"]),
  name: text(MOST.name),
  description: text(MOST.description),
  /** PNG or WebP. */
  picture: z.optional(z.object(file(MOST_BYTES.picture))),
  model: z.optional(z.object(model)),
});
export type Work = z.output<typeof workSchema>;

/** Parses a JSON file; undefined if it is too long or does not fit the schema. */
export function parseFile<Value>(schema: z.ZodMiniType<Value>, bytes: Uint8Array): Value | undefined {
  try {
    return bytes.length > MOST_BYTES.json ? undefined : schema.parse(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return undefined;
  }
}

export const jsonFile = (value: Scene | Work): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
