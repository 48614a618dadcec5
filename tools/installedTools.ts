import { existsSync, statSync } from "node:fs";
import { join } from "node:path";

/**
 * Returns true if npm has installed the packages of `folder` since its lockfile last changed. Large tools that few
 * commands need have their own `package.json`, so that the main `npm ci` stays small.
 */
export function isInstalled(folder: string): boolean {
  const installed = join(folder, "node_modules/.package-lock.json");
  return existsSync(installed) && statSync(installed).mtimeMs >= statSync(join(folder, "package-lock.json")).mtimeMs;
}
