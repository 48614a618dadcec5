import { createInterface } from "node:readline/promises";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { printable } from "../sdk/printable";
import { hasLostOutput } from "../sdk/terminal";
import { TaskError } from "./taskError";
import { isDryRun } from "./dryRun/dryRun";

/** Returns true if a user can read a question, and what it refers to, and can answer it. */
async function canAsk(): Promise<boolean> {
  return process.stdin.isTTY && !(await hasLostOutput());
}

/** Asks a question in the terminal. Returns false if the answer is not yes, if nobody can be asked, and in a dry run. */
export async function askYesOrNo(question: string): Promise<boolean> {
  if (isDryRun() || !(await canAsk())) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const response = await terminal.question(`${printable(question)} [y/N] `);
  terminal.close();
  return /^y(es)?$/i.test(response.trim());
}

/** Throws unless the user confirms what the task has just described. */
export async function askToSend({ network }: HardhatRuntimeEnvironment, chainId: bigint): Promise<void> {
  if (!(await canAsk())) {
    throw new TaskError(
      `${network.name} is a live network, and there is no terminal to ask for confirmation. To continue, add --yes.`,
    );
  }
  const isConfirmed = await askYesOrNo(`Send this to ${network.name} (chain ${chainId})?`);
  if (!isConfirmed) throw new TaskError("You did not confirm, so nothing was sent.");
}
