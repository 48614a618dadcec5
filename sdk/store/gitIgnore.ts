import { spawnSync } from "node:child_process";
import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, matchesGlob, resolve } from "node:path";

// Keys, passwords and run-time data are often written inside the user's own Git project, where `git add .` would commit
// them. A folder that we create therefore ignores its whole content. In the user's own folders, we list our files.

export const IGNORE_FILE = ".gitignore";

const HEADING = "# COS GameNet keeps secrets or local data here, which must not be committed.";
const IGNORE_EVERYTHING = `${HEADING}\n*\n`;
const READ_AND_WRITE = 0o666;
const GIT_TIMEOUT_MS = 10_000;

/**
 * Creates a folder that holds none of the user's own files, and makes Git ignore everything in it.
 * @param mode The permissions of the folders that this creates.
 */
export function createIgnoredFolder(folder: string, mode?: number): void {
  mkdirSync(folder, { recursive: true, mode });
  const file = join(folder, IGNORE_FILE);
  if (existsSync(file)) return addPattern(file, "*");
  const fileMode = mode === undefined ? undefined : mode & READ_AND_WRITE;
  appendFileSync(file, IGNORE_EVERYTHING, { mode: fileMode, flush: true });
}

/**
 * Makes Git ignore a file or a folder. Call it before writing there. It never throws, because a server must also start
 * if it cannot write next to its data.
 *
 * If folders above the path are missing, it creates the outermost one as an ignored folder. Otherwise, it appends the
 * name to the `.gitignore` next to the path, unless the user's rules already cover it.
 * @param path Its last part may contain the wildcard `*`.
 * @param mode The permissions of a folder that this creates.
 */
export function keepOutOfGit(path: string, mode?: number): void {
  const target = resolve(path);
  const folders = foldersAbove(target);
  const top = folders.findIndex((folder) => existsSync(join(folder, ".git")));
  const isInRepository = top >= 0;
  try {
    // The rules outside a repository do not apply in it.
    const ruling = isInRepository ? folders.slice(0, top + 1) : folders;
    if (ruling.some(ignoresEverything)) return;
    const missing = folders.findLast((folder) => !existsSync(folder));
    if (missing !== undefined) return createIgnoredFolder(missing, mode);
    const isExposed = isInRepository ? !isIgnored(target) : mayBecomeRepository(folders);
    if (isExposed) addPattern(join(dirname(target), IGNORE_FILE), patternOf(basename(target)));
  } catch (error) {
    if (!isInRepository) return;
    process.emitWarning(`Cannot make Git ignore ${path}, so add it to your ${IGNORE_FILE}. ${String(error)}`);
  }
}

/** Returns the folders that contain a path, from the innermost to the root. */
function foldersAbove(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...foldersAbove(parent)];
}

const textOf = (file: string): string => (existsSync(file) ? readFileSync(file, "utf8") : "");

const ignoresEverything = (folder: string): boolean => textOf(join(folder, IGNORE_FILE)).startsWith(IGNORE_EVERYTHING);

/** True if the working directory is among the folders, because people often run `git init` there later. */
function mayBecomeRepository(folders: readonly string[]): boolean {
  // A service without a working directory runs in the file system's root.
  return folders.slice(0, -1).includes(process.cwd());
}

/** Asks Git whether a rule covers the path. Returns false if Git is not installed. */
function isIgnored(path: string): boolean {
  const args = ["check-ignore", "--quiet", "--no-index", `./${basename(path)}`];
  return spawnSync("git", args, { cwd: dirname(path), stdio: "ignore", timeout: GIT_TIMEOUT_MS }).status === 0;
}

/** Returns the pattern that matches a name only in the folder of its `.gitignore`. */
const patternOf = (name: string): string => `/${name.replace(/[\\?[ ]/g, "\\$&")}`;

/** Appends a pattern unless the file has it. It never rewrites the file, so the user's own lines cannot be lost. */
function addPattern(file: string, pattern: string): void {
  const text = textOf(file);
  const lines = text.split(/\r?\n/);
  // Git may be unable to confirm the user's own rule for the same name, for example because it is not installed.
  const name = pattern.replace(/^\//, "");
  const hasException = lines.some((line) => line.startsWith("!") && matchesGlob(name, basename(line.slice(1))));
  const isCovered = lines.includes(name) && !hasException;
  if (lines.includes(pattern) || isCovered) return;
  const lineEnd = text === "" || text.endsWith("\n") ? "" : "\n";
  const heading = lines.includes(HEADING) ? "" : `${HEADING}\n`;
  appendFileSync(file, `${lineEnd}${heading}${pattern}\n`, { flush: true });
}
