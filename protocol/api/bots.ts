import type { Manifest } from "../game/manifest";

/**
 * The path of a site's bots service. `POST /bots` with `{ "session": <leaf index> }` asks the bots that are invited to
 * a free table to take their seats.
 */
export const BOTS_PATH = "/bots";

/** The difficulty levels of bots, from the weakest to the strongest. */
export const BOT_LEVELS = ["easy", "medium", "hard"] as const;
export type BotLevel = (typeof BOT_LEVELS)[number];

/** The level of each of a site's bots, by owner address in lower case. */
export type BotRoster = Readonly<Record<string, BotLevel>>;

/** A site's network description, or the configuration of one of its services. */
type Site = { readonly bots?: BotRoster } | undefined;

interface Game {
  readonly id: number;
  readonly path: string;
  readonly isListed: boolean;
  readonly manifest: Pick<Manifest, "bots" | "live">;
}

/** Returns the level of one of a site's bots, or `undefined` for any other address. */
export const botLevelOf = (site: Site, owner: string): BotLevel | undefined =>
  BOT_LEVELS.find((level) => site?.bots?.[owner.toLowerCase()] === level);

/** Returns true if one of these owner addresses belongs to a bot. */
export const includesBot = (site: Site, owners: readonly string[]): boolean =>
  owners.some((owner) => botLevelOf(site, owner) !== undefined);

/** Returns the owner addresses of a site's bots of one level. */
export const botsOf = (site: Site, level: BotLevel): readonly string[] =>
  Object.keys(site?.bots ?? {}).filter((owner) => botLevelOf(site, owner) === level);

/**
 * Returns true if a site's bots play a game. They play the samples, and listed games whose manifest allows it, but no
 * real-time games. A developer has to opt in, because the rules do not say whether a game hides information or has
 * moves longer than a byte.
 */
export const hasBots = ({ id, path, isListed, manifest }: Game): boolean =>
  manifest.live !== true && (path !== `${id}` || (isListed && manifest.bots === true));
