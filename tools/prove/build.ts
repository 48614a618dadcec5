import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DEFAULT_SETTINGS } from "../compiler/settings";
import { DATA, ROOT, SOLC, mustRun } from "./programs";
import type { Method, Suite } from "./suites";

/**
 * Returns `foundry.toml`. Proofs use the optimizer settings of the real build. Campaigns run without the optimizer,
 * which would take longer than a short campaign itself.
 */
function configOf(method: Method): string {
  return `[profile.default]
src = "test/proofs/${method}"
test = "test/proofs/${method}"
libs = []
remappings = ["@openzeppelin/contracts/=openzeppelin/"]
auto_detect_remappings = false
solc = ${JSON.stringify(SOLC)}
offline = true
evm_version = "${DEFAULT_SETTINGS.evmVersion}"
optimizer = ${method === "symbolic"}
optimizer_runs = ${DEFAULT_SETTINGS.optimizer.runs}
${method === "symbolic" ? 'ast = true\nextra_output = ["storageLayout", "metadata"]' : ""}
code_size_limit = 1000000
gas_limit = 100000000000
fs_permissions = [{ access = "write", path = "./" }]

[lint]
lint_on_build = false

[invariant]
fail_on_revert = true
show_metrics = false
# Actions draw their arguments from a seed, so values from the contracts would not help the fuzzer.
dictionary_weight = 0
include_storage = false
include_push_bytes = false
`;
}

/**
 * Compiles suites in a Foundry project under `.data/prove`, and returns the project's folder. The project has its own
 * copy of the sources, so that a planted bug never touches the checkout. Forge recompiles only what has changed.
 *
 * @param planted Sources that replace those of the checkout, by path.
 */
export function build(method: Method, suites: readonly Suite[], planted?: ReadonlyMap<string, string>): string {
  const folder = join(DATA, planted === undefined ? method : `${method}-planted`);
  mkdirSync(folder, { recursive: true });
  const copies = {
    contracts: "contracts",
    "test/proofs": "test/proofs",
    openzeppelin: "node_modules/@openzeppelin/contracts",
  };
  for (const [to, from] of Object.entries(copies)) {
    rmSync(join(folder, to), { recursive: true, force: true });
    cpSync(join(ROOT, from), join(folder, to), { recursive: true, filter: (path) => !path.endsWith(".json") });
  }
  for (const [file, source] of planted ?? []) writeFileSync(join(folder, file), source);
  writeFileSync(join(folder, "foundry.toml"), configOf(method));
  console.log(`Compiling test/proofs/${method}${planted === undefined ? "" : " with the planted bugs"}...`);
  mustRun("The compilation failed.", "forge", ["build", ...suites.map(({ file }) => file)], { cwd: folder });
  return folder;
}
