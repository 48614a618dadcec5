import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { FolderLock } from "../../sdk/store/folderLock";
import { DeploymentError } from "../deploymentError";

/**
 * Prevents two tasks on this machine from writing the same deployment file or deploying from the same account.
 * A lock left behind by a killed process is taken over.
 */
export async function withDeploymentLock<Result>(path: string, action: () => Promise<Result>): Promise<Result> {
  await mkdir(dirname(path), { recursive: true });
  const lock = await FolderLock.take(`${path}.lock`);
  if (lock === undefined) {
    throw new DeploymentError(`Another task is writing to ${path}. Wait for it to finish, then try again.`);
  }
  try {
    return await action();
  } finally {
    await lock.release();
  }
}
