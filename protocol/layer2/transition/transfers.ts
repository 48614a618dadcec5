import { authorized, type Step } from "./authority";
import { RESULT, type Result } from "./result";
import { SCOPE, type TransactionOf } from "../transactions/transactions";
import { hasCapacity, leafOf, type LedgerView } from "../ledger/ledgerView";

/** Upper bound of all amounts: no asset's total reaches it. */
export const AMOUNT_LIMIT = 1n << 128n;

export const NO_KEY = { key: new Uint8Array(20), keyExpiry: 0n, keyScope: 0, keyGame: 0 } as const;

export function transfer(step: Step, transaction: TransactionOf<"Transfer">): Result {
  const { view } = step;
  const from = leafOf(view, transaction.from, "Balance");
  const to = leafOf(view, transaction.to, "Balance");
  if (from === undefined || to === undefined || from.asset !== to.asset || transaction.from === transaction.to) {
    return RESULT.WrongLeaf;
  }
  const account = leafOf(view, from.account, "Account");
  if (account === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > from.amount) return RESULT.WrongAmount;
  if (to.amount + amount >= AMOUNT_LIMIT) return RESULT.Overflow;
  const after = authorized(step, from.account, 0, { scope: SCOPE.Transfers });
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(from.account, after);
  view.put(transaction.from, { ...from, amount: from.amount - amount });
  view.put(transaction.to, { ...to, amount: to.amount + amount });
  return RESULT.Applied;
}

export function transferToNew(step: Step, transaction: TransactionOf<"TransferToNew">): Result {
  const { view } = step;
  const from = leafOf(view, transaction.from, "Balance");
  const account = from && leafOf(view, from.account, "Account");
  if (from === undefined || account === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > from.amount) return RESULT.WrongAmount;
  if (!hasCapacity(view, 2)) return RESULT.TreeFull;
  const after = authorized(step, from.account, 0, { scope: SCOPE.Transfers });
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(from.account, after);
  view.put(transaction.from, { ...from, amount: from.amount - amount });
  openAccount(view, transaction.to, from.asset, amount);
  return RESULT.Applied;
}

export function openBalance(step: Step, transaction: TransactionOf<"OpenBalance">): Result {
  const { view } = step;
  const account = leafOf(view, transaction.account, "Account");
  if (account === undefined) return RESULT.WrongLeaf;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const anyScope = SCOPE.Transfers | SCOPE.Items | SCOPE.Games;
  const after = authorized(step, transaction.account, 0, { scope: anyScope });
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(transaction.account, after);
  view.append({ kind: "Balance", account: transaction.account, asset: transaction.asset, amount: 0n });
  return RESULT.Applied;
}

export function withdraw(step: Step, transaction: TransactionOf<"Withdraw">): Result {
  const { view } = step;
  const from = leafOf(view, transaction.from, "Balance");
  const account = from && leafOf(view, from.account, "Account");
  if (from === undefined || account === undefined) return RESULT.WrongLeaf;
  const { amount } = transaction;
  if (amount === 0n || amount > from.amount) return RESULT.WrongAmount;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;
  const after = authorized(step, from.account, 0);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(from.account, after);
  view.put(transaction.from, { ...from, amount: from.amount - amount });
  view.append({ kind: "Exit", owner: account.owner, asset: from.asset, amount });
  return RESULT.Applied;
}

/** Opens an account of `owner` with one balance. The tree must have capacity for two leaves. */
export function openAccount(view: LedgerView, owner: Uint8Array, asset: number, amount: bigint): void {
  const account = view.append({ kind: "Account", owner, nonce: 0n, ...NO_KEY });
  view.append({ kind: "Balance", account, asset, amount });
}
