import { mkdir, readFile, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { programCommand } from "../../runtime/hints";
import { FolderLock } from "../../sdk/store/folderLock";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { DeploymentError } from "../deploymentError";
import type { TrialPaths } from "./trialNetwork";

/** What `npm run trial` writes to `TrialPaths.running` once it relays messages. */
export interface RunningTrial {
  readonly pid: number;
  /** The RPC URL of the second chain. */
  readonly rpcUrl: string;
  /** The path of the second chain's deployment file. */
  readonly deployment: string;
}

const readRunning = ({ running }: TrialPaths): Promise<RunningTrial | undefined> =>
  readFile(running, "utf8")
    .then((text) => JSON.parse(text) as RunningTrial)
    .catch(() => undefined);

/** Returns the trial that is relaying messages, or undefined if none is. A file left by a killed process is ignored. */
export async function findRunningTrial(paths: TrialPaths): Promise<RunningTrial | undefined> {
  const running = await readRunning(paths);
  if (running === undefined) return undefined;
  const lock = await FolderLock.take(paths.lock);
  await lock?.release();
  return lock === undefined ? running : undefined;
}

/**
 * Runs `action` while no other command deploys, runs or ends the same trial.
 * @throws `DeploymentError` if another command does.
 */
export async function withTrialLock<Result>(paths: TrialPaths, action: () => Promise<Result>): Promise<Result> {
  keepOutOfGit(paths.lock, 0o700);
  await mkdir(dirname(paths.lock), { recursive: true, mode: 0o700 });
  const lock = await FolderLock.take(paths.lock);
  if (lock === undefined) {
    const running = await readRunning(paths);
    const holder =
      running === undefined ? "another command" : `\`${programCommand("trial")}\` (process ${running.pid})`;
    throw new DeploymentError(`This trial is in use by ${holder}. Stop it with Ctrl-C, or wait for it to finish.`);
  }
  try {
    await rm(paths.running, { force: true });
    return await action();
  } finally {
    await lock.release();
  }
}
