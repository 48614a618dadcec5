import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { fileDeploymentStore, type DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { withDeploymentLock } from "../deploy/deploymentFile/deploymentLock";
import { keepOutOfGit } from "../sdk/store/gitIgnore";
import { currentDryRun, isDryRun } from "./dryRun/dryRun";

// Tasks change files only through this module, so that a dry run changes none.

interface WriteOptions {
  /** Fails if the file exists. */
  readonly isNew?: boolean;
  /** Hides the file from other users and from Git, and flushes it to disk. */
  readonly isSecret?: boolean;
  readonly createsFolder?: boolean;
}

/**
 * Calls `change`, unless this is a dry run, which only mentions it.
 * @param action Completes the sentence "It would".
 */
export async function changeFiles(action: string, change: () => Promise<void>): Promise<void> {
  const dryRun = currentDryRun();
  if (dryRun === undefined) await change();
  else dryRun.addAction(action);
}

export function writeTaskFile(
  path: string,
  content: string | Uint8Array | Iterable<string>,
  options: WriteOptions = {},
): Promise<void> {
  const { isNew = false, isSecret = false, createsFolder = false } = options;
  return changeFiles(`write ${path}`, async () => {
    if (createsFolder) await mkdir(dirname(path), { recursive: true });
    if (isSecret) keepOutOfGit(path);
    await writeFile(path, content, { flag: isNew ? "wx" : "w", ...(isSecret && { mode: 0o600, flush: true }) });
  });
}

/** Deletes a file if it exists. */
export const removeTaskFile = (path: string): Promise<void> =>
  changeFiles(`delete ${path}`, () => rm(path, { force: true }));

export const saveDeploymentFile = (path: string, deploymentFile: DeploymentFile): Promise<void> =>
  changeFiles(`update ${path}`, () => fileDeploymentStore(path).save(deploymentFile));

/** Holds a deployment file's lock during `action`. A dry run needs none. */
export const lockingDeployment = <Result>(path: string, action: () => Promise<Result>): Promise<Result> =>
  isDryRun() ? action() : withDeploymentLock(path, action);
