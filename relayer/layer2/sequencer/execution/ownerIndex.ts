import { same } from "../../../../protocol/layer2/transition/authority";
import { itemOf } from "../../../../protocol/game/assetId";
import { bytesToHex } from "../../../../protocol/hex";
import { tableName } from "../../../../protocol/layer2/tableName";
import {
  NO_ADDRESS,
  RUNNING,
  type Leaf,
  type LeafOf,
  type SessionKey,
} from "../../../../protocol/layer2/ledger/leaves";
import type { Change } from "./draft";
import { RunningTables } from "./runningTables";

/** Map key of an address. */
export const addressKey = (address: Uint8Array): string => Buffer.from(address).toString("latin1");

/** Pagination parameters that select up to `limit` leaf indices greater than `after`. */
export interface Page {
  readonly after: number;
  readonly limit: number;
}

/**
 * Maps each key to an ascending list of leaf indices. A list with a single index is stored as a plain number instead of
 * an array.
 */
class Lists<Key> {
  private readonly lists = new Map<Key, number | number[]>();

  page(key: Key, { after, limit }: Page): readonly number[] {
    const found = this.lists.get(key) ?? [];
    const list = typeof found === "number" ? [found] : found;
    const start = lowerBound(list, after + 1);
    return list.slice(start, start + limit);
  }

  clear(): void {
    this.lists.clear();
  }

  add(key: Key, index: number): void {
    const found = this.lists.get(key);
    if (found === undefined) return void this.lists.set(key, index);
    const list = typeof found === "number" ? [found] : found;
    const at = lowerBound(list, index);
    if (list[at] !== index) list.splice(at, 0, index);
    this.lists.set(key, list);
  }

  remove(key: Key, index: number): void {
    const found = this.lists.get(key);
    if (found === undefined) return;
    const list = typeof found === "number" ? [found] : found;
    const at = lowerBound(list, index);
    if (list[at] === index) list.splice(at, 1);
    if (list.length === 0) this.lists.delete(key);
    else this.lists.set(key, list.length === 1 ? (list[0] as number) : list);
  }
}

function lowerBound(list: readonly number[], index: number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((list[middle] as number) < index) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Selects the balances of an account that are used to rank it by wealth. The number is limited because all of them must
 * be re-indexed when the account changes owner.
 */
const RANKED: Page = { after: 0, limit: 16 };
const MAX_MAGNITUDE = 128;

/** Returns the integer part of an amount's base-2 logarithm, or -Infinity for zero. */
const magnitudeOf = (amount: bigint): number => Math.floor(Math.log2(Number(amount)));

/**
 * Returns true if a change to a leaf does not affect which lists contain it. This is nearly always the case, so
 * transactions rarely need to search the lists.
 */
function isListedAlike(before: Leaf, after: Leaf): boolean {
  if (before.kind === "Balance" && after.kind === "Balance") {
    return magnitudeOf(before.amount) === magnitudeOf(after.amount);
  }
  if (before.kind === "Account" && after.kind === "Account") {
    const isSameKey = ({ address }: SessionKey, slot: number): boolean =>
      same(address, before.keys[slot]?.address ?? NO_ADDRESS);
    return same(before.owner, after.owner) && after.keys.every(isSameKey);
  }
  if (before.kind === "Session" && after.kind === "Session") {
    return before.joined === after.joined && before.phase === after.phase && before.opening === after.opening;
  }
  if (before.kind === "Item" && after.kind === "Item") {
    return before.account === after.account && (before.offer === undefined) === (after.offer === undefined);
  }
  return before.kind === after.kind;
}

/** Reads a leaf from the L2 state that is being indexed. */
type ReadLeaf = (index: number) => Leaf | undefined;
type Way = "add" | "remove";

/**
 * Indexes the leaves of the L2 state by owner, account and session key. The state itself only stores the reverse
 * direction, from each leaf to its account.
 *
 * Anyone can add entries to three lists: an owner's accounts, an account's items and a session key's accounts. Third
 * parties cannot grow any of a player's other lists.
 */
export class OwnerIndex {
  readonly running = new RunningTables();
  private readonly accounts = new Lists<string>();
  /** Accounts that have a session key, by owner. */
  private readonly keyed = new Lists<string>();
  /** Balance leaves by owner, asset and order of magnitude (see `magnitudeOf`). */
  private readonly ranks = new Lists<string>();
  /** Assets that have had a non-zero balance in any account. */
  private readonly assets = new Set<number>();
  private readonly exits = new Lists<string>();
  private readonly keys = new Lists<string>();
  /** Balance leaves by account. */
  private readonly balances = new Lists<number>();
  private readonly sessions = new Lists<number>();
  /** Items and allowances by account. */
  private readonly items = new Lists<number>();
  /** Item leaves that have a sale offer, by item ID. */
  private readonly offers = new Lists<bigint>();
  private readonly markets = new Lists<bigint>();
  private readonly gameLeaves = new Lists<"all">();

  /** @param leaf Reads the latest state, which already includes the changes passed to `update`. */
  constructor(private readonly leaf: ReadLeaf) {}

  update(changes: readonly Change[]): void {
    for (const { index, before, after } of changes) {
      if (before !== undefined && after !== undefined && isListedAlike(before, after)) continue;
      if (before !== undefined) this.link(index, before, "remove");
      if (after !== undefined) this.link(index, after, "add");
      if (before?.kind !== "Account" || after?.kind !== "Account" || same(before.owner, after.owner)) continue;
      for (const balance of this.balancesOf(index, RANKED)) {
        this.rank(balance, this.leaf(balance) as LeafOf<"Balance">, before.owner, "remove");
        this.rank(balance, this.leaf(balance) as LeafOf<"Balance">, after.owner, "add");
      }
    }
  }

  /** Rebuilds the index from all leaves, and yields each of them, including empty ones. Iterate to the end. */
  *rebuild(nextLeaf: number): Generator<Pick<Change, "index" | "after">> {
    const { accounts, keyed, ranks, exits, sessions, keys, balances, items, offers, markets, gameLeaves } = this;
    for (const lists of [accounts, keyed, ranks, exits, sessions, keys, balances, items, offers, markets, gameLeaves]) {
      lists.clear();
    }
    this.running.clear();
    for (let index = 1; index < nextLeaf; index++) {
      const found = this.leaf(index);
      if (found !== undefined) this.link(index, found, "add");
      yield { index, after: found };
    }
  }

  get games(): readonly number[] {
    return this.gameLeaves.page("all", { after: 0, limit: Infinity });
  }

  accountsOf(owner: Uint8Array, page: Page): readonly number[] {
    return this.accounts.page(addressKey(owner), page);
  }

  /**
   * Returns an owner's most relevant accounts, with at most `limit` from each of these groups:
   * - Accounts with a session key, which a third party cannot create for the owner.
   * - The accounts with the largest balances of each asset, accurate to within a factor of two.
   * - The oldest accounts.
   */
  mainAccountsOf(owner: Uint8Array, limit: number): readonly number[] {
    const first = { after: 0, limit };
    const richest = [...this.assets].sort((a, b) => a - b).flatMap((asset) => this.richest(owner, asset, limit));
    return [...new Set([...this.keyed.page(addressKey(owner), first), ...richest, ...this.accountsOf(owner, first)])];
  }

  /** Withdrawals that an owner has made. */
  exitsOf(owner: Uint8Array, page: Page): readonly number[] {
    return this.exits.page(addressKey(owner), page);
  }

  /** Sessions in which an account has a seat. */
  sessionsOf(account: number, page: Page): readonly number[] {
    return this.sessions.page(account, page);
  }

  /** Accounts that have the session key `key`. */
  accountsOfKey(key: Uint8Array, page: Page): readonly number[] {
    return this.keys.page(addressKey(key), page);
  }

  balancesOf(account: number, page: Page): readonly number[] {
    return this.balances.page(account, page);
  }

  /** Items and allowances of an account. */
  itemsOf(account: number, page: Page): readonly number[] {
    return this.items.page(account, page);
  }

  /** Returns the item leaves with the given ID that have a sale offer, including expired offers. */
  offersOf(id: bigint, page: Page): readonly number[] {
    return this.offers.page(id, page);
  }

  /**
   * Returns the market leaves of an item, at most one per asset. `id` may identify the item or one of its individual
   * copies.
   */
  marketsOf(id: bigint): readonly number[] {
    return this.markets.page(itemOf(id), { after: 0, limit: Infinity });
  }

  private richest(owner: Uint8Array, asset: number, limit: number): readonly number[] {
    const found: number[] = [];
    const key = addressKey(owner);
    for (let magnitude = MAX_MAGNITUDE; magnitude >= 0 && found.length < limit; magnitude--) {
      found.push(...this.ranks.page(`${key}${asset}/${magnitude}`, { after: 0, limit: limit - found.length }));
    }
    const balances = found.map((index) => this.leaf(index) as LeafOf<"Balance">);
    return balances.sort((a, b) => Number(b.amount - a.amount)).map(({ account }) => account);
  }

  private link(index: number, leaf: Leaf, way: Way): void {
    switch (leaf.kind) {
      case "Account":
        this.accounts[way](addressKey(leaf.owner), index);
        for (const { address } of leaf.keys.filter(({ expiry }) => expiry !== 0n)) {
          this.keyed[way](addressKey(leaf.owner), index);
          this.keys[way](addressKey(address), index);
        }
        return;
      case "Exit":
      case "ItemExit":
        return this.exits[way](addressKey(leaf.owner), index);
      case "Balance":
        // A balance always belongs to the same account, so it is never removed from this list.
        this.balances.add(leaf.account, index);
        if (!this.balancesOf(leaf.account, RANKED).includes(index)) return;
        return this.rank(index, leaf, (this.leaf(leaf.account) as LeafOf<"Account">).owner, way);
      case "Item":
      case "Allowance":
        if (leaf.kind === "Item" && leaf.offer !== undefined) this.offers[way](leaf.id, index);
        return this.items[way](leaf.account, index);
      case "Session":
        for (const { balance } of leaf.seats.slice(0, leaf.joined)) {
          this.sessions[way]((this.leaf(balance) as LeafOf<"Balance">).account, index);
        }
        return way === "add" && leaf.phase === RUNNING ? this.noteStart(index, leaf) : this.running.end(index);
      case "Game":
        return this.gameLeaves[way]("all", index);
      case "Market":
        return this.markets[way](leaf.id, index);
      case "FinishedSession":
      case "FeeExit":
      case "MarketExit":
        return;
    }
  }

  private noteStart(index: number, { game, seats, joined, opening }: LeafOf<"Session">): void {
    const owners = seats.slice(0, joined).flatMap(({ balance }) => {
      const held = this.leaf(balance);
      const account = held?.kind === "Balance" ? this.leaf(held.account) : undefined;
      return account?.kind === "Account" ? [bytesToHex(account.owner)] : [];
    });
    const played = this.leaf(game);
    if (played?.kind === "Game") {
      this.running.start(index, { gameId: Number(played.gameId), name: tableName({ index, opening }), owners });
    }
  }

  private rank(index: number, { asset, amount }: LeafOf<"Balance">, owner: Uint8Array, way: Way): void {
    if (amount === 0n) return;
    this.assets.add(asset);
    this.ranks[way](`${addressKey(owner)}${asset}/${magnitudeOf(amount)}`, index);
  }
}
