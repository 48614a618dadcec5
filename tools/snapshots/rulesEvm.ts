import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const ROOT = resolve(__dirname, "../..");
const SOURCE = "sdk/rules/engine/assembly/evm.ts";
const MODULE = "sdk/rules/engine/evmModule.ts";
const OPTIONS = ["-O3", "--noAssert", "--runtime", "stub", "--use", "abort="];

/**
 * Compiles the EVM for rules to WebAssembly, as text in a module: any bundler takes it, and nothing is loaded at run time.
 * With `check` nothing is written. True if it was as before.
 */
export function snapshotRulesEvm(check: boolean): boolean {
  const now = evmModule(compileRulesEvm());
  const file = join(ROOT, MODULE);
  const isSame = existsSync(file) && readFileSync(file, "utf8") === now;
  console.log(`${MODULE}: ${isSame ? "as before" : `differs from ${SOURCE}`}`);
  if (!check && !isSame) writeFileSync(file, now);
  return isSame;
}

/** Returns the WebAssembly. Throws if instructions are found by comparisons instead of a jump table, which is slow. */
function compileRulesEvm(): Buffer {
  const folder = mkdtempSync(join(tmpdir(), "rules-evm-"));
  const [binary, text] = [join(folder, "evm.wasm"), join(folder, "evm.wat")];
  try {
    const compiler = require.resolve("assemblyscript/bin/asc.js");
    execFileSync(process.execPath, [compiler, SOURCE, ...OPTIONS, "-o", binary, "-t", text], { cwd: ROOT });
    if (!readFileSync(text, "utf8").includes("br_table")) throw new Error(`${SOURCE}: run has no jump table`);
    return readFileSync(binary);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The module's text, as the formatter would have it. Has a type, so that declarations do not repeat the text. */
function evmModule(binary: Buffer): string {
  return [
    "// Written by `npm run snapshot` from `assembly`.",
    "export const EVM_MODULE: string =",
    `  "${binary.toString("base64")}";`,
    "",
  ].join("\n");
}
