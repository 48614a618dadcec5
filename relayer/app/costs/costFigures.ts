import type { TransactionCost } from "../../store/repositories/costRepository";
import type { Credit } from "./earnings";
import type { Gap } from "./period";

/** What one account has spent. Amounts are in wei. */
export interface AccountSpending extends Pick<TransactionCost, "gas" | "blobGas" | "l1Fee" | "value"> {
  readonly account: string;
  /** The number of all its transactions, including the reverted ones and the no-ops. */
  readonly transactions: number;
  readonly reverted: number;
  readonly noops: number;
}

/** The spending and earnings on one chain, in a day or in the whole period. */
export interface CostFigures {
  /** In wei. It is null if some spending is unknown, and `spending` then holds only the part that was found. */
  readonly spent: bigint | null;
  /** In wei, and therefore without commissions. It is null if `earnings` is incomplete. */
  readonly earned: bigint | null;
  readonly spending: readonly AccountSpending[];
  readonly earnings: readonly Credit[];
}

export interface SenderCost extends TransactionCost {
  readonly sender: string;
}

const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((total, amount) => total + amount, 0n);

export const totalSpent = (spending: readonly AccountSpending[]): bigint =>
  sum(spending.map(({ gas, blobGas, l1Fee, value }) => gas + blobGas + l1Fee + value));

export const totalEarned = (credits: readonly Credit[]): bigint =>
  sum(credits.filter(({ source }) => source !== "commission").map(({ amount }) => amount));

export const totalCommission = (credits: readonly Credit[]): bigint =>
  sum(credits.filter(({ source }) => source === "commission").map(({ amount }) => amount));

function spendingOf(account: string, costs: readonly TransactionCost[]): AccountSpending {
  return {
    account,
    transactions: costs.length,
    reverted: costs.filter(({ outcome }) => outcome === "reverted").length,
    noops: costs.filter(({ outcome }) => outcome === "noop").length,
    gas: sum(costs.map(({ gas }) => gas)),
    blobGas: sum(costs.map(({ blobGas }) => blobGas)),
    l1Fee: sum(costs.map(({ l1Fee }) => l1Fee)),
    value: sum(costs.map(({ value }) => value)),
  };
}

/** Adds up costs by account, and credits by source and account. */
export function figuresOf(costs: readonly SenderCost[], credits: readonly Credit[], gaps: readonly Gap[]): CostFigures {
  const bySender = Map.groupBy(costs, ({ sender }) => sender);
  const spending = [...bySender].map(([sender, own]) => spendingOf(sender, own));
  const byOrigin = new Map<string, Credit>();
  for (const { source, account, amount } of credits) {
    const key = `${source} ${account}`;
    byOrigin.set(key, { source, account, amount: amount + (byOrigin.get(key)?.amount ?? 0n) });
  }
  const earnings = [...byOrigin.values()];
  return {
    spent: gaps.some(({ of }) => of === "spending") ? null : totalSpent(spending),
    earned: gaps.some(({ of }) => of === "earnings") ? null : totalEarned(earnings),
    spending,
    earnings,
  };
}
