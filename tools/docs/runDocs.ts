import { spawnSync } from "node:child_process";
import { join, resolve } from "node:path";
import { readArguments } from "../arguments";
import { isInstalled } from "../installedTools";

// Entry point of `npm run docs`. It installs the site's tools, generates the reference, and serves the site. With the
// argument `build`, it writes the site to `dist/docs` instead of serving it.

const ROOT = resolve(__dirname, "../..");
const DOCS = join(ROOT, "docs");
const VITEPRESS = join(DOCS, "node_modules/vitepress/bin/vitepress.js");

/** Announces a step and runs it. If it fails, this process exits with its code. */
function step(title: string, run: () => { readonly status: number | null }): void {
  console.log(`${title}...`);
  const { status } = run();
  if (status !== 0) process.exit(status ?? 1);
}

const node = (...args: readonly string[]) => spawnSync(process.execPath, args, { cwd: ROOT, stdio: "inherit" });

function main(): void {
  const { subjects, options } = readArguments({ port: 7_470 }, ["build"]);
  if (!isInstalled(DOCS)) {
    // Run npm through a shell, because it is a batch file on Windows.
    step("Installing the site's tools", () => spawnSync("npm ci", { cwd: DOCS, stdio: "inherit", shell: true }));
  }
  step("Generating the reference", () => node("--require", "hardhat/register", "tools/reference/writeReference.ts"));
  if (subjects.includes("build")) step("Building the site in dist/docs", () => node(VITEPRESS, "build", DOCS));
  else step("Starting the site", () => node(VITEPRESS, "dev", DOCS, "--port", `${options.port}`));
}

main();
