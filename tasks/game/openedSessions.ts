import { otherRecords } from "../../sdk/records/otherRecords";
import { removeRecord, type Step } from "../../sdk/records/recordFile";
import type { Session } from "../session";
import { runOf } from "../taskRun";

/** Makes every later error of the task say how to go on with the session that it has opened. */
export function adviseToContinue({ hre }: Session, id: bigint | number): void {
  runOf(hre).resume =
    `The session is open. To go on with it, run the same command again, or use --session ${id} instead of --game. ` +
    "Neither pays a second wager.";
}

/**
 * Deletes the record of an interrupted command that opened a session, so that this command opens a new one when it runs
 * again. Call it once the player has left that session or has played it to the end.
 * @param hasOpened Returns true for the step that opened the session.
 */
export async function forgetOpener({ record }: Session, hasOpened: (step: Step) => boolean): Promise<void> {
  for (const { path, steps } of await otherRecords(record.path)) {
    if (steps.some(hasOpened)) await removeRecord(path);
  }
}
