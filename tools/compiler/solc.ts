import { createRequire } from "node:module";
import { setFlagsFromString } from "node:v8";

/** The part of the package `solc` that is used. */
export interface Solc {
  version(): string;
  /** Compiles standard JSON to standard JSON. */
  compile(input: string, callbacks?: { readonly import: (path: string) => { readonly contents: string } }): string;
}

interface FunctionTable {
  readonly length: number;
  get(index: number): unknown;
  set(index: number, entry: unknown): void;
}

declare const WebAssembly: { readonly Table: { readonly prototype: FunctionTable } };

/** Work after which V8 optimises a function. With its default, optimising takes as long as a small compilation. */
const TIERING_BUDGET = 50_000_000;

/**
 * Loads the compiler. Its WebAssembly asks its function table at every call that may throw, which takes a quarter of
 * its time: that table gets a cache.
 */
export function loadSolc(): Solc {
  setFlagsFromString(`--wasm-tiering-budget=${TIERING_BUDGET}`);
  const { prototype } = WebAssembly.Table;
  const { get, set } = prototype;
  // The package does not export its table, but uses it while it loads.
  prototype.get = function (this: FunctionTable, first) {
    const entries = Array.from({ length: this.length });
    this.get = (index) => (entries[index] ??= get.call(this, index));
    this.set = (index, entry) => {
      entries[index] = undefined;
      set.call(this, index, entry);
    };
    return this.get(first);
  };
  try {
    return createRequire(__filename)("solc") as Solc;
  } finally {
    prototype.get = get;
  }
}
