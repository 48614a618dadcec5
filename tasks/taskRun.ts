import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { lostEndpoint, nodeErrorOf } from "../sdk/chain/rpcErrors";
import { TaskError } from "./taskError";
import type { Command, CommandRecord } from "../sdk/records/commandRecord";
import type { CommandSender } from "../sdk/records/commandSender";
import { RecordError } from "../sdk/records/recordError";
import { printable } from "../sdk/printable";

/** What one run of a task has used and paid for so far. */
export interface TaskRun {
  /** The transactions that have succeeded, oldest first. */
  readonly mined: { readonly what: string; readonly hash: string }[];
  /** The hash of the latest step of a deployment. Those steps are too many to list in `mined`. */
  lastDeployed?: string | undefined;
  /** Undefined outside a task, where nothing is recorded on disk. */
  readonly command: Command | undefined;
  /** The record of the run's steps. Its first session creates it. */
  record?: CommandRecord;
  /** Is opened before the run's first step, or at once if an earlier run may have left a record. */
  sender?: Promise<CommandSender>;
  /** The lowercase addresses of the contracts that the run has called or relies on. */
  readonly used: Set<string>;
  /** Describes a contract of another release that the run has used, if there is one. The session sets it. */
  explainFailure?: () => Promise<string | undefined>;
  /** The text of the latest confirmation that named no call. It describes the next step on layer 2. */
  confirmed?: string | undefined;
  /** How to continue after an error that leaves no record, or instead of resuming from the record. */
  resume?: string;
}

/** Hardhat gives each run of a task its own runtime environment object. */
const runs = new WeakMap<HardhatRuntimeEnvironment, TaskRun>();

const newRun = (command?: Command): TaskRun => ({ command, mined: [], used: new Set() });

/** Returns the run that uses this environment. Outside a task, it returns an empty run that nothing else sees. */
export const runOf = (hre: HardhatRuntimeEnvironment): TaskRun => runs.get(hre) ?? newRun();

/**
 * Runs a task's action, and deletes its record once it has succeeded. If it fails after a transaction has succeeded, the
 * error lists those transactions, because a failed command otherwise looks as if it had paid nothing.
 */
export async function trackRun<Result>(
  hre: HardhatRuntimeEnvironment,
  command: Command,
  action: () => Promise<Result>,
): Promise<Result> {
  const run = newRun(command);
  runs.set(hre, run);
  try {
    const result = await action();
    await run.record?.discard();
    return result;
  } catch (cause) {
    const isKept = (await run.record?.suspend()) === true;
    const error = await withRelease(run, cause instanceof RecordError ? new TaskError(cause.message, cause) : cause);
    if (run.mined.length === 0 && !isKept) throw madePrintable(error);
    throw new TaskError([nodeErrorOf(error).message, ...howToGoOn(run, isKept)].join("\n"), error);
  } finally {
    runs.delete(hre);
  }
}

/** Hardhat prints an unexpected error as it is, and its message may quote a contract or a server. */
function madePrintable(error: unknown): unknown {
  if (!(error instanceof Error) || printable(error.message) === error.message) return error;
  return new TaskError(error.message, error);
}

function howToGoOn({ mined, resume, record }: TaskRun, isKept: boolean): readonly string[] {
  const paid = mined.map(({ what, hash }) => `  ${what}: ${hash}`);
  const resumption =
    "Running the same command again continues it, and repeats no step that is done. To abandon it instead, delete " +
    `${record?.path}.`;
  const advice = isKept ? (resume ?? resumption) : resume;
  return [
    ...(paid.length === 0 ? [] : ["These transactions succeeded before this error:", ...paid]),
    ...(advice === undefined ? [] : [advice]),
  ];
}

/** Adds to an error that a contract belongs to another release, whose responses this one may fail to decode. */
async function withRelease({ explainFailure }: TaskRun, error: unknown): Promise<unknown> {
  const cause = error instanceof TaskError ? error.cause : error;
  if (cause === undefined || cause instanceof RecordError || lostEndpoint(cause) !== undefined) return error;
  const mismatch = await explainFailure?.();
  const { message } = nodeErrorOf(error);
  if (mismatch === undefined || message.includes(mismatch)) return error;
  return new TaskError(`${mismatch}\nThis may have caused the following error.\n${message}`, error);
}
