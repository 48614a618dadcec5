import { concat, getBytes } from "ethers";
import { itemWords } from "../../protocol/layer2/transactions/leafContext";
import type { LeafContext } from "../../protocol/layer2/transactions/transactions";

/** A game's listing on layer 2, as it was shown to the player. The results of `SequencerApi.games` have this shape. */
export interface GameTerms {
  /** The leaf index of the listing. */
  readonly index: number;
  /** The game's ID in `GameRegistry`. */
  readonly gameId: bigint;
  /** The address of the rules contract. */
  readonly rules: string;
  /** The share of the pot that the game takes as its fee, in basis points. */
  readonly rakeBps: number;
  /** The ID of the asset that wagers are paid in. */
  readonly asset: number;
}

/** Identifies a layer 2 game session. Store both fields, because later sessions reuse the leaf index. */
export interface SessionId {
  /** The leaf index of the session. */
  readonly index: number;
  /** The session's unique ID, which is a hash that covers the opening player, that player's nonce and the setup. */
  readonly opening: bigint;
}

/**
 * A session's settings as they were shown to the player, who signs them when joining. The results of
 * `SequencerApi.session` have this shape.
 */
export interface ShownSession extends SessionId {
  /** The game that is played. */
  readonly game: GameTerms;
  /** Each player's wager, in the smallest unit of the game's asset. */
  readonly stake: bigint;
  /** The number of players that the game needs. */
  readonly seats: number;
  /** The time limit for each move, in seconds. */
  readonly moveSeconds: number;
  /** The maximum duration of the game, in seconds. */
  readonly lifeSeconds: number;
  /** The last Unix second in which the game can start. */
  readonly startBy: bigint;
  /** The addresses of the invited players while the session waits for players. It is empty if anyone can join. */
  readonly guests: readonly string[];
  /** The game's setup while the session waits for players, and the game state after that, in hex. */
  readonly state: string;
  /** The IDs of the items that the waiting players have brought. It is empty if the game is played without items. */
  readonly items: readonly bigint[];
}

/** Refers to a leaf that holds items or a minting allowance. */
export interface ItemId {
  /** The leaf index. */
  readonly index: number;
  /** The item ID that the leaf must have. */
  readonly id: bigint;
}

export const NO_ITEM: ItemId = { index: 0, id: 0n };

/** Refers to a balance leaf. */
export interface BalanceId {
  /** The leaf index. */
  readonly index: number;
  /** The asset ID that the leaf must have. */
  readonly asset: number;
}

/** Refers to the market for one item in one asset. The results of `SequencerApi.marketsOf` have this shape. */
export interface MarketId extends BalanceId {
  /** The marketplace fee that the market must have, in basis points. */
  readonly feeBps: number;
}

/** Refers to an account leaf. */
export interface AccountId {
  /** The leaf index. */
  readonly index: number;
  /** The address or name that must own the account. */
  readonly owner: string;
}

export function gameContext({ gameId, rules, rakeBps, asset }: GameTerms): LeafContext {
  return { gameId, rules: getBytes(rules), rakeBps, asset };
}

/**
 * Returns the leaf contents that a player's transactions in a session commit to. Pass the result as `expected` to
 * `RollupClient.force`.
 *
 * @param item The item that the player brings when joining. Defaults to none.
 */
export function sessionContext(session: ShownSession, item = NO_ITEM): LeafContext {
  const { game, stake, seats, moveSeconds, lifeSeconds, opening, startBy, guests, state, items } = session;
  const joining = {
    startBy,
    guests: getBytes(concat(guests)),
    setup: getBytes(state),
    items: itemWords(items),
    id: item.id,
  };
  return { ...gameContext(game), stake, players: seats, moveSeconds, lifeSeconds, opening, ...joining };
}
