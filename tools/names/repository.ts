import { readFileSync, readdirSync } from "node:fs";
import { join, posix, resolve } from "node:path";

export const ROOT = resolve(__dirname, "../..");

/** Reads a file, given its path from the repository's root. */
export const readText = (path: string): string => readFileSync(join(ROOT, path), "utf8");

/** Returns the paths of the files in a folder and its subfolders, without installed packages and hidden folders. */
export function filesIn(folder: string): readonly string[] {
  const entries = readdirSync(join(ROOT, folder), { withFileTypes: true });
  return entries
    .filter(({ name }) => name !== "node_modules" && !name.startsWith("."))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      return entry.isDirectory() ? filesIn(path) : [path];
    });
}
