import { same } from "../../../../protocol/layer2/transition/authority";
import type { Leaf } from "../../../../protocol/layer2/ledger/leaves";
import type { Change } from "./draft";

/** Map key of an address. */
export const addressKey = (address: Uint8Array): string =>
  Buffer.from(address.buffer, address.byteOffset, address.length).toString("latin1");

/** Part of a list: up to `limit` indices above `after`. */
export interface Page {
  readonly after: number;
  readonly limit: number;
}

/** Ascending indices by key; a single index is stored without an array. */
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

/** True if a changed leaf stays in the lists that it is in: nearly always, so that transactions seldom search lists. */
function isListedAlike(before: Leaf, after: Leaf): boolean {
  if (before.kind === "Account" && after.kind === "Account") {
    const [had, has] = [before.keyExpiry !== 0n, after.keyExpiry !== 0n];
    return (before.nonce === 0n) === (after.nonce === 0n) && had === has && (!has || same(before.key, after.key));
  }
  if (before.kind === "Session" && after.kind === "Session") {
    return before.balances.every((balance, seat) => balance === after.balances[seat]);
  }
  if (before.kind === "Item" && after.kind === "Item") {
    return before.account === after.account && (before.offer === undefined) === (after.offer === undefined);
  }
  return before.kind === after.kind;
}

/** Reads the indexed state. */
type ReadLeaf = (index: number) => Leaf | undefined;

/**
 * Leaves by owner, account and key. The ledger itself only stores each leaf's account. Strangers can add to the leaves of
 * an owner, the items of an account and the accounts of a key, but to no other list of a player.
 */
export class OwnerIndex {
  private readonly leaves = new Lists<string>();
  /** Accounts that have signed something, by owner. */
  private readonly signed = new Lists<string>();
  private readonly exits = new Lists<string>();
  private readonly sessions = new Lists<string>();
  private readonly keys = new Lists<string>();
  /** By account. */
  private readonly balances = new Lists<number>();
  /** Items and allowances by account. */
  private readonly items = new Lists<number>();
  /** Items with an offer, by id. */
  private readonly offers = new Lists<bigint>();
  private readonly gameLeaves = new Lists<"all">();

  /** @param leaf Reads the newest state, which has the changes already. */
  constructor(private readonly leaf: ReadLeaf) {}

  update(changes: readonly Change[]): void {
    for (const { index, before, after } of changes) {
      if (before !== undefined && after !== undefined && isListedAlike(before, after)) continue;
      if (before !== undefined) this.link(index, before, "remove");
      if (after !== undefined) this.link(index, after, "add");
    }
  }

  /** Rebuilds the index from all leaves. @param visit Gets each of them, empty ones too. */
  rebuild(nextLeaf: number, visit?: (index: number, leaf: Leaf | undefined) => void): void {
    const { leaves, signed, exits, sessions, keys, balances, items, offers, gameLeaves } = this;
    for (const lists of [leaves, signed, exits, sessions, keys, balances, items, offers, gameLeaves]) lists.clear();
    for (let index = 1; index < nextLeaf; index++) {
      const found = this.leaf(index);
      if (found !== undefined) this.link(index, found, "add");
      visit?.(index, found);
    }
  }

  get games(): readonly number[] {
    return this.gameLeaves.page("all", { after: 0, limit: Infinity });
  }

  /** Accounts of an owner and all that they hold, and exits. */
  leavesOf(owner: Uint8Array, page: Page): readonly number[] {
    return this.leaves.page(addressKey(owner), page);
  }

  /** Accounts of an owner that have signed something. */
  signedAccountsOf(owner: Uint8Array, page: Page): readonly number[] {
    return this.signed.page(addressKey(owner), page);
  }

  exitsOf(owner: Uint8Array, page: Page): readonly number[] {
    return this.exits.page(addressKey(owner), page);
  }

  /** Sessions in which an owner's accounts have a seat. */
  sessionsOf(owner: Uint8Array, page: Page): readonly number[] {
    return this.sessions.page(addressKey(owner), page);
  }

  /** Accounts whose session key is `key`. */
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

  /** Items of one id that have an offer, expired or not. */
  offersOf(id: bigint, page: Page): readonly number[] {
    return this.offers.page(id, page);
  }

  private link(index: number, leaf: Leaf, way: "add" | "remove"): void {
    switch (leaf.kind) {
      case "Account":
        this.leaves[way](addressKey(leaf.owner), index);
        if (leaf.nonce !== 0n) this.signed[way](addressKey(leaf.owner), index);
        if (leaf.keyExpiry !== 0n) this.keys[way](addressKey(leaf.key), index);
        return;
      case "Exit":
      case "ItemExit":
        this.leaves[way](addressKey(leaf.owner), index);
        return this.exits[way](addressKey(leaf.owner), index);
      case "Balance":
        this.linkHolding(index, leaf.account, way);
        return this.balances[way](leaf.account, index);
      case "Item":
      case "Allowance":
        if (leaf.kind === "Item" && leaf.offer !== undefined) this.offers[way](leaf.id, index);
        this.linkHolding(index, leaf.account, way);
        return this.items[way](leaf.account, index);
      case "Session":
        return this.linkSession(index, leaf.balances, way);
      case "Game":
        return this.gameLeaves[way]("all", index);
      case "FinishedSession":
      case "FeeExit":
        return;
    }
  }

  private linkHolding(index: number, account: number, way: "add" | "remove"): void {
    const holder = this.leaf(account);
    if (holder?.kind === "Account") this.leaves[way](addressKey(holder.owner), index);
  }

  private linkSession(index: number, balances: readonly number[], way: "add" | "remove"): void {
    for (const seat of balances) {
      const balance = seat === 0 ? undefined : this.leaf(seat);
      const account = balance?.kind === "Balance" ? this.leaf(balance.account) : undefined;
      if (account?.kind === "Account") this.sessions[way](addressKey(account.owner), index);
    }
  }
}
