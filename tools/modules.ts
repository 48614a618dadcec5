import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

/**
 * Returns the folder of the module that contains a source. Both paths are relative to `contracts`, so the result is
 * `staking` for a core module and `apps/polls` for an application.
 */
export const moduleFolderOf = (source: string): string =>
  source
    .split("/")
    .slice(0, source.startsWith("apps/") ? 2 : 1)
    .join("/");

/** Returns the name of the module that contains a source, such as `staking` or `polls`. */
export const moduleOf = (source: string): string => moduleFolderOf(source).replace(/^apps\//, "");

/** Returns the path of a file in each application's folder below `parent`, for the applications that have it. */
export const appFiles = (parent: string, name: string): readonly string[] =>
  readdirSync(parent)
    .sort()
    .map((app) => join(parent, app, name))
    .filter((path) => existsSync(path));

/** Returns the path of a file in each folder of `tools/apps` that has it. */
export const appToolFiles = (name: string): readonly string[] => appFiles(join(__dirname, "apps"), name);
