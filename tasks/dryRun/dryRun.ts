import { AsyncLocalStorage } from "node:async_hooks";
import { describeTransaction, type PreviewedTransaction } from "./previewedTransaction";

/** What a task would do, as far as a dry run has found out. */
export class DryRun {
  readonly transactions: PreviewedTransaction[] = [];
  /** What else would happen, such as signing an order or writing a file. */
  readonly actions: string[] = [];
  /** The steps that can be built only after the others have happened. */
  readonly laterSteps: string[] = [];
  /** An estimate of the gas of the later steps, and of its cost in wei. Only a deployment has one. */
  laterEstimate: { readonly gas: bigint; readonly cost: bigint } | undefined;
  /** The records of the sender's unfinished commands. Undefined until they have been looked up. */
  unfinished: readonly string[] | undefined;
  /** The symbol of the chain's native token. The session sets it. */
  symbol = "";
  /** True once there is a step that later ones may need, so that their simulations can fail for lack of it. */
  hasPrerequisite = false;
  /** The storage that the approvals so far would have written, by token. */
  readonly overrides: Record<string, { readonly stateDiff: Readonly<Record<string, string>> }> = {};
  /** The gas that the next transaction would use beyond its simulation, such as for a permit. */
  extraGas = 0n;
  /** True once the task has reached a step without whose outcome it cannot go on. */
  isStopped = false;

  constructor(readonly say: (line: string) => void) {}

  addTransaction(transaction: PreviewedTransaction): void {
    if (this.isStopped) this.stop();
    this.transactions.push(transaction);
    this.say(describeTransaction(transaction, this.transactions.length, this.symbol));
  }

  /** @param action Completes the sentence "It would". */
  addAction(action: string): void {
    if (this.isStopped) this.stop();
    this.actions.push(action);
    this.say(`It would ${action}.`);
  }

  /** Ends the task. The dry run succeeds, whatever error the task makes of this one. */
  stop(): never {
    this.isStopped = true;
    throw new Error("The dry run ends here.");
  }

  /** Makes this the {@link currentDryRun} of everything that `action` starts, including other tasks. */
  during<Result>(action: () => Result): Result {
    return running.run(this, action);
  }
}

const running = new AsyncLocalStorage<DryRun>();

/** Returns the dry run that the caller is part of, or undefined in a real run. */
export const currentDryRun = (): DryRun | undefined => running.getStore();

export const isDryRun = (): boolean => currentDryRun() !== undefined;

/**
 * Runs a step that is not the task's last. If a dry run ends at it, the steps in `later` are listed as not simulated.
 * @param later Describes the steps that follow. An entry that is false is left out.
 */
export async function followedBy<Result>(
  later: readonly (string | false)[],
  step: () => Promise<Result>,
): Promise<Result> {
  try {
    return await step();
  } catch (error) {
    const dryRun = currentDryRun();
    if (dryRun?.isStopped === true) dryRun.laterSteps.push(...later.filter((each) => each !== false));
    throw error;
  }
}
