import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const ROOT = resolve(__dirname, "../..");
const SOURCE = "sdk/rules/engine/assembly/evm.ts";
const MODULE = "sdk/rules/engine/evmModule.ts";
const OPTIONS = ["-O3", "--noAssert", "--runtime", "stub", "--use", "abort="];

/**
 * Compiles the EVM that runs game rules to WebAssembly, and embeds it as hex in a TypeScript module. This works with any
 * bundler and needs no file loading at run time, and hex compresses better than base64. With `check`, nothing is
 * written. Returns true if the module was up to date.
 */
export function snapshotRulesEvm(check: boolean): boolean {
  const now = evmModule(compileRulesEvm());
  const file = join(ROOT, MODULE);
  const isSame = existsSync(file) && readFileSync(file, "utf8") === now;
  console.log(`${MODULE}: ${isSame ? "as before" : `differs from ${SOURCE}`}`);
  if (!check && !isSame) writeFileSync(file, now);
  return isSame;
}

/**
 * Compiles the EVM and returns the WebAssembly binary.
 * @throws If the binary has no jump table, because dispatching opcodes through comparisons is slow.
 */
function compileRulesEvm(): Buffer {
  const folder = mkdtempSync(join(tmpdir(), "rules-evm-"));
  const [binary, text] = [join(folder, "evm.wasm"), join(folder, "evm.wat")];
  try {
    const compiler = require.resolve("assemblyscript/bin/asc.js");
    execFileSync(process.execPath, [compiler, SOURCE, ...OPTIONS, "-o", binary, "-t", text], { cwd: ROOT });
    if (!readFileSync(text, "utf8").includes("br_table")) {
      throw new Error(
        `${SOURCE}: the compiled WebAssembly has no jump table (br_table), which the opcode switch in run() needs ` +
          "to be fast",
      );
    }
    return readFileSync(binary);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Returns the source of the generated module, already formatted. The constant has an explicit type so that declaration
 * files do not repeat its value.
 */
function evmModule(binary: Buffer): string {
  return [
    "// Written by `npm run snapshot` from `assembly`.",
    "export const EVM_MODULE: string =",
    `  "0x${binary.toString("hex")}";`,
    "",
  ].join("\n");
}
