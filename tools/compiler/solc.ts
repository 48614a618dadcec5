import { createRequire } from "node:module";
import { setFlagsFromString } from "node:v8";

/** The subset of the `solc` package's API that this project uses. */
export interface Solc {
  version(): string;
  /** Compiles standard JSON input and returns standard JSON output. */
  compile(input: string, callbacks?: { readonly import: (path: string) => { readonly contents: string } }): string;
}

interface FunctionTable {
  readonly length: number;
  get(index: number): unknown;
  set(index: number, entry: unknown): void;
}

declare const WebAssembly: { readonly Table: { readonly prototype: FunctionTable } };

/**
 * How much a WebAssembly function must execute before V8 optimizes it. With V8's default, the optimization takes as
 * long as a small Solidity compilation.
 */
const TIERING_BUDGET = 50_000_000;

/**
 * Loads solc and adds a cache to its WebAssembly function table. The compiler looks up that table for every call that
 * may throw, which takes a quarter of its running time without the cache.
 */
export function loadSolc(): Solc {
  setFlagsFromString(`--wasm-tiering-budget=${TIERING_BUDGET}`);
  const { prototype } = WebAssembly.Table;
  const { get, set } = prototype;
  // The package does not export its table, so intercept the first lookup that it makes while loading.
  prototype.get = function (this: FunctionTable, first) {
    const entries = Array.from({ length: this.length });
    this.get = (index) => {
      entries[index] ??= get.call(this, index);
      return entries[index];
    };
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
