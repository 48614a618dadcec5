import { formatEther } from "ethers";
import { totalCommission, totalEarned, totalSpent, type AccountSpending, type CostFigures } from "./costFigures";
import type { ChainCosts, CostReport } from "./costReport";
import type { Credit } from "./earnings";

const SOURCES: Readonly<Record<Credit["source"], string>> = {
  deliveryFees: "delivery fees",
  fraudProofRewards: "rewards for fraud proofs",
  postingRepayments: "repayments of posting costs",
  commission: "commission",
};

/** Formats a report of costs for the terminal. */
export function costLines({ chains }: CostReport): readonly string[] {
  const sections = chains.map((chain) =>
    "failure" in chain ? [`! ${chain.chain}: the costs are unknown (${chain.failure})`] : chainLines(chain),
  );
  return sections.flatMap((lines, at) => (at === 0 ? lines : ["", ...lines]));
}

function chainLines({ chain, symbol, from, to, finalBlock, accounts, total, days, gaps }: ChainCosts): string[] {
  const rows = [
    ["day (UTC)", "spent", "earned"],
    ...days.map((figures) => [figures.day, ...cellsOf(figures, symbol)]),
    ["total", ...cellsOf(total, symbol)],
  ];
  const idle = accounts.filter((account) => !total.earnings.some((credit) => credit.account === account));
  return [
    `${chain}: from ${from} to final block ${finalBlock} of ${to}`,
    ...gaps.map((gap) => `! incomplete ${gap.of} from ${gap.from} to ${gap.to}: ${gap.reason}`),
    ...aligned(rows),
    ...total.spending.map((spending) => spendingLine(spending, symbol)),
    ...total.earnings.map((credit) => creditLine(credit, symbol)),
    ...(total.earned === null ? [] : idle.map((account) => `  ${account} earned nothing`)),
  ];
}

function cellsOf({ spent, earned, spending, earnings }: CostFigures, symbol: string): readonly string[] {
  const cell = (isComplete: boolean, found: bigint): string => {
    if (isComplete) return `${formatEther(found)} ${symbol}`;
    return found === 0n ? "unknown" : `unknown, at least ${formatEther(found)} ${symbol}`;
  };
  const commission = totalCommission(earnings);
  const inCos = commission === 0n ? "" : ` and ${formatEther(commission)} COS`;
  return [cell(spent !== null, totalSpent(spending)), `${cell(earned !== null, totalEarned(earnings))}${inCos}`];
}

function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  return rows.map((row) => `  ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("  ")}`.trimEnd());
}

function spendingLine(spending: AccountSpending, symbol: string): string {
  const { account, transactions, reverted, noops, gas, blobGas, l1Fee, value } = spending;
  const amounts = Object.entries({ gas, "blob gas": blobGas, "L1 fees": l1Fee, "values sent": value });
  const parts = amounts.flatMap(([name, wei]) => (wei === 0n ? [] : [`${name} ${formatEther(wei)} ${symbol}`]));
  const counts = `transactions ${transactions} (reverted ${reverted}, no-ops ${noops})`;
  return `  ${account} paid for ${[counts, ...parts].join(", ")}`;
}

function creditLine({ source, account, amount }: Credit, symbol: string): string {
  return `  ${account} earned ${formatEther(amount)} ${source === "commission" ? "COS" : symbol} in ${SOURCES[source]}`;
}
