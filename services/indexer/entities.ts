import type {
  Collection,
  Execution,
  GameResult,
  GameStats,
  IndexedBalance,
  IndexedEpoch,
  IndexedOrder,
  IndexedPosition,
  IndexedQuest,
  Place,
  Rating,
  UnforwardedRevenue,
  Validators,
} from "../../protocol/api/indexerApi";

/** Pseudo chain ID under which layer 2 is indexed. Its block numbers are batch numbers. */
export const LAYER2 = 0;

/** The chain position that event keys use for layer 2. See {@link eventKey}. */
export const LAYER2_POSITION = 255;

/**
 * Indexing progress of a chain. `block` is the last indexed block, `time` is its timestamp, and `at` is when it was
 * read. Both times are in Unix seconds.
 */
export interface Cursor {
  readonly block: number;
  readonly time: number;
  readonly at: number;
}

/** The contracts of a chain that a database indexes. */
export interface Sources {
  /** The chain's number in event keys. Chains are numbered in the order in which they were added. */
  readonly position: number;
  /** The address of each contract by its name, and of each lockbox by its address. */
  readonly addresses: Readonly<Record<string, string>>;
  /** The next block to read for each address whose logs are not indexed up to the cursor. */
  readonly behind: Readonly<Record<string, number>>;
}

/** A gateway's state for one remote chain. */
export interface LaneEnd {
  readonly chainId: number;
  readonly remote: number;
  readonly sent: number;
  readonly acc: string;
  readonly acknowledged: number;
  readonly received: number;
  readonly resAcc: string;
  readonly headerInterval: number;
  readonly fee: string;
  readonly lastDelivery?: Place;
  readonly pausedSince?: number | undefined;
}

export interface Token {
  readonly chainId: number;
  readonly address: string;
  readonly contract: string;
  readonly symbol: string;
  readonly name: string;
  readonly decimals: number;
  /** Entity IDs of the tokens on other chains that this token is linked to. */
  readonly links: readonly string[];
  readonly backing: string;
  readonly supply: string;
  readonly onTheWay: string;
  readonly pausedSince?: number | undefined;
}

/** One side of a bridge transfer, either its departure or its arrival. */
export interface Movement {
  readonly token: string;
  readonly amount: string;
  readonly time: number;
}

export interface Role {
  readonly name: string;
  readonly members: readonly { readonly account: string; readonly delaySeconds: number; readonly since: number }[];
}

/** State of the rollup's contract. */
export interface RollupState {
  readonly time: number;
  readonly challengeSeconds: number;
  readonly latest: number;
  /** Time at which the oldest L1 queue entry that no batch has included was queued. */
  readonly queuedSince: number | undefined;
  /** Sequencers whose native token balance covers the gas for only a few more batches. */
  readonly lowBalanceSequencers: readonly string[];
}

/**
 * The entities that the indexer stores. Each property is a kind of entity, and its type is the stored value. An entity
 * is identified by its kind and an ID, whose parts are usually joined with colons.
 *
 * An optional application adds its own kinds to this interface, in its `entities.ts`.
 */
export interface Entities {
  /** Indexing progress, keyed by chain ID. */
  cursor: Cursor;
  /** The indexed contracts, keyed by chain ID. */
  sources: Sources;
  /** A gateway's lane state, keyed by {@link laneId}. */
  lane: LaneEnd;
  /** Number of messages sent, keyed by lane and hour. */
  hour: number;
  /** A signer set, keyed by chain ID and either the epoch number or `current`. */
  epoch: IndexedEpoch;
  /** A cross-chain message's fee, retry and reclaim, keyed by message ID. */
  message: { readonly fee?: string; readonly retried?: Place; readonly reclaimed?: Place };
  /** A token or lockbox, keyed by chain ID and address. */
  token: Token;
  /** A token balance, keyed by holder, chain ID and token address. */
  balance: IndexedBalance;
  /** Bridge transfers of which only one side has been indexed (`departure` or `arrival`), keyed by message ID. */
  departure: Movement;
  arrival: Movement;
  /** A staking position, keyed by owner, contract name and position ID. */
  position: IndexedPosition;
  /** The owner of a staking position, keyed by contract name and position ID. */
  owner: string;
  /** Number of node stakes, keyed by type (`core` or `cellular`) and owner. */
  nodes: number;
  /** Registered validator operators (`operator`) and admitted sequencers (`sequencer`), keyed by address. */
  operator: true;
  sequencer: true;
  /** An `AccessManager` role, keyed by chain ID and role ID. */
  role: Role;
  /** The role that may call a function, by chain id, contract and selector. */
  permission: string;
  /** A call scheduled in `AccessManager`, with the key of its event. Keyed by chain ID and operation ID. */
  scheduled: {
    readonly caller: string;
    readonly target: string;
    readonly data: string;
    readonly from: number;
    readonly key: string;
  };
  /** The key of the last event that cancelled all of an account's scheduled calls, keyed by chain ID and account. */
  cancelledAll: string;
  /** A batch's certificate (`certified`) and the result of re-executing it (`execution`), keyed by batch hash. */
  certified: Place & { readonly epoch: number };
  execution: Execution;
  /** Number of a batch that was proven invalid, keyed by the key of the `FraudProven` event. */
  fraud: number;
  /** The layer 1 transaction that paid out a leaf, keyed by leaf index. */
  claim: Place;
  /**
   * A registered game, keyed by game ID. `firstId` is the ID of its first version, and is set by the registration's last
   * event. Only a first version has `versions`, which lists the IDs of all versions, oldest first.
   */
  game: {
    readonly developer: string;
    readonly isRetired?: boolean;
    readonly firstId?: number;
    readonly versions?: readonly number[];
  };
  /** A game's totals, keyed by the ID of its first version. Ratings, ranks, points and pairs use that ID too. */
  gameStats: GameStats;
  /** Marks that a player has finished a table of a game, keyed by the ID of its first version and the player's address. */
  gamePlayer: true;
  /** An unpaid withdrawal of a game's fees and royalties from layer 2, keyed by {@link collectionId}. */
  collection: Collection;
  /** The result of a game, keyed by table name. */
  result: GameResult;
  /** Name of a table at which a player played, keyed by the player's address and the key of the table's last event. */
  played: string;
  /** A player's rating, keyed by address and game ID. `opponents` lists the first ten distinct opponents. */
  rating: Omit<Rating, "isProvisional"> & { readonly opponents: string[] };
  /** A leaderboard entry, keyed by game ID, rating and address so that provisional ratings sort lowest. */
  rank: Rating;
  /**
   * Tournament points of each player in a game without a wager, keyed by game ID and the key of the table's last event.
   */
  points: Readonly<Record<string, number>>;
  /**
   * Number of games that two players have played against each other, keyed by day, game ID and both addresses. It
   * limits how many of those games are rated.
   */
  pair: number;
  /** The address that took each seat of a session that has not ended, keyed by session ID. */
  sitters: readonly string[];
  /** Marks a session that started with a guest and has not ended, keyed by session ID. */
  guestGame: true;
  /**
   * A signed sell order, keyed by item ID, price and order hash. `checkedAt` is the key of the latest event that could
   * have invalidated the order, as of its last simulation.
   */
  order: IndexedOrder & { readonly checkedAt: string; readonly isSuspended?: boolean };
  /** ID of an `order` entity, keyed by maker and order hash. */
  made: string;
  /**
   * The counter value that a maker's orders need to be valid, keyed by maker. It exists only once the maker has raised
   * the counter.
   */
  counter: string;
  /** The game and token of a `GameEngine` session that has not ended, keyed by session ID. */
  engineSession: { readonly gameId: string; readonly token: string };
  /** Game revenue that a contract has not forwarded yet, keyed by contract name, token and game ID. */
  unforwarded: string;
  /** The same revenue in order of size, keyed by contract name, token, amount and game ID. */
  unforwardedRank: UnforwardedRevenue;
  /** A quest, keyed by game ID and quest ID. */
  quest: IndexedQuest;
  /** The ID of a quest's game, keyed by quest ID. */
  questGame: string;
  /** Marks that a quest's reward was claimed, keyed by quest ID and player. */
  rewarded: true;
  /** A player's achievements as a bit field, keyed by game ID and player. */
  achieved: string;
  /**
   * Hash of the last indexed batch. This kind and those below, except `revenue`, each have a single value under the ID
   * {@link ONLY}.
   */
  head: string;
  frozen: number;
  halt: { readonly from: number; readonly to: number };
  rollup: RollupState;
  validators: Validators;
  /**
   * Time at which this indexer first observed each ongoing shortage. The key is `signers` for too few active
   * validators, or a sequencer's address for a low gas balance.
   */
  shortSince: Readonly<Record<string, number>>;
  /** Total revenue credited to node stakes and COS staking positions, keyed by token address. */
  revenue: string;
  /** Time until which rewards are funded, for each staking contract. */
  rewards: Readonly<Record<string, number>>;
}

export const ONLY = "only";

/** Minimum number of active validators needed to renew a signer set. */
export const MIN_SIGNERS = 4;

export const countActive = (validators: Validators["validators"]): number =>
  validators.filter(({ status }) => status === "active").length;

export const laneId = (source: number, target: number): string => `${source}-${target}`;

/** Formats a number as zero-padded hex, so that the strings sort in the same order as the numbers. */
export const sortable = (value: number, digits: number): string => value.toString(16).padStart(digits, "0");

export const collectionId = (gameId: number, leaf: number): string => `${gameId}:${sortable(leaf, 8)}`;

export const replayId = (postedAt: number, hash: string): string => `${sortable(postedAt, 9)}:${hash}`;

/** Returns an event's unique key, which sorts by time. `chain` is the chain's position in {@link Sources}. */
export const eventKey = (time: number, chain: number, block: number, index: number): string =>
  sortable(time, 9) + sortable(chain, 2) + sortable(block, 10) + sortable(index, 6);

/** Adds an amount to an integer that is stored as a decimal string. */
export const plus = (sum: string | undefined, amount: bigint): string => `${BigInt(sum ?? 0) + amount}`;
