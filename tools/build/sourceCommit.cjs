const { spawnSync } = require("node:child_process");
const { existsSync } = require("node:fs");
const { join } = require("node:path");

/** @type {typeof import("./sourceCommit.cjs").sourceCommit} */
function sourceCommit(root) {
  if (process.env.SOURCE_COMMIT) return process.env.SOURCE_COMMIT;
  // Without this check, sources that were unpacked inside another repository would get that repository's commit.
  if (!existsSync(join(root, ".git"))) return undefined;
  /** @param {string[]} args */
  const git = (...args) => spawnSync("git", ["--no-optional-locks", ...args], { cwd: root, encoding: "utf8" });
  const head = git("rev-parse", "HEAD");
  if (head.status !== 0) return undefined;
  const isModified = git("status", "--porcelain", "--untracked-files=no").stdout !== "";
  return `${head.stdout.slice(0, 12)}${isModified ? "-dirty" : ""}`;
}

module.exports = { sourceCommit };
