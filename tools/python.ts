import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The oldest version of Python with which Slither and Halmos may run. */
export const PYTHON_VERSION = readFileSync(join(__dirname, "../.python-version"), "utf8").trim();

/** Returns true if `python3` is on the PATH, and is {@link PYTHON_VERSION} or later. */
export function hasPython(): boolean {
  const check = `import sys; sys.exit(sys.version_info < (${PYTHON_VERSION.replace(".", ", ")}))`;
  return spawnSync("python3", ["-c", check]).status === 0;
}
