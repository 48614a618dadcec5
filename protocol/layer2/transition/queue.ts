import { same } from "./authority";
import type { PlainEntryOf } from "../transactions/l1QueueEntries";
import type { LeafOf } from "../ledger/leaves";
import { RESULT, type Result } from "./result";
import { AMOUNT_LIMIT, openAccount } from "./transfers";
import { hasCapacity, leafOf, type LedgerView } from "../ledger/ledgerView";

/**
 * Applies a deposit. Credits the balance that the entry specifies if it belongs to the recipient and holds the same
 * asset. Otherwise, opens a new account for the recipient.
 */
export function deposit(view: LedgerView, entry: PlainEntryOf<"Deposit">): Result {
  const { to, asset, amount } = entry;
  const balance = leafOf(view, entry.balance, "Balance");
  if (balance !== undefined && balance.asset === asset && owns(view, balance.account, to)) {
    if (balance.amount + amount >= AMOUNT_LIMIT) return RESULT.Overflow;
    view.put(entry.balance, { ...balance, amount: balance.amount + amount });
    return RESULT.Applied;
  }
  if (!hasCapacity(view, 2)) return RESULT.TreeFull;
  openAccount(view, to, asset, amount);
  return RESULT.Applied;
}

/**
 * Applies a deposit of an item or a mint allowance. Adds it to the account that the entry specifies if the recipient
 * owns that account. Otherwise, opens a new account for the recipient.
 */
export function depositItem(view: LedgerView, entry: PlainEntryOf<"ItemDeposit" | "Allow">): Result {
  if (!hasCapacity(view, 2)) return RESULT.TreeFull;
  const { to, id, amount } = entry;
  const account = owns(view, entry.account, to)
    ? entry.account
    : view.append({ kind: "Account", owner: to, nonce: 0n, keys: [] });
  view.append({ kind: entry.kind === "Allow" ? "Allowance" : "Item", account, id, amount });
  return RESULT.Applied;
}

export function listGame(view: LedgerView, entry: PlainEntryOf<"ListGame">): Result {
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const { gameId, rules, asset, rakeBps, callGas } = entry;
  view.append({ kind: "Game", gameId, rules, asset, rakeBps, callGas, fees: 0n, retired: 0 });
  return RESULT.Applied;
}

/** Copies a game's retirement or reinstatement from layer 1. A retired game accepts no new wagers. */
export function setRetired(view: LedgerView, entry: PlainEntryOf<"CloseGame" | "ReopenGame">): Result {
  const game = leafOf(view, entry.game, "Game");
  if (game?.gameId !== entry.gameId) return RESULT.WrongLeaf;
  view.put(entry.game, { ...game, retired: entry.kind === "CloseGame" ? 1 : 0 });
  return RESULT.Applied;
}

/**
 * Creates the market for selling an item in a given asset, or updates the royalty and fee rates of an existing market.
 */
export function listItem(view: LedgerView, entry: PlainEntryOf<"ListItem">): Result {
  const { id, asset, royaltyBps, feeBps } = entry;
  if (entry.market === 0) {
    if (!hasCapacity(view, 1)) return RESULT.TreeFull;
    view.append({ kind: "Market", id, asset, royaltyBps, feeBps, royalties: 0n, fees: 0n });
    return RESULT.Applied;
  }
  const market = leafOf(view, entry.market, "Market");
  if (market?.id !== id || market.asset !== asset) return RESULT.WrongLeaf;
  view.put(entry.market, { ...market, royaltyBps, feeBps });
  return RESULT.Applied;
}

function owns(view: LedgerView, index: number, owner: Uint8Array): boolean {
  const account: LeafOf<"Account"> | undefined = leafOf(view, index, "Account");
  return account !== undefined && same(account.owner, owner);
}
