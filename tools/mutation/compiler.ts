import { readFileSync } from "node:fs";
import { posix, resolve } from "node:path";
import { loadSolc } from "../compiler/solc";
import { DEFAULT_SETTINGS } from "../compiler/settings";
import type { Mutant } from "./operators";
import type { Target } from "./target";

const ROOT = resolve(__dirname, "../..");

interface Output {
  readonly errors?: readonly { readonly severity: string; readonly formattedMessage: string }[];
  readonly contracts?: Readonly<
    Record<string, Readonly<Record<string, { readonly evm: { readonly bytecode: { readonly object: string } } }>>>
  >;
}

/** Creation bytecode, keyed by contract name. */
export type Codes = ReadonlyMap<string, string>;

/**
 * Optimizer steps for targets that need the optimizer. `cse` is disabled because it takes more than half of the compile
 * time. The other steps together take two thirds of the remaining time.
 */
const MAX_STEPS = {
  orderLiterals: true,
  inliner: true,
  deduplicate: true,
  constantOptimizer: true,
  yul: true,
  cse: false,
};
const NO_STEPS = { enabled: false, details: { peephole: false, jumpdestRemover: false } };

const known = new Map<string, string>();

export function textOf(file: string): string {
  const text = known.get(file) ?? readFileSync(resolve(ROOT, file.startsWith("@") ? "node_modules" : "", file), "utf8");
  known.set(file, text);
  return text;
}

/** Adds a file and its transitive imports to `found`, using `text` as the content of the file `changed`. */
function closure(file: string, changed: string, text: string, found: Record<string, { content: string }>): void {
  if (found[file] !== undefined) return;
  const content = file === changed ? text : textOf(file);
  found[file] = { content };
  for (const match of content.matchAll(/^import\s+(?:[^"]*?from\s+)?"([^"]+)";/gm)) {
    const path = match[1] ?? "";
    closure(path.startsWith(".") ? posix.join(posix.dirname(file), path) : path, changed, text, found);
  }
}

/** Compiles a target's contracts, applying a mutant if one is given. Returns undefined if compilation fails. */
export function compile({ contracts, optimized }: Target, mutant?: Pick<Mutant, "source" | "text">): Codes | undefined {
  const sources: Record<string, { content: string }> = {};
  const outputSelection: Record<string, Record<string, string[]>> = {};
  for (const [name, path] of Object.entries(contracts)) {
    const file = `contracts/${path}`;
    closure(file, `contracts/${mutant?.source}`, mutant?.text ?? "", sources);
    outputSelection[file] = { [name]: ["evm.bytecode.object"] };
  }
  const optimizer = optimized ? { ...DEFAULT_SETTINGS.optimizer, details: MAX_STEPS } : NO_STEPS;
  const settings = { ...DEFAULT_SETTINGS, optimizer, outputSelection };
  const output = JSON.parse(loadSolc().compile(JSON.stringify({ language: "Solidity", sources, settings }))) as Output;
  if (output.errors?.some(({ severity }) => severity === "error") === true) return undefined;
  return new Map(
    Object.entries(contracts).map(([name, path]) => {
      const { object } = output.contracts?.[`contracts/${path}`]?.[name]?.evm.bytecode ?? { object: "" };
      return [name, `0x${object}`];
    }),
  );
}
