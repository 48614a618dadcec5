import * as z from "zod";
import { CID, type FileId } from "../files/cid";
import { LIVE_SEATS } from "./live";
import { SECURE_URL, canCombine, isRedirectUri } from "./redirects";

/** The maximum size of each kind of file in a published game, in bytes. */
export const MAX_BYTES = { manifest: 16_384, board: 64_000_000, picture: 256_000, wearable: 262_144 } as const;
/** The maximum number of items in a manifest. */
export const MAX_ITEMS = 32;
export const MAX_ACHIEVEMENTS = 32;

/**
 * Matches text without bidirectional control characters. Such a character in a name could reverse the price or game ID
 * that is displayed after it.
 */
const ONE_WAY = /^[^\u202a-\u202e\u2066-\u2069]*$/;

const text = (max: number) =>
  z.string().trim().min(1).max(max).regex(ONE_WAY, "must not contain bidirectional control characters");
const file = (max: number) => z.object({ cid: z.string().regex(CID), size: z.int().min(1).max(max) });

/** The schema of a URL that has no fragment, and that either uses HTTPS or points to localhost. */
export const secureUrl = z.url().max(200).regex(SECURE_URL, "must be an https URL without a fragment");

const redirectUri = z
  .string()
  .max(200)
  .refine(isRedirectUri, "must have the form https://game.example/a, http://127.0.0.1/a or com.example.game:/a");

export const itemTexts = z.object({ name: text(40), line: text(120) });
export const gameTexts = itemTexts.extend({ rules: z.array(text(300)).max(6).default([]) });
/** Returns the schema of a set of translations, keyed by BCP 47 language tags such as `zh-Hans`. */
const translated = <Texts extends z.ZodType>(each: Texts) => z.record(z.string().max(16), each).default({});

export const tableSize = z.object({ seats: z.int().min(1).max(8), moves: z.int().min(1).max(100_000) });
export const tableSizes = (each: z.ZodType<z.output<typeof tableSize>>) =>
  z
    .array(each)
    .min(1)
    .max(7)
    .refine(
      (tables) => tables.length === 1 || tables.every(({ seats }) => seats > 1),
      "a single-player game cannot have other table sizes",
    );

export const manifestFields = gameTexts.extend({
  translations: translated(gameTexts),
  /** The game's cover image, a PNG or WebP file with a 3:2 aspect ratio. */
  picture: file(MAX_BYTES.picture),
  /** The game's user interface, a single HTML file that implements the table protocol. */
  board: file(MAX_BYTES.board),
  /**
   * The supported table sizes, each with the number of moves in its longest possible game. A table must last long
   * enough that a losing player cannot stall until it expires. A table with one seat makes this a single-player game.
   */
  tables: tableSizes(tableSize),
  /**
   * True for a real-time game, whose rules inherit `LiveGame`. It has two to four seats, and no items or bots. Its only
   * move is the referee's verdict, so `moves` is 1 for each table size.
   */
  live: z.boolean().optional(),
  /** For a single-player game, how long a replay shows each move, in milliseconds. */
  replayMoveMs: z.int().min(50).max(10_000).optional(),
  /** The URIs of the game's own pages and apps, to which a site's login portal may redirect players after they sign in. */
  redirects: z
    .array(redirectUri)
    .max(8)
    .refine(canCombine, "cannot have both a private-use scheme and https on a loopback host")
    .optional(),
  /** True if the board can play a seat as a bot when it receives `isBot`. */
  practice: z.boolean().default(false),
  /** True for a game that mainly shows developers how to build one. Sites list it under "Examples". */
  example: z.boolean().optional(),
  /**
   * True if a site's bots may play the game. They find their moves by searching the rules, so the players must take
   * turns, every move must be one byte, and the state must hide nothing.
   */
  bots: z.boolean().optional(),
  /**
   * The game's fungible, transferable equipment items, each identified by its number in `GameAssets`. A player can
   * bring one to a table if the game's rules implement `IGameItems`.
   */
  items: z
    .array(
      itemTexts.extend({
        number: z.int().min(1),
        picture: file(MAX_BYTES.picture),
        /** A GLB file that visitors of the world can wear. */
        model: file(MAX_BYTES.wearable).optional(),
        translations: translated(itemTexts),
      }),
    )
    .max(MAX_ITEMS)
    .default([]),
  /** The game's achievements, in the order of their bits in `IGameAchievements`, starting at bit 0. */
  achievements: z
    .array(itemTexts.extend({ translations: translated(itemTexts) }))
    .max(MAX_ACHIEVEMENTS)
    .default([]),
});

type LiveFields = Pick<z.output<typeof manifestFields>, "live" | "tables" | "bots"> & {
  readonly items: readonly unknown[];
};

/** Adds an issue for each field that a real-time game cannot have. */
export function checkLiveGame({ live, tables, items, bots }: LiveFields, context: z.RefinementCtx): void {
  if (live !== true) return;
  const reject = (key: string, message: string): void => context.addIssue({ code: "custom", path: [key], message });
  if (tables.some(({ seats }) => seats < LIVE_SEATS.min || seats > LIVE_SEATS.max)) {
    reject("tables", `a real-time game must have ${LIVE_SEATS.min} to ${LIVE_SEATS.max} seats`);
  }
  if (items.length > 0) reject("items", "a real-time game cannot have items");
  if (bots === true) reject("bots", "a site's bots cannot play a real-time game, so set practice instead");
}

/**
 * The schema of a game's manifest. This is the JSON file that the game's `uri` in `GameRegistry` refers to as
 * `ipfs://<cid>`. See `gameUri`.
 */
export const manifestSchema = manifestFields.superRefine(checkLiveGame);
export type Manifest = z.output<typeof manifestSchema>;

export const picturesOf = ({ picture, items }: Manifest): readonly FileId[] => [
  picture,
  ...items.map((item) => item.picture),
];

/** True for the bytes of a PNG or a WebP file. */
export function isPicture(bytes: Uint8Array): boolean {
  const head = String.fromCharCode(...bytes.subarray(0, 12));
  return head.startsWith("\x89PNG\r\n\x1a\n") || (head.startsWith("RIFF") && head.endsWith("WEBP"));
}
