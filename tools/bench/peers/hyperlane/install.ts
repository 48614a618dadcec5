import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createIgnoredFolder } from "../../../../sdk/store/gitIgnore";

/**
 * The release of `@hyperlane-xyz/sdk`, which pins the contracts. Later SDKs leave the relayer to
 * `@hyperlane-xyz/relayer`, whose dependencies npm could not resolve at version 4.0.2.
 */
export const HYPERLANE_VERSION = "20.1.0";
const DEPENDENCIES = { "@hyperlane-xyz/sdk": HYPERLANE_VERSION, ethers: "5.8.0" };

/** Installs Hyperlane's packages into a folder of their own unless they are there, and returns that folder. */
export function installHyperlane(): string {
  const folder = resolve(__dirname, `../../../../.data/hyperlane-${HYPERLANE_VERSION}`);
  // npm writes this file last.
  if (existsSync(join(folder, "node_modules/.package-lock.json"))) return folder;
  console.log(`Installing Hyperlane ${HYPERLANE_VERSION} into ${folder}...`);
  createIgnoredFolder(folder);
  writeFileSync(join(folder, "package.json"), JSON.stringify({ private: true, dependencies: DEPENDENCIES }));
  const args = ["install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel", "error"];
  if (spawnSync("npm", args, { cwd: folder, stdio: "inherit" }).status !== 0) {
    throw new Error("npm could not install Hyperlane. Pass --only-ours to measure without it.");
  }
  return folder;
}
