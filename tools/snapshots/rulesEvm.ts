import { execFileSync } from "node:child_process";
import { existsSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const ROOT = resolve(__dirname, "../..");
const OPTIONS = ["-O3", "--noAssert", "--runtime", "stub", "--use", "abort="];

/** A WebAssembly module, and the TypeScript file and constant that embed it. */
interface Target {
  readonly source: string;
  readonly file: string;
  readonly constant: string;
  readonly options: readonly string[];
  /** An instruction without which the module would be slow. */
  readonly needs: string;
}

/** The hasher is a separate module, so that browsers need neither its code nor vector instructions. */
const TARGETS: readonly Target[] = [
  {
    source: "sdk/rules/engine/assembly/evm.ts",
    file: "sdk/rules/engine/evmModule.ts",
    constant: "EVM_MODULE",
    options: [],
    needs: "br_table",
  },
  {
    source: "sdk/rules/engine/assembly/pairs.ts",
    file: "sdk/rules/engine/pairsModule.ts",
    constant: "PAIRS_MODULE",
    options: ["--enable", "simd"],
    needs: "v128.xor",
  },
];

/**
 * Compiles the EVM that runs game rules and the hasher of the state tree to WebAssembly, and embeds each as hex in a
 * TypeScript module. This works with any bundler and needs no file loading at run time, and hex compresses better than
 * base64. With `check`, nothing is written. Returns true if the modules were up to date.
 */
export function snapshotRulesEvm(check: boolean): boolean {
  return !TARGETS.map((target) => snapshotTarget(target, check)).includes(false);
}

function snapshotTarget(target: Target, check: boolean): boolean {
  const now = moduleOf(target, compile(target));
  const file = join(ROOT, target.file);
  const isSame = existsSync(file) && readFileSync(file, "utf8") === now;
  console.log(`${target.file}: ${isSame ? "as before" : `differs from ${target.source}`}`);
  if (!check && !isSame) writeFileSync(file, now);
  return isSame;
}

/**
 * Compiles a module and returns the WebAssembly binary.
 * @throws If the binary lacks the instruction that it needs to be fast.
 */
function compile({ source, options, needs }: Target): Buffer {
  using folder = mkdtempDisposableSync(join(tmpdir(), "rules-evm-"));
  const binary = join(folder.path, "module.wasm");
  const text = join(folder.path, "module.wat");
  const compiler = require.resolve("assemblyscript/bin/asc.js");
  execFileSync(process.execPath, [compiler, source, ...OPTIONS, ...options, "-o", binary, "-t", text], { cwd: ROOT });
  if (!readFileSync(text, "utf8").includes(needs)) {
    throw new Error(`${source}: the compiled WebAssembly has no ${needs} instruction, which it needs to be fast`);
  }
  return readFileSync(binary);
}

/**
 * Returns the source of the generated module, already formatted. The constant has an explicit type so that declaration
 * files do not repeat its value.
 */
function moduleOf({ constant }: Target, binary: Buffer): string {
  return [
    "// Written by `npm run snapshot` from `assembly`.",
    `export const ${constant}: string =`,
    `  "0x${binary.toString("hex")}";`,
    "",
  ].join("\n");
}
