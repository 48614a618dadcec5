import { open } from "node:fs/promises";

/**
 * Flushes a folder to disk, so that a file created or renamed in it survives a power loss. Needs Node.
 *
 * On Windows this does nothing, because Node cannot flush a folder there. A rename is still atomic, but a power loss
 * may undo the most recent one.
 */
export async function syncFolder(folder: string): Promise<void> {
  if (process.platform === "win32") return;
  const handle = await open(folder, "r");
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
