import type { IndexedDistribution } from "../../protocol/apps/distribution/distributionApi";
import type {
  Execution,
  GameResult,
  IndexedBalance,
  IndexedEpoch,
  IndexedOrder,
  IndexedPosition,
  IndexedQuest,
  Place,
  Rating,
  ReplayData,
  Validators,
} from "../../protocol/api/indexerApi";
import type { BridgedItems, SentItem } from "../../protocol/apps/items/itemBridgeApi";
import type {
  ComplaintResponse,
  IndexedComplaint,
  IndexedParcel,
  IndexedCreation,
  ListedFile,
} from "../../protocol/apps/world/worldApi";

/** Chain id under which layer 2 is indexed; its blocks are batches. */
export const LAYER2 = 0;

/** Place of layer 2 among the chains in an event's key. */
export const LAYER2_POSITION = 255;

/** The last block that was read, its time, and the time of reading, in Unix seconds. */
export interface Cursor {
  readonly block: number;
  readonly time: number;
  readonly at: number;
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
  /** Ids of the tokens that it is linked to. */
  readonly links: readonly string[];
  readonly backing: string;
  readonly supply: string;
  readonly onTheWay: string;
  readonly pausedSince?: number | undefined;
}

/** One end of an exchange. */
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
  /** Time of the oldest queue entry that no batch has taken. */
  readonly queuedSince: number | undefined;
  /** Sequencers whose coins pay for few more batches. */
  readonly lowBalanceSequencers: readonly string[];
}

/** Values that the index keeps by kind and id. */
export interface Entities {
  /** By chain id. */
  cursor: Cursor;
  /** By {@link laneId}. */
  lane: LaneEnd;
  /** Messages sent, by lane and hour. */
  hour: number;
  /** By chain id and number, or `current`. */
  epoch: IndexedEpoch;
  /** By message id. */
  message: { readonly fee?: string; readonly retried?: Place; readonly reclaimed?: Place };
  /** By chain id and address. */
  token: Token;
  /** By chain id and token; `none` until the token exists. @property matched Allocations that its constructor has issued. */
  distribution: IndexedDistribution & { readonly matched: number };
  /** By holder, chain id and token. */
  balance: IndexedBalance;
  /** Exchanges of which one end is known, by message id. */
  departure: Movement;
  arrival: Movement;
  /** Pieces on another chain than home, by holder, id and chain id. */
  bridged: BridgedItems["held"][number];
  /** By sender and the key of its event. */
  sentItem: SentItem;
  /** By owner, contract and id. */
  position: IndexedPosition;
  /** By contract and position. */
  owner: string;
  /** Pledged nodes, by `core` or `cellular` and owner. */
  nodes: number;
  /** By address. */
  operator: true;
  sequencer: true;
  /** By chain id and role. */
  role: Role;
  /** The role that may call a function, by chain id, contract and selector. */
  permission: string;
  /** By chain id and operation. */
  scheduled: { readonly caller: string; readonly target: string; readonly data: string; readonly from: number };
  /** By batch hash. */
  certified: Place & { readonly epoch: number };
  execution: Execution;
  /** Number of a batch that was proven false, by the key of that event. */
  fraud: number;
  /** By the time of posting and batch hash. */
  replay: ReplayData;
  /** By leaf. */
  claim: Place;
  /** By the table's name. */
  result: GameResult;
  /** Name of a table, by owner and the key of its last event. */
  played: string;
  /** By owner and game. @property opponents The first ten different ones. */
  rating: Rating & { readonly opponents: readonly string[] };
  /** Players with ten opponents, by game, rating and owner. */
  rank: Rating;
  /** Tournament points of a free game's players, by game and the key of its last event. */
  points: Readonly<Record<string, number>>;
  /** Rated games by day, game and two owners. */
  pair: number;
  /** The owners who have taken a seat, by the ids of sessions that have not ended. */
  sitters: readonly string[];
  /** By item, price and hash. @property checkedAt Key of the last event that could end it, when it was last simulated. */
  order: IndexedOrder & { readonly checkedAt: string; readonly isSuspended?: boolean };
  /** Id of an order, by its maker and hash. */
  made: string;
  /** The counter that a maker's orders need, once it was raised. */
  counter: string;
  /** By game and number. */
  quest: IndexedQuest;
  /** By quest and player. */
  rewarded: true;
  /** Bits, by game and player. */
  achieved: string;
  /** A name's ENS form and holder, by its node. */
  name: { readonly name: string; readonly holder: string };
  /** By holder and node. */
  named: true;
  /** Node of the name that an account has chosen, which it may no longer hold. */
  primary: string;
  /** The oldest of the names that look alike, by their outline. */
  outline: string;
  /** A secret poll's question, by its id. */
  question: string;
  /** By {@link parcelId}. */
  parcel: Omit<IndexedParcel, "isBlocked" | "isForSale">;
  /** Place of a parcel, by its id in `GameAssets`. */
  land: { readonly x: number; readonly y: number };
  /** By {@link creationId}. */
  creation: Omit<IndexedCreation, "isBlocked">;
  /** By maker and {@link creationId}. */
  published: true;
  /** By its account, and again by {@link ALL}; then by the key of the event that listed it. */
  listed: ListedFile;
  /** By account and digest. */
  listing: { readonly key: string; readonly size: number };
  /** By {@link complaintId}. */
  complaint: Omit<IndexedComplaint, "blockedUntil" | "parcel" | "isCreation">;
  /** By subject and {@link complaintId}. */
  accused: true;
  /** By {@link complaintId} and the key of its event. */
  response: ComplaintResponse;
  /** End of a block, by its subject. */
  blocked: number;
  /** By account. @property units Its pledged votes and shares, a sum that only tells whether it has any. */
  voter: { readonly units: string; readonly since: number };
  /** By proposal and voter. */
  voted: true;
  /** The rest has one value each, under the id {@link ONLY}. */
  head: string;
  frozen: number;
  halt: { readonly from: number; readonly to: number };
  rollup: RollupState;
  validators: Validators;
  /** Time at which this index first read a shortage that still lasts: of `signers`, or of a sequencer's coins, by its address. */
  shortSince: Readonly<Record<string, number>>;
  /** Revenue that was credited to nodes and pledges, by token. */
  revenue: string;
  /** End of each contract's funded rewards. */
  rewards: Readonly<Record<string, number>>;
}

export const ONLY = "only";
export const ALL = "all";

/** Fewest active validators with which a signer set can be renewed. */
export const MIN_SIGNERS = 4;

export const countActive = (validators: Validators["validators"]): number =>
  validators.filter(({ status }) => status === "active").length;

export const laneId = (source: number, target: number): string => `${source}-${target}`;

/** Hex digits of a number, in a width in which texts sort as the numbers do. */
export const sortable = (value: number, digits: number): string => value.toString(16).padStart(digits, "0");

export const replayId = (postedAt: number, hash: string): string => `${sortable(postedAt, 9)}:${hash}`;

/** Sorts by the distance from the centre. */
export const parcelId = (x: number, y: number): string =>
  sortable(x * x + y * y, 6) + sortable(y + 2_048, 3) + sortable(x + 2_048, 3);

/** An item's number in its game, which sorts by age. Items of other games have the same. */
export const creationId = (item: string): string => sortable(Number(BigInt.asUintN(48, BigInt(item) >> 128n)), 12);

export const complaintId = (id: number): string => sortable(id, 13);

/** Key of an event. `chain` is the chain's position in the configuration. */
export const eventKey = (time: number, chain: number, block: number, index: number): string =>
  sortable(time, 9) + sortable(chain, 2) + sortable(block, 10) + sortable(index, 6);

/** Adds to a decimal number. */
export const plus = (sum: string | undefined, amount: bigint): string => `${BigInt(sum ?? 0) + amount}`;
