import type { TransactionReceipt } from "ethers";
import { hashesOf } from "../chain/awaitReceipt";
import { isWorthKeeping } from "./commandRecord";
import { ignoreUnusableFolder } from "./recordError";
import { readRecord, recordsBeside, removeRecord, writeRecord, type RecordContent } from "./recordFile";

/** The record of another unfinished command for the same chain and account. */
export interface OtherRecord extends RecordContent {
  readonly path: string;
}

/** Reads the records beside a command's own. One that cannot be read is only reported, because it must block nothing. */
export async function otherRecords(own: string | undefined, say?: (line: string) => void): Promise<OtherRecord[]> {
  const found: OtherRecord[] = [];
  for (const path of own === undefined ? [] : await recordsBeside(own)) {
    const content = await readRecord(path).catch((error: Error) => say?.(error.message));
    if (content !== undefined) found.push({ ...content, path });
  }
  return found;
}

export function describeRecord({ command, steps, path }: OtherRecord): string {
  const last = steps.at(-1);
  const state = last?.done === undefined ? "may or may not have been sent" : "is done";
  const step = last === undefined ? "" : ` Its last step ${state}: ${last.what}.`;
  return `The command \`${command}\` has not finished.${step} Run it again to finish it. Its record is ${path}.`;
}

/** Returns true if a record's step in flight has this nonce. */
export const holdsNonce = ({ steps }: OtherRecord, nonce: number): boolean =>
  steps.at(-1)?.transaction?.nonce === nonce;

/**
 * Removes a record's step in flight, whose nonce another transaction has used. The endpoint may no longer be able to show
 * that when its command runs again. The step stays if it may have taken effect.
 * @param digest Identifies the call of the other transaction.
 */
export async function cancelStep(
  other: OtherRecord,
  receipt: TransactionReceipt,
  digest: string,
  say?: (line: string) => void,
): Promise<void> {
  const step = other.steps.at(-1);
  if (step?.transaction === undefined || step.digest === digest || step.transaction.isSentByWallet) return;
  if (!hashesOf(step.transaction).includes(receipt.hash)) await removeLastStep(other, say);
}

/**
 * Removes a record's step in flight, which can never take effect, and says so. If the record cannot be changed, its
 * command finds that out by itself, or asks its user.
 */
export async function removeLastStep(other: OtherRecord, say?: (line: string) => void): Promise<void> {
  const { path, ...content } = other;
  const steps = content.steps.slice(0, -1);
  const change = isWorthKeeping(steps) ? writeRecord(path, { ...content, steps }) : removeRecord(path);
  await change.catch(ignoreUnusableFolder);
  say?.(`  the last step of \`${other.command}\` was not sent, so run it again if you still want it`);
}
