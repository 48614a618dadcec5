import { authorized, type Step } from "./authority";
import type { LeafOf } from "../ledger/leaves";
import { RESULT, type Result } from "./result";
import { SCOPE, type TransactionOf } from "../transactions/transactions";
import { AMOUNT_LIMIT } from "./transfers";
import { hasCapacity, leafOf, type LedgerView } from "../ledger/ledgerView";

const ITEM_LIMIT = 1n << 64n;
const ITEMS = { scope: SCOPE.Items };

type Item = LeafOf<"Item">;

export function mintItem(step: Step, transaction: TransactionOf<"ItemMint">): Result {
  const { view } = step;
  const allowance = leafOf(view, transaction.allowance, "Allowance");
  const account = allowance && leafOf(view, allowance.account, "Account");
  const to = leafOf(view, transaction.to, "Account");
  if (allowance === undefined || account === undefined || to === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > allowance.amount) return RESULT.WrongAmount;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const after = authorized(step, allowance.account, 0, ITEMS);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(allowance.account, after);
  view.put(transaction.allowance, { ...allowance, amount: allowance.amount - amount });
  view.append({ kind: "Item", account: transaction.to, id: allowance.id, amount });
  return RESULT.Applied;
}

export function transferItem(step: Step, transaction: TransactionOf<"ItemTransfer">): Result {
  const { view } = step;
  const item = leafOf(view, transaction.item, "Item");
  const account = item && leafOf(view, item.account, "Account");
  const to = leafOf(view, transaction.to, "Account");
  if (item === undefined || account === undefined || to === undefined) return RESULT.WrongLeaf;
  const move = { ...transaction, account: transaction.to };
  const result = checkMove(view, item, move);
  if (result !== RESULT.Applied) return result;
  const after = authorized(step, item.account, 0, ITEMS);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(item.account, after);
  moveItem(view, item, move);
  return RESULT.Applied;
}

export function burnItem(step: Step, transaction: TransactionOf<"ItemBurn">): Result {
  const { view } = step;
  const item = leafOf(view, transaction.item, "Item");
  const account = item && leafOf(view, item.account, "Account");
  if (item === undefined || account === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > item.amount) return RESULT.WrongAmount;
  const after = authorized(step, item.account, 0, ITEMS);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(item.account, after);
  takeItem(view, transaction.item, item, amount);
  return RESULT.Applied;
}

export function withdrawItem(step: Step, transaction: TransactionOf<"ItemWithdraw">): Result {
  const { view } = step;
  const item = leafOf(view, transaction.item, "Item");
  const account = item && leafOf(view, item.account, "Account");
  if (item === undefined || account === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > item.amount) return RESULT.WrongAmount;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const after = authorized(step, item.account, 0);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(item.account, after);
  takeItem(view, transaction.item, item, amount);
  view.append({ kind: "ItemExit", owner: account.owner, id: item.id, amount });
  return RESULT.Applied;
}

/** Offers pieces of an item to anyone, in place of an earlier offer. An amount of 0 only ends that one. */
export function offerItem(step: Step, transaction: TransactionOf<"ItemOffer">): Result {
  const { view } = step;
  const { amount, receive, price, until } = transaction;
  const item = leafOf(view, transaction.item, "Item");
  const receiving = leafOf(view, receive, "Balance");
  if (item === undefined || receiving?.account !== item.account) return RESULT.WrongLeaf;
  if (amount > item.amount || (amount !== 0n && price === 0n)) return RESULT.WrongAmount;
  const after = authorized(step, item.account, 0, ITEMS);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(item.account, after);
  view.put(
    transaction.item,
    amount === 0n ? withoutOffer(item) : { ...item, offer: { amount, receive, price, until } },
  );
  return RESULT.Applied;
}

/**
 * Exchanges an item for a price, atomically. For `ItemSwap` the seller signs first, then the buyer; for `ItemBuy` the
 * item's offer replaces the seller's signature.
 */
export function swapItem(step: Step, transaction: TransactionOf<"ItemSwap" | "ItemBuy">): Result {
  const { view } = step;
  const item = leafOf(view, transaction.item, "Item");
  const pay = leafOf(view, transaction.pay, "Balance");
  const receive = leafOf(view, transaction.receive, "Balance");
  if (item === undefined || pay === undefined || receive === undefined) return RESULT.WrongLeaf;
  const seller = leafOf(view, item.account, "Account");
  const buyer = leafOf(view, pay.account, "Account");
  if (seller === undefined || buyer === undefined || item.account === pay.account) return RESULT.WrongLeaf;
  if (receive.account !== item.account || receive.asset !== pay.asset) return RESULT.WrongLeaf;
  const move = { ...transaction, account: pay.account };
  const result = checkMove(view, item, move);
  if (result !== RESULT.Applied) return result;
  const { price } = transaction;
  if (price === 0n || price > pay.amount) return RESULT.WrongAmount;
  if (receive.amount + price >= AMOUNT_LIMIT) return RESULT.Overflow;
  const isSwap = transaction.kind === "ItemSwap";
  if (!isSwap) {
    const { offer } = item;
    if (offer?.amount !== transaction.amount || offer.receive !== transaction.receive || offer.price !== price) {
      return RESULT.WrongTerms;
    }
    if (step.clock > offer.until) return RESULT.WrongTime;
  }
  const sold = isSwap ? authorized(step, item.account, 0, ITEMS) : seller;
  const bought = sold && authorized(step, pay.account, isSwap ? 1 : 0, { scope: SCOPE.Transfers });
  if (sold === undefined || bought === undefined) return RESULT.NotAuthorized;

  view.put(item.account, sold);
  view.put(pay.account, bought);
  view.put(transaction.pay, { ...pay, amount: pay.amount - price });
  view.put(transaction.receive, { ...receive, amount: receive.amount + price });
  moveItem(view, item, move);
  return RESULT.Applied;
}

interface ItemMove {
  /** Leaf of the item. */
  readonly item: number;
  /** Receiving account. */
  readonly account: number;
  /** Item leaf of the receiving account to add to; 0 for none. */
  readonly into: number;
  readonly amount: bigint;
}

function checkMove(view: LedgerView, item: Item, { item: from, account, into, amount }: ItemMove): Result {
  const target = into === 0 ? undefined : leafOf(view, into, "Item");
  if (into !== 0 && (into === from || target?.id !== item.id || target.account !== account)) return RESULT.WrongLeaf;
  if (amount === 0n || amount > item.amount) return RESULT.WrongAmount;
  if (target !== undefined && target.amount + amount >= ITEM_LIMIT) return RESULT.Overflow;
  if (into === 0 && amount < item.amount && !hasCapacity(view, 1)) return RESULT.TreeFull;
  return RESULT.Applied;
}

/** Moves an item. A whole leaf changes its account; a partial amount is added to another leaf or gets a new one. */
function moveItem(view: LedgerView, item: Item, { item: from, account, into, amount }: ItemMove): void {
  if (into !== 0) {
    const target = leafOf(view, into, "Item") as Item;
    view.put(into, { ...target, amount: target.amount + amount });
    takeItem(view, from, item, amount);
  } else if (amount === item.amount) {
    view.put(from, { ...withoutOffer(item), account });
  } else {
    takeItem(view, from, item, amount);
    view.append({ ...withoutOffer(item), account, amount });
  }
}

function takeItem(view: LedgerView, index: number, item: Item, amount: bigint): void {
  view.put(index, amount === item.amount ? undefined : { ...withoutOffer(item), amount: item.amount - amount });
}

/** An offer ends when any piece leaves its leaf or its holder. */
function withoutOffer({ kind, account, id, amount }: Item): Item {
  return { kind, account, id, amount };
}
