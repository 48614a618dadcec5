import { readFileSync, readdirSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { createBackup, type BackupOptions, type BackupPlan } from "../../runtime/backup/createBackup";
import { restoreBackup } from "../../runtime/backup/restoreBackup";
import { temporaryFolder } from "./temporaryFolder";

/** Options for backups in tests, with a key derivation that takes no time. */
export const BACKUP = { password: "sixteen characters", cost: 1, signal: new AbortController().signal } as const;

/** Writes a backup into a new folder, and returns its path. */
export async function backUp(plan: BackupPlan, options: Partial<BackupOptions> = {}): Promise<string> {
  const file = join(temporaryFolder("backups-"), "test.backup");
  await createBackup(plan, file, { ...BACKUP, ...options });
  return file;
}

/** Restores a backup into an empty folder, and returns the path of the configuration file. */
export async function restoreElsewhere(file: string, program: BackupPlan["program"] = "relayer"): Promise<string> {
  const config = join(temporaryFolder("restored-"), `${program}.yaml`);
  await restoreBackup(file, { ...BACKUP, program, config });
  return config;
}

/** Returns the content of each file below a folder, by its relative path. */
export function filesIn(folder: string): Record<string, string> {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) =>
    statSync(join(folder, name)).isFile(),
  );
  return Object.fromEntries(
    files.map((name) => [name.replaceAll(sep, "/"), readFileSync(join(folder, name), "latin1")]),
  );
}
