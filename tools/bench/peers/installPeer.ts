import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createIgnoredFolder } from "../../../sdk/store/gitIgnore";

/**
 * Installs a peer's packages into a folder of their own unless they are there, and returns that folder.
 * @param remedy What to do if npm fails.
 */
export function installPeer(name: string, dependencies: Readonly<Record<string, string>>, remedy = ""): string {
  const folder = resolve(__dirname, "../../../.data", name);
  // npm writes this file last.
  if (existsSync(join(folder, "node_modules/.package-lock.json"))) return folder;
  console.log(`Installing ${name} into ${folder}...`);
  createIgnoredFolder(folder);
  writeFileSync(join(folder, "package.json"), JSON.stringify({ private: true, dependencies }));
  const args = ["install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel", "error"];
  if (spawnSync("npm", args, { cwd: folder, stdio: "inherit" }).status !== 0) {
    throw new Error(`npm could not install ${name}. ${remedy}`);
  }
  return folder;
}
