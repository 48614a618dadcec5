import * as z from "zod";
import { CID, type FileId } from "../files/cid";

/** Most bytes of a game's files. */
export const MAX_BYTES = { manifest: 16_384, board: 8_000_000, picture: 256_000, wearable: 262_144 } as const;

/** No sign that turns the direction of what follows: a name stands before a price, or before its game's number. */
const ONE_WAY = /^[^\u202a-\u202e\u2066-\u2069]*$/;

const text = (max: number) =>
  z.string().trim().min(1).max(max).regex(ONE_WAY, "must not contain bidirectional control characters");
const file = (max: number) => z.object({ cid: z.string().regex(CID), size: z.int().min(1).max(max) });

/** A URL without a fragment, with TLS or on the visitor's own machine. */
export const secureUrl = z
  .url()
  .max(200)
  .regex(
    /^(https:\/\/[^/#@\s]+|http:\/\/(localhost|127\.0\.0\.1)(:\d+)?)(\/[^#\s]*)?$/,
    "must be an https URL without a fragment",
  );

const itemTexts = z.object({ name: text(40), line: text(120) });
const texts = itemTexts.extend({ rules: z.array(text(300)).max(6).default([]) });
/** The same words in other languages, by their tags of BCP 47, such as `zh-Hans`. */
const translated = <Texts extends z.ZodType>(each: Texts) => z.record(z.string().max(16), each).default({});

/** Schema of a game's manifest: the JSON file that its `uri` in `GameRegistry` names, as `ipfs://<cid>`. */
export const manifestSchema = texts.extend({
  translations: translated(texts),
  /** PNG or WebP, three wide and two high. */
  picture: file(MAX_BYTES.picture),
  /** One HTML file that speaks the table protocol. */
  board: file(MAX_BYTES.board),
  /** The sizes of its tables, each with the moves of its longest game: a table must outlive a loser who stalls. */
  tables: z
    .array(z.object({ seats: z.int().min(2).max(8), moves: z.int().min(1).max(100_000) }))
    .min(1)
    .max(7),
  /** The game's own pages, to which a site's portal sends players back after a login. */
  redirects: z.array(secureUrl).max(8).optional(),
  /** True if the board plays a seat by itself when it is told `isBot`. */
  practice: z.boolean().default(false),
  /** Equipment whose pieces are alike and transferable, by its number in `GameAssets`. A player may show one at a table, whose rules must implement `IGameItems`. */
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
    .max(32)
    .default([]),
  /** Names of the bits of `IGameAchievements`, from bit 0 on. */
  achievements: z
    .array(itemTexts.extend({ translations: translated(itemTexts) }))
    .max(32)
    .default([]),
});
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
