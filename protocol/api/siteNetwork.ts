import type { OnchainConfig } from "./onchainConfig";

/** Contract names of the sample games. */
export const GAMES = ["TicTacToe", "RockPaperScissors", "LiarsDice", "Heist"] as const;
export type GameName = (typeof GAMES)[number];

/** File of the built pages that lists their paths, such as `/table/:id`. */
export const PAGE_PATHS_FILE = "paths.json";
/** File of the built pages that shows the world from a folder. A site serves it as a download. */
export const WORLD_FILE = "world.html";

/**
 * Path of a site's WebSocket for changes. A page sends the list of its topics as JSON, and gets lists of those that have
 * changed. A topic is `index` for any event, an address or a hash in lower case, or `table:` and a session's leaf.
 */
export const CHANGES_PATH = "/changes";
/** A topic that has changed; a table's may come with its session, in the sequencer's JSON. */
export type Change = string | readonly [topic: string, session: unknown];
/** Most topics of a page. */
export const MAX_TOPICS = 16;

/** A time in which the free games of a game give points (COS paper, 9.2). Times are Unix seconds. */
export interface Tournament {
  readonly gameId: number;
  readonly from: number;
  readonly until: number;
}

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
  /** The configuration of the web app's pages for token holders. It is absent on a site that only offers games. */
  readonly onchain?: OnchainConfig;
  /** The number of seconds by which a local network's clocks have been moved forward. */
  readonly secondsAhead?: number;
  /** The owner addresses of a local network's bots, in lower case. */
  readonly bots?: readonly string[];
}

/** The answer of a local network before its site runs. */
export interface StartingNetwork extends Pick<ReadyNetwork, "name" | "stake"> {
  readonly state: "starting";
  readonly steps: readonly { readonly name: string; readonly done: boolean }[];
}

export type Network = StartingNetwork | ReadyNetwork;

/** A sponsor's answer to `GET /sponsor/fast-withdrawals`. */
export interface FastWithdrawalLimit {
  /** Largest withdrawal that it would pay at once now, in wei, decimal. */
  readonly max: string;
}

/** A sponsor's answer to `GET /sponsor/names`. */
export interface SponsorNames {
  /** Label of the domain below which it gives names; absent if it holds none. */
  readonly domain?: string;
}

/** The body of `POST /sponsor/names`. `consent` is the address's signature of `nameConsent`. */
export interface NameRequest {
  readonly label: string;
  readonly address: string;
  readonly deadline: number;
  readonly consent: string;
}

/** The sponsor's fee for paying a withdrawal at once: 0.1 % and `fixed`, in wei. Zero if that is more than half of it. */
export function exitFee(amount: bigint, fixed: bigint): bigint {
  const fee = amount / 1_000n + fixed;
  return 2n * fee > amount ? 0n : fee;
}

/** An entry of the sponsor's answer to `GET /sponsor/quests/:owner`: the games that it can prove for a quest. */
export interface QuestProgress {
  readonly quest: number;
  readonly played: number;
  readonly won: number;
  /** Bits, decimal. */
  readonly achievements: string;
  /** Tables that it will count once a batch has their end. No change of the index tells when it has. */
  readonly pending: number;
}
