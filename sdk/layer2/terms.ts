import { concat, getBytes } from "ethers";
import { itemWords } from "../../protocol/layer2/transactions/leafContext";
import type { LeafContext } from "../../protocol/layer2/transactions/transactions";

/** A game as it is shown to a player; those of `SequencerApi.games` fit. */
export interface GameTerms {
  /** Leaf of the game. */
  readonly index: number;
  readonly gameId: bigint;
  /** Address of the rules. */
  readonly rules: string;
  readonly rakeBps: number;
  readonly asset: number;
}

/** Identity of a session: later sessions reuse its leaf, but never its opening. */
export interface SessionId {
  readonly index: number;
  readonly opening: bigint;
}

/** A session as it is shown to a player; one of `SequencerApi.session` fits. */
export interface ShownSession extends SessionId {
  readonly game: GameTerms;
  readonly stake: bigint;
  readonly seats: number;
  readonly moveSeconds: number;
  readonly lifeSeconds: number;
  /** Last Unix second in which it can start. */
  readonly startBy: bigint;
  /** Owners that may sit down while it waits; empty if anyone may. */
  readonly guests: readonly string[];
  /** The setup while the session waits, in hex. */
  readonly state: string;
  /** Ids of the items that the waiting players have shown; empty if it is played without items. */
  readonly items: readonly bigint[];
}

/** The leaf of an item or an allowance, and the id that it must have. */
export interface ItemId {
  readonly index: number;
  readonly id: bigint;
}

export const NO_ITEM: ItemId = { index: 0, id: 0n };

/** The leaf of a balance, and the asset that it must have. */
export interface BalanceId {
  readonly index: number;
  readonly asset: number;
}

/** The leaf of an item's market in an asset, and the fee that it must have; those of `SequencerApi.marketsOf` fit. */
export interface MarketId extends BalanceId {
  readonly feeBps: number;
}

/** The leaf of an account, and the address that must own it. */
export interface AccountId {
  readonly index: number;
  readonly owner: string;
}

export function gameContext({ gameId, rules, rakeBps, asset }: GameTerms): LeafContext {
  return { gameId, rules: getBytes(rules), rakeBps, asset };
}

/** Context of a player's transactions in a session, as `RollupClient.force` takes it. @param item Shown on joining. */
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
