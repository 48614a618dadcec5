import { execFile } from "node:child_process";
import { cpSync, existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { temporaryFolder } from "../temporaryFolder";

const ROOT = resolve(__dirname, "../../..");

/** Returns the environment of a user's terminal, without what npm and Hardhat have set for the tests. */
export function userEnvironment(): NodeJS.ProcessEnv {
  const isOfTests = (name: string): boolean =>
    /^(npm_(?!config_registry)|HARDHAT_|TS_NODE_|INIT_CWD$|NODE_OPTIONS$)/.test(name);
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !isOfTests(name)));
}

/**
 * Runs a program as a user would, and returns its output. It must not block, because a browser test's process also
 * serves the RPC endpoint of its network.
 */
export async function run(folder: string, program: string, ...args: readonly string[]): Promise<string> {
  const running = promisify(execFile)(program, args, { cwd: folder, env: userEnvironment() });
  running.child.stdin?.end();
  return (await running).stdout;
}

/** Runs `npm install` in a folder, which need not have a `package.json` yet. */
export async function install(folder: string, ...specs: readonly string[]): Promise<void> {
  await run(folder, "npm", "install", "--prefix", folder, "--no-audit", "--no-fund", "--prefer-offline", ...specs);
}

let packed: Promise<string> | undefined;

/** Packs the working tree with `npm run pack:sdk`, and returns the tarball's path. The tests of a process share it. */
export function tarball(): Promise<string> {
  packed ??= run(ROOT, "npm", "run", "--silent", "pack:sdk", temporaryFolder("tarball-")).then((path) => path.trim());
  return packed;
}

let committed: Promise<string> | undefined;

/** Returns the URL of a local Git repository that has the working tree. The tests of a process share it. */
export function gitUrl(): Promise<string> {
  committed ??= commitWorkingTree();
  return committed;
}

async function commitWorkingTree(): Promise<string> {
  const folder = temporaryFolder("repository-");
  const listed = await run(ROOT, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard");
  const files = listed.split("\0").filter((file) => file !== "" && existsSync(join(ROOT, file)));
  for (const file of files) cpSync(join(ROOT, file), join(folder, file));
  await run(folder, "git", "init", "--quiet");
  await run(folder, "git", "add", "--all", "--force");
  const author = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgSign=false"];
  await run(folder, "git", ...author, "commit", "--quiet", "--message", "Working tree");
  return `git+${pathToFileURL(folder).href}`;
}
