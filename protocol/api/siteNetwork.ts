import type { BotRoster } from "./bots";
import type { OnchainConfig } from "./onchainConfig";

/** Contract names of the sample games. */
export const GAMES = ["TicTacToe", "RockPaperScissors", "LiarsDice", "Heist", "Putt", "LightCycles"] as const;
export type GameName = (typeof GAMES)[number];

/** The file in the web app's build that lists its routes, such as `/table/:id`. */
export const PAGE_PATHS_FILE = "paths.json";
/** The file in the web app's build that displays the world from a local folder. A site offers it as a download. */
export const WORLD_FILE = "world.html";

/**
 * The path of a site's WebSocket for change notifications. A client sends the list of topics that it subscribes to as
 * JSON, and receives lists of the topics that have changed. A topic is one of:
 * - `indexer`, for any indexed event.
 * - An address or a hash, in lower case.
 * - `table:` followed by the leaf index of a game session.
 * - `result:` followed by a table's name, for the posting of its result.
 */
export const CHANGES_PATH = "/changes";
export const RESULT_TOPIC = "result:";
/**
 * A topic that has changed. A table's topic may be paired with its session, in the sequencer's JSON format, and a
 * result's topic with the final game state, in hex.
 */
export type Change = string | readonly [topic: string, pushed: unknown];
/** The maximum number of topics that one client can subscribe to. */
export const MAX_TOPICS = 24;

/** A period in which a game's free tables award points. Times are in Unix seconds. */
export interface Tournament {
  readonly gameId: number;
  readonly from: number;
  readonly until: number;
}

/** An operator's restrictions on wagers. */
export interface WagerRules {
  /** False if the site offers only free tables. */
  readonly enabled: boolean;
  /** The age in years that players must confirm before their first wager, if there is one. */
  readonly minimumAge?: number | undefined;
}

/** The URLs that an operator has configured for the web app's footer. `contact` may be a `mailto:` URL. */
export type SiteLinks = Readonly<
  Partial<Record<"terms" | "contact" | "developerGuide" | "source", string | undefined>>
>;

/** The configuration of a running site and its rollup, as returned by `GET /network`. */
export interface ReadyNetwork {
  /** Distinguishes this response from that of a local network that is still starting. */
  readonly state: "ready";
  /** The name of the network. */
  readonly name: string;
  /** The hash of the rollup's first block. It tells deployments apart even if they have the same addresses. */
  readonly id: string;
  /** The chain ID of layer 1. */
  readonly chainId: number;
  /** The address of the `Rollup` contract. */
  readonly rollup: string;
  /** The challenge period: the time from posting a batch until it is final, in seconds. */
  readonly challengeSeconds: number;
  /** True if the native token has no value on this network, and the sponsor gives some to players. */
  readonly isTestnet: boolean;
  /** The maximum wager per player at a table, in wei, as a decimal string. */
  readonly stake: string;
  /** The operator's restrictions on wagers. If it is absent, there are none. */
  readonly wagers?: WagerRules;
  readonly links?: SiteLinks;
  /** The fixed part of the sponsor's fee for a fast withdrawal, in wei, as a decimal string. */
  readonly exitFee: string;
  /**
   * For wagers above this amount, a player's secret choice is held back until all commitments are certified. The amount
   * is in wei, as a decimal string.
   */
  readonly certifiedAbove?: string;
  /** The IDs of the sample games in `GameRegistry`, by contract name. */
  readonly games: Readonly<Partial<Record<GameName, number>>>;
  /** The site's tournaments, which are periods in which a game's free tables award points. */
  readonly tournaments?: readonly Tournament[];
  /** The domain that passkeys belong to (WebAuthn's `rp.id`). Defaults to the page's host name. */
  readonly passkeyDomain?: string | undefined;
  /**
   * The origin that serves boards and uploaded files, such as `https://play-files.example`. The site redirects requests
   * for them there. If it is absent, the site offers only its sample games.
   */
  readonly filesOrigin?: string | undefined;
  /** The configuration of the web app's pages for token holders. It is absent on a site that only offers games. */
  readonly onchain?: OnchainConfig;
  /** The number of seconds by which a local network's clocks have been moved forward. */
  readonly secondsAhead?: number;
  /** The level of each of the site's bots, by owner address in lower case. See `botLevelOf`. */
  readonly bots?: BotRoster;
}

/** The response to `GET /network` from a local network whose site is still starting. */
export interface StartingNetwork extends Pick<ReadyNetwork, "name" | "stake"> {
  readonly state: "starting";
  readonly steps: readonly { readonly name: string; readonly done: boolean }[];
}

export type Network = StartingNetwork | ReadyNetwork;

/** Returns the largest wager that a site offers, in wei. It is 0 if the operator has turned wagers off. */
export const maxWager = (network: Network): bigint =>
  allowsWager(network, network.stake) ? BigInt(network.stake) : 0n;

/** Returns false if `wager`, in wei, is above 0 and the site's operator has turned wagers off. */
export const allowsWager = (network: Network, wager: bigint | string): boolean =>
  BigInt(wager) === 0n || network.state !== "ready" || network.wagers?.enabled !== false;

/** The sponsor service's response to `GET /sponsor/fast-withdrawals`. */
export interface FastWithdrawalLimit {
  /** The largest fast withdrawal that the sponsor would currently fill, in wei, as a decimal string. */
  readonly max: string;
}

/** The sponsor service's response to `GET /sponsor/names`. */
export interface SponsorNames {
  /** The label of the domain under which the sponsor gives out names. It is absent if the sponsor owns no domain. */
  readonly domain?: string;
}

/** The body of `POST /sponsor/names`. `consent` is the address's signature of `nameConsent`. */
export interface NameRequest {
  readonly label: string;
  readonly address: string;
  readonly deadline: number;
  readonly consent: string;
}

/**
 * Returns the sponsor's fee for a fast withdrawal, in wei. The fee is 0.1% of the amount plus `fixed`. Returns zero if
 * that would be more than half of the amount.
 */
export function exitFee(amount: bigint, fixed: bigint): bigint {
  const fee = amount / 1_000n + fixed;
  return 2n * fee > amount ? 0n : fee;
}

/**
 * An entry in the sponsor service's response to `GET /sponsor/quests/:owner`. It counts the player's games that the
 * sponsor can prove toward a quest.
 */
export interface QuestProgress {
  readonly quest: number;
  readonly played: number;
  readonly won: number;
  /** A bitmap of the player's achievements, as a decimal string. */
  readonly achievements: string;
  /**
   * The session IDs of the games that will be counted once a batch includes their end. The indexer sends no change
   * notification when that happens.
   */
  readonly pending: readonly string[];
}
