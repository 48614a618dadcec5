import type { Session } from "../session";
import { TaskError } from "../taskError";
import { isRevert } from "./submit";

/**
 * Runs steps that are harmless to plan again, and discards the command's record if one of them reverts. The next run
 * then plans from the chain's current state, instead of replaying the reads that led to the revert.
 */
export async function discardIfReverting<Result>(session: Session, steps: () => Promise<Result>): Promise<Result> {
  try {
    return await steps();
  } catch (error) {
    if (isRevert(error instanceof TaskError ? error.cause : error)) await session.record.discard();
    throw error;
  }
}
