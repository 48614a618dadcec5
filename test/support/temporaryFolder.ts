import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const folders: string[] = [];

process.once("exit", () => {
  for (const folder of folders) {
    try {
      rmSync(folder, { recursive: true, force: true });
    } catch (error) {
      // Windows does not delete a database that this process still has open.
      if (process.platform !== "win32") throw error;
    }
  }
});

/**
 * Creates an empty folder, which is deleted when this process ends. Returns its real path, because the system's
 * temporary folder is behind a symbolic link on macOS and may have an abbreviated name on Windows.
 */
export function temporaryFolder(prefix: string): string {
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), prefix)));
  folders.push(folder);
  return folder;
}
