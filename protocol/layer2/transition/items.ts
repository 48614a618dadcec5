import { OWNER_ONLY, authorize, keyOf, same, type Step } from "./authority";
import { NO_ADDRESS, type LeafOf, type Offer } from "../ledger/leaves";
import { RESULT, type Result } from "./result";
import { SCOPE, type TransactionOf } from "../transactions/transactions";
import { BPS, credit, plus, spend } from "./transfers";
import { hasCapacity, leafOf, type LedgerView } from "../ledger/ledgerView";

const ITEM_LIMIT = 1n << 64n;
const ITEMS = { scope: SCOPE.Items };

type Item = LeafOf<"Item">;
type Account = LeafOf<"Account">;

export function mintItem(step: Step, transaction: TransactionOf<"ItemMint">): Result {
  const { view } = step;
  const allowance = leafOf(view, transaction.allowance, "Allowance");
  const to = leafOf(view, transaction.to, "Account");
  if (allowance === undefined || to === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > allowance.amount) return RESULT.WrongAmount;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const result = authorize(step, allowance.account, ITEMS);
  if (result !== RESULT.Applied) return result;

  view.put(transaction.allowance, { ...allowance, amount: allowance.amount - amount });
  view.append({ kind: "Item", account: transaction.to, id: allowance.id, amount });
  return RESULT.Applied;
}

export function transferItem(step: Step, transaction: TransactionOf<"ItemTransfer">): Result {
  const { view } = step;
  const item = leafOf(view, transaction.item, "Item");
  const to = leafOf(view, transaction.to, "Account");
  if (item === undefined || to === undefined) return RESULT.WrongLeaf;
  const move = { ...transaction, account: transaction.to };
  const rejection = checkMove(view, item, move);
  const result = rejection === RESULT.Applied ? authorize(step, item.account, ITEMS) : rejection;
  if (result === RESULT.Applied) moveItem(view, item, move);
  return result;
}

export function burnItem(step: Step, transaction: TransactionOf<"ItemBurn">): Result {
  const { view } = step;
  const item = leafOf(view, transaction.item, "Item");
  if (item === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > item.amount) return RESULT.WrongAmount;
  const result = authorize(step, item.account, ITEMS);
  if (result === RESULT.Applied) takeItem(view, transaction.item, item, amount);
  return result;
}

export function withdrawItem(step: Step, transaction: TransactionOf<"ItemWithdraw">): Result {
  const { view } = step;
  const item = leafOf(view, transaction.item, "Item");
  if (item === undefined) return RESULT.WrongLeaf;
  const { amount, receiver } = transaction;
  if (amount === 0n || amount > item.amount) return RESULT.WrongAmount;
  if (same(receiver, NO_ADDRESS)) return RESULT.WrongTerms;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const result = authorize(step, item.account, OWNER_ONLY);
  if (result !== RESULT.Applied) return result;

  takeItem(view, transaction.item, item, amount);
  view.append({ kind: "ItemExit", owner: (view.leaf(item.account) as Account).owner, id: item.id, amount, receiver });
  return RESULT.Applied;
}

/** Offers a quantity of an item for sale, replacing any existing offer. An amount of 0 cancels the existing offer. */
export function offerItem(step: Step, transaction: TransactionOf<"ItemOffer">): Result {
  const { view } = step;
  const { amount, receive, price, until, buyer } = transaction;
  const item = leafOf(view, transaction.item, "Item");
  const receiving = leafOf(view, receive, "Balance");
  const market = leafOf(view, transaction.market, "Market");
  if (item === undefined || receiving?.account !== item.account) return RESULT.WrongLeaf;
  // A market's ID is the item ID without the serial number in its low 128 bits.
  if (market?.id !== item.id - BigInt.asUintN(128, item.id) || market.asset !== receiving.asset) {
    return RESULT.WrongLeaf;
  }
  if (amount > item.amount || (amount !== 0n && price === 0n)) return RESULT.WrongAmount;
  const result = authorize(step, item.account, ITEMS);
  if (result !== RESULT.Applied) return result;

  const account = view.leaf(item.account) as Account;
  const signer = keyOf(step, account)?.address ?? account.owner;
  const offer = { amount, receive, market: transaction.market, feeBps: market.feeBps, price, until, buyer, signer };
  view.put(transaction.item, amount === 0n ? withoutOffer(item) : { ...item, offer });
  return RESULT.Applied;
}

/**
 * Buys some or all of an offered item. The royalty and fee accrue in the market's leaf, and the seller receives the
 * rest of the payment.
 */
export function buyItem(step: Step, transaction: TransactionOf<"ItemBuy">): Result {
  const { view } = step;
  const { amount, price } = transaction;
  const item = leafOf(view, transaction.item, "Item");
  const pay = leafOf(view, transaction.pay, "Balance");
  if (item === undefined || pay === undefined || item.account === pay.account) return RESULT.WrongLeaf;
  const move = { ...transaction, account: pay.account };
  const rejection = checkMove(view, item, move);
  if (rejection !== RESULT.Applied) return rejection;
  const { offer } = item;
  if (offer?.price !== price || amount > offer.amount) return RESULT.WrongTerms;
  const market = view.leaf(offer.market) as LeafOf<"Market">;
  if (market.asset !== pay.asset) return RESULT.WrongLeaf;
  const { owner } = view.leaf(pay.account) as Account;
  const isForOther = !same(offer.buyer, NO_ADDRESS) && !same(offer.buyer, owner);
  if (isForOther || market.feeBps > offer.feeBps) return RESULT.WrongTerms;
  const { time } = step.context;
  if (time > transaction.validUntil || !isOpen(offer, view.leaf(item.account) as Account, time)) {
    return RESULT.WrongTime;
  }
  const total = amount * price;
  if (total > pay.amount) return RESULT.WrongAmount;
  const result = spend(step, transaction.pay, total, { scope: SCOPE.Transfers });
  if (result !== RESULT.Applied) return result;

  const royalty = (total * BigInt(market.royaltyBps)) / BPS;
  const fee = (total * BigInt(market.feeBps)) / BPS;
  view.put(offer.market, { ...market, royalties: plus(market.royalties, royalty), fees: plus(market.fees, fee) });
  credit(view, offer.receive, total - royalty - fee);
  moveItem(view, item, move);
  if (amount === offer.amount) return RESULT.Applied;
  const left = { ...offer, amount: offer.amount - amount };
  view.put(transaction.item, { ...item, amount: item.amount - amount, offer: left });
  return RESULT.Applied;
}

/**
 * Returns true if an offer is still valid at `time`. It must not have expired, and its signer must still be the account
 * owner or an unexpired session key with the `Items` scope.
 */
export function isOpen({ until, signer }: Offer, { owner, keys }: Account, time: bigint): boolean {
  const isAdmitted = keys.some(({ address, expiry, scope }) => {
    return same(address, signer) && time < expiry && (scope & SCOPE.Items) !== 0;
  });
  return time <= until && (isAdmitted || same(owner, signer));
}

interface ItemMove {
  /** The leaf index of the item to move. */
  readonly item: number;
  /** The index of the receiving account. */
  readonly account: number;
  /** The index of the receiving account's existing item leaf to add the amount to, or 0 for none. */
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

/**
 * Moves an amount of an item to another account. If `into` is set, the amount is added to that leaf. Otherwise, moving
 * the whole amount reassigns the existing leaf, and moving part of it creates a new leaf.
 */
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

function withoutOffer({ kind, account, id, amount }: Item): Item {
  return { kind, account, id, amount };
}
