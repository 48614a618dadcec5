import { ALL_SCOPES } from "./accounts";
import { OWNER_ONLY, authorize, same, type KeyRight, type Step } from "./authority";
import { RESULT, type Result } from "./result";
import { SCOPE, type TransactionOf } from "../transactions/transactions";
import { NO_ADDRESS, type LeafOf } from "../ledger/leaves";
import { hasCapacity, leafOf, type LedgerView } from "../ledger/ledgerView";

/** The exclusive upper bound of all amounts. The total of each asset on layer 2 stays below it. */
export const AMOUNT_LIMIT = 1n << 128n;
export const BPS = 10_000n;
/** The maximum time by which a withdrawal's fill deadline can be after its batch's timestamp, which is 12 hours. */
export const MAX_FILL_SECONDS = 43_200n;

/** Adds two amounts. The sum cannot overflow, because the total of each asset stays below 2^128. */
export const plus = (amount: bigint, more: bigint): bigint => (amount + more) % AMOUNT_LIMIT;

export function transfer(step: Step, transaction: TransactionOf<"Transfer">): Result {
  const { view } = step;
  const from = leafOf(view, transaction.from, "Balance");
  const to = leafOf(view, transaction.to, "Balance");
  if (from === undefined || to === undefined || from.asset !== to.asset || transaction.from === transaction.to) {
    return RESULT.WrongLeaf;
  }
  const { amount } = transaction;
  if (amount === 0n || amount > from.amount) return RESULT.WrongAmount;
  if (to.amount + amount >= AMOUNT_LIMIT) return RESULT.Overflow;
  const result = spend(step, transaction.from, amount, { scope: SCOPE.Transfers });
  if (result === RESULT.Applied) view.put(transaction.to, { ...to, amount: to.amount + amount });
  return result;
}

export function transferToNew(step: Step, transaction: TransactionOf<"TransferToNew">): Result {
  const { view } = step;
  const from = leafOf(view, transaction.from, "Balance");
  if (from === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > from.amount) return RESULT.WrongAmount;
  if (!hasCapacity(view, 2)) return RESULT.TreeFull;
  const result = spend(step, transaction.from, amount, { scope: SCOPE.Transfers });
  if (result === RESULT.Applied) openAccount(view, transaction.to, from.asset, amount);
  return result;
}

export function openBalance(step: Step, { account, asset }: TransactionOf<"OpenBalance">): Result {
  const { view } = step;
  if (leafOf(view, account, "Account") === undefined) return RESULT.WrongLeaf;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const result = authorize(step, account, { scope: ALL_SCOPES });
  if (result === RESULT.Applied) view.append({ kind: "Balance", account, asset, amount: 0n });
  return result;
}

export function withdraw(step: Step, transaction: TransactionOf<"Withdraw">): Result {
  const { view } = step;
  const from = leafOf(view, transaction.from, "Balance");
  if (from === undefined) return RESULT.WrongLeaf;
  const { amount, receiver, fee, fillDeadline } = transaction;
  if (amount === 0n || amount > from.amount) return RESULT.WrongAmount;
  if (fee >= amount || same(receiver, NO_ADDRESS)) return RESULT.WrongTerms;
  if (fillDeadline > step.context.time + MAX_FILL_SECONDS) return RESULT.WrongTerms;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const { account, asset } = from;
  const { owner, nonce } = view.leaf(account) as LeafOf<"Account">;
  const result = spend(step, transaction.from, amount, OWNER_ONLY);
  if (result === RESULT.Applied) {
    view.append({ kind: "Exit", owner, asset, amount, receiver, fee, account, nonce, fillDeadline });
  }
  return result;
}

/**
 * Authorizes a transaction for the account that owns the balance at `index`, and deducts `amount` from that balance. If
 * a session key signed, the amount is also charged to its budget. The caller must first check that the balance is
 * sufficient.
 */
export function spend(step: Step, index: number, amount: bigint, right: Omit<KeyRight, "spends">): Result {
  const balance = step.view.leaf(index) as LeafOf<"Balance">;
  const result = authorize(step, balance.account, { ...right, spends: { asset: balance.asset, amount } });
  if (result === RESULT.Applied) step.view.put(index, { ...balance, amount: balance.amount - amount });
  return result;
}

/** Adds to the balance at `index`. */
export function credit(view: LedgerView, index: number, amount: bigint): void {
  const balance = view.leaf(index) as LeafOf<"Balance">;
  view.put(index, { ...balance, amount: plus(balance.amount, amount) });
}

/** Opens an account of `owner` with one balance. The tree must have capacity for two leaves. */
export function openAccount(view: LedgerView, owner: Uint8Array, asset: number, amount: bigint): void {
  const account = view.append({ kind: "Account", owner, nonce: 0n, keys: [] });
  view.append({ kind: "Balance", account, asset, amount });
}

/**
 * Moves the accrued fees of a game, or the fees and royalties of a market, into a new withdrawal leaf that can be
 * claimed on layer 1.
 */
export function collectFees(view: LedgerView, transaction: TransactionOf<"CollectFees">): Result {
  const leaf = view.leaf(transaction.leaf);
  if (leaf?.kind !== "Game" && leaf?.kind !== "Market") return RESULT.WrongLeaf;
  if (leaf.fees === 0n && (leaf.kind === "Game" || leaf.royalties === 0n)) return RESULT.WrongAmount;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;

  if (leaf.kind === "Game") {
    view.put(transaction.leaf, { ...leaf, fees: 0n });
    view.append({ kind: "FeeExit", gameId: leaf.gameId, asset: leaf.asset, amount: leaf.fees });
  } else {
    view.put(transaction.leaf, { ...leaf, royalties: 0n, fees: 0n });
    view.append({ ...leaf, kind: "MarketExit" });
  }
  return RESULT.Applied;
}
