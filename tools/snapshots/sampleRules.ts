import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import type { Compiled } from "./views";

const MODULE = "protocol/game/sampleRules.ts";

/**
 * Writes the bytecode of the sample games to a TypeScript module, so that the web app and the site's services can use
 * it without compiling the contracts. With `check`, nothing is written. Returns true if the module was up to date.
 */
export function snapshotSampleRules(contracts: readonly Compiled[], check: boolean): boolean {
  const codes = Object.keys(SAMPLE_CALL_GAS).map(
    (game) => `  ${game}:\n    "${contracts.find(({ name }) => name === game)?.deployedBytecode}",\n`,
  );
  const now = [
    "// Written by `npm run snapshot` from the build.\n",
    'import type { SAMPLE_CALL_GAS } from "./sampleCallGas";\n\n',
    "/** Deployed bytecode of the sample games. */\n",
    `export const SAMPLE_RULES: Readonly<Record<keyof typeof SAMPLE_CALL_GAS, string>> = {\n${codes.join("")}};\n`,
  ].join("");
  const file = resolve(__dirname, "../..", MODULE);
  const isSame = existsSync(file) && readFileSync(file, "utf8") === now;
  console.log(`${MODULE}: ${isSame ? "as before" : "differs from the build"}`);
  if (!check && !isSame) writeFileSync(file, now);
  return isSame;
}
