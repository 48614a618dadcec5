import { formatEther } from "ethers";
import { counted } from "../../protocol/counted";
import { print } from "../../sdk/terminal";
import { DryRun } from "./dryRun";
import type { PreviewedTransaction } from "./previewedTransaction";

/** The result of a task with `--dry-run`. A task that has run to its end adds its own result. Amounts are in wei. */
export interface DryRunResult {
  readonly dryRun: true;
  readonly transactions: readonly PreviewedTransaction[];
  readonly actions: readonly string[];
  readonly laterSteps: readonly string[];
  /** The total of the gas estimates. */
  readonly gas: bigint;
  /** The cost of that gas. */
  readonly cost: bigint;
  /** False if `gas` and `cost` leave out a step. */
  readonly isCostComplete: boolean;
  /** The total that the transactions transfer in the native token. */
  readonly value: bigint;
  /** The paths of the records of the sender's unfinished commands. */
  readonly unfinished: readonly string[];
}

/** Runs a task's action as a dry run, and prints the totals. */
export async function runDry(action: () => Promise<unknown>, isQuiet: boolean): Promise<DryRunResult> {
  const dryRun = new DryRun(isQuiet ? () => undefined : print);
  const own = await dryRun.during(action).catch((error: unknown) => {
    if (!dryRun.isStopped) throw error;
  });
  const result = resultOf(dryRun);
  for (const line of summaryOf(result, dryRun.symbol)) dryRun.say(line);
  return { ...fieldsOf(own), ...result };
}

function fieldsOf(result: unknown): object {
  if (result === undefined) return {};
  return typeof result === "object" && result !== null && !Array.isArray(result) ? result : { result };
}

function resultOf({ transactions, actions, laterSteps, laterEstimate, unfinished = [] }: DryRun): DryRunResult {
  const total = (key: "gas" | "cost" | "value"): bigint =>
    transactions.reduce((sum, transaction) => sum + (transaction[key] ?? 0n), 0n);
  const isEachPriced = transactions.every(({ gas }) => gas !== undefined);
  return {
    dryRun: true,
    transactions,
    actions,
    laterSteps,
    gas: total("gas") + (laterEstimate?.gas ?? 0n),
    cost: total("cost") + (laterEstimate?.cost ?? 0n),
    isCostComplete: isEachPriced && (laterSteps.length === 0 || laterEstimate !== undefined),
    value: total("value"),
    unfinished,
  };
}

function summaryOf(result: DryRunResult, symbol: string): readonly string[] {
  const { transactions, laterSteps, gas, cost, isCostComplete, value } = result;
  const lines: string[] = [];
  if (laterSteps.length > 0) {
    lines.push("These steps would follow, and cannot be simulated before the earlier ones:");
    lines.push(...laterSteps.map((step) => `  ${step}`));
  }
  if (transactions.length > 0) {
    const later = laterSteps.length === 0 ? "" : ` and ${counted(laterSteps.length, "later step")}`;
    const paid = value === 0n ? "" : `, plus a value of ${formatEther(value)} ${symbol}`;
    lines.push(
      `Total of ${counted(transactions.length, "transaction")}${later}: ${isCostComplete ? "about" : "at least"} ` +
        `${gas} gas, ${formatEther(cost)} ${symbol}${paid}.`,
    );
  }
  return [...lines, "This was a dry run, so nothing was sent or changed."];
}
