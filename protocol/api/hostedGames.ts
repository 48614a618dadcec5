import type { Manifest } from "../game/manifest";
import type { GameName } from "./siteNetwork";

/**
 * The file in the web app's build that describes the sample games. The games' own files are in the `files` folder next
 * to it.
 */
export const SAMPLES_FILE = "samples.json";

/** A game that a site hosts, as listed in the response to `GET /games`. */
export interface HostedGame {
  /** The game's ID in `GameRegistry`. It is 0 while a local network is starting. */
  readonly id: number;
  /** The game's URL segment after `/play/`. This is the name for a sample game, and the ID for any other game. */
  readonly path: string;
  /** The content identifier (CID) of the manifest. */
  readonly cid: string;
  /** The manifest that the game's developer published, which describes the game, its board and its table sizes. */
  readonly manifest: Manifest;
  /** True if the site's operator has listed this manifest. Unlisted games can be opened by link, without wagers. */
  readonly isListed: boolean;
  /** The IDs of all versions of the game, oldest first. It is absent if there is only one. Items belong to the first. */
  readonly versions?: readonly number[] | undefined;
}

/** Returns true for a sample game, whose files are part of the web app's build. */
export const isSample = ({ path, id }: Pick<HostedGame, "path" | "id">): boolean => path !== `${id}`;

/** Returns the ID of a game's first version, which is part of the IDs of its items. */
export const firstIdOf = ({ id, versions }: Pick<HostedGame, "id" | "versions">): number => versions?.[0] ?? id;

/** Returns true if a game's manifest describes a single-player game. Such a game has no other table sizes. */
export const isSinglePlayer = ({ tables }: { readonly tables: readonly { readonly seats: number }[] }): boolean =>
  tables[0]?.seats === 1;

/** A hosted game together with its rules, as returned by `GET /games/{path or ID}`. */
export interface GameWithRules extends HostedGame {
  /** The deployed bytecode of the rules contract, in hex. Pass it to `rulesOfCode`. */
  readonly code: string;
  /** The gas limit for each call to the rules. */
  readonly callGas: number;
  /**
   * The CID of the board that the operator has listed, if it differs from the board in the manifest. Tables with a
   * wager use this board.
   */
  readonly listedBoard?: string | undefined;
}

/** An entry of `SAMPLES_FILE`. */
export interface Sample extends Pick<HostedGame, "path" | "cid" | "manifest"> {
  readonly contract: GameName;
}
