import { join } from "node:path";
import { formatUnits } from "ethers";
import * as z from "zod";
import { MAX_RAKE_BPS } from "../../protocol/game/gameCall";
import {
  MAX_ACHIEVEMENTS,
  MAX_ITEMS,
  checkLiveGame,
  gameTexts,
  itemTexts,
  manifestFields,
  tableSize,
  tableSizes,
} from "../../protocol/game/manifest";
import { parseAmount } from "../../protocol/input/amount";
import { fromText } from "../../protocol/input/fromText";
import { cleanText } from "../../protocol/input/text";
import { parseTime } from "../../protocol/input/time";
import { parseJsonFile, readProjectText } from "./projectFile";

export const GAME_FILE = "game.json";

const PRICE_DECIMALS = 9;

/** Returns a price as a plain decimal number. */
function plainPrice(text: string): string {
  const price = parseAmount(text, { decimals: PRICE_DECIMALS, symbol: "BNB" });
  return formatUnits(price, PRICE_DECIMALS).replace(/\.0$/, "");
}

/** Returns the end of a quest in Unix seconds. */
export const questEndOf = (until: string): number => Number(parseTime(until, "UTC"));

/** Returns the end of a quest in ISO 8601, without the time of day if that is midnight in UTC. */
function plainEnd(text: string): string {
  return new Date(1_000 * questEndOf(text)).toISOString().replace(/(T00:00:00)?\.000Z$/, (_, day) => (day ? "" : "Z"));
}

/** Returns why a key is not a language tag in the exact form by which sites look it up. */
function tagProblem(tag: string): string | undefined {
  try {
    const exact = new Intl.Locale(cleanText(tag).replaceAll("_", "-")).toString();
    return exact === tag ? undefined : `no such language tag. Did you mean ${exact}?`;
  } catch {
    return "not a language tag, such as zh-Hans.";
  }
}

const translations = <Shape extends z.ZodRawShape>({ shape }: z.ZodObject<Shape>) =>
  z
    .record(z.string().max(16), z.strictObject(shape))
    .superRefine((all, context) => {
      for (const tag of Object.keys(all)) {
        const message = tagProblem(tag);
        if (message !== undefined) context.addIssue({ code: "custom", path: [tag], message });
      }
    })
    .default({});

const item = z.strictObject({
  ...itemTexts.shape,
  number: z.int().min(1),
  picture: z.string(),
  /** Path of a GLB file that visitors of the world can wear. */
  model: z.string().optional(),
  translations: translations(itemTexts),
  /** Unit price in the shop, in the native token. */
  price: fromText(plainPrice),
  /** Quantity to mint for the shop. */
  stock: z.int().min(1),
});

const quest = z.strictObject({
  /** Number of the reward item. Each player who completes the quest gets one. */
  item: z.int().min(1),
  played: z.int().min(0).default(0),
  won: z.int().min(0).default(0),
  /** Required achievements, as indexes into the game's list of achievements. */
  achievements: z.array(z.int().min(0).max(255)).default([]),
  /** Maximum number of players who can claim the reward. */
  claims: z.int().min(1),
  /** When the quest ends. A date alone means 00:00 UTC. */
  until: fromText(plainEnd),
});

const achievement = z.strictObject({ ...itemTexts.shape, translations: translations(itemTexts) });

/**
 * The schema of `game.json`. It has the manifest's fields, with a path where the manifest has a file ID. Unlike a
 * manifest, which a later release may extend, it rejects unknown keys.
 */
export const sourceSchema = z
  .strictObject({
    ...manifestFields.shape,
    /** Path of the compiled rules. */
    contract: z.string(),
    /** The share of each pot that goes to the game as revenue, in basis points. It cannot be changed after `publish`. */
    rakeBps: z.int("must be a whole number of basis points, such as 250 for 2.5%.").min(0).max(MAX_RAKE_BPS).default(0),
    translations: translations(gameTexts),
    picture: z.string(),
    /**
     * The path of the game's user interface. It is either a complete HTML file, or a script that is bundled with its
     * imports and styles.
     */
    board: z.string(),
    tables: tableSizes(tableSize.strict()),
    items: z.array(item).max(MAX_ITEMS).default([]),
    achievements: z.array(achievement).max(MAX_ACHIEVEMENTS).default([]),
    quests: z.array(quest).max(20).default([]),
  })
  .superRefine(checkLiveGame);
export type GameSource = z.output<typeof sourceSchema>;

/**
 * Reads and validates the `game.json` file in a folder.
 * @throws `CommandError` if the file is missing or invalid.
 */
export function readGameFile(folder: string): GameSource {
  const path = join(folder, GAME_FILE);
  return parseJsonFile(path, readProjectText(path), sourceSchema);
}
