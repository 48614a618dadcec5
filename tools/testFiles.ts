import { existsSync, readdirSync, statSync } from "node:fs";
import { join, resolve, sep } from "node:path";

/**
 * Returns the absolute paths of the test files in `paths`, searching folders recursively and sorting each folder's
 * files. The search skips subfolders named `e2e`, so end-to-end tests run only if that folder, or something inside it,
 * is passed explicitly.
 */
export function testFilesIn(paths: readonly string[]): string[] {
  return paths.flatMap((given) => {
    const path = resolve(given);
    if (!existsSync(path)) throw new Error(`${given} does not exist: name a test file or a folder of tests`);
    if (!statSync(path).isDirectory()) return [path];
    return readdirSync(path, { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".test.ts") && !file.split(sep).includes("e2e"))
      .sort()
      .map((file) => join(path, file));
  });
}
