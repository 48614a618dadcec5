import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { FolderLock } from "../../sdk/store/folderLock";
import { DeploymentError } from "../deploymentError";

/**
 * Keeps two tasks on this machine from writing the same record, and two deployments from sending as the same account. What a
 * killed one has left is taken over.
 */
export async function withDeploymentLock<Result>(path: string, action: () => Promise<Result>): Promise<Result> {
  await mkdir(dirname(path), { recursive: true });
  const lock = await FolderLock.take(`${path}.lock`);
  if (lock === undefined) throw new DeploymentError(`another task writes ${path} already: wait until it has ended`);
  try {
    return await action();
  } finally {
    await lock.release();
  }
}
