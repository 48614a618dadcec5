import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { runRecord, type Run } from "../runRecord";
import { testFilesIn } from "../testFiles";

/** The gas that the tests' transactions of one kind used, including their intrinsic gas. */
export interface GasUsage {
  readonly calls: number;
  readonly average: number;
  readonly max: number;
}

export interface GasRun extends Run {
  /** Keyed by the contract's name. */
  readonly deployments: Readonly<Record<string, GasUsage>>;
  /** Keyed by `Contract.function`. Overloads share one entry. */
  readonly functions: Readonly<Record<string, GasUsage>>;
}

// Gas varies with timestamps, hashes and random inputs.
export const GAS_RECORD = runRecord<GasRun>("gas", ["deployments", "functions"]);

/** The part of the gas reporter's data that is recorded. `gasData` has the gas used by each transaction. */
interface Measured {
  readonly deployments: readonly { readonly name: string; readonly gasData: readonly number[] }[];
  readonly methods: Readonly<
    Record<string, { readonly contract: string; readonly method: string; readonly gasData: readonly number[] }>
  >;
}

/** The arguments of Hardhat's `test` task. */
export interface TestSelection {
  readonly testFiles: readonly string[];
  readonly noCompile: boolean;
  readonly grep?: string;
}

/** Returns true if the arguments select exactly the tests in `test/contracts`, on a build of the current sources. */
export function isCompleteRun(root: string, { testFiles, noCompile, grep }: TestSelection): boolean {
  if (noCompile || grep !== undefined) return false;
  return isDeepStrictEqual(new Set(testFilesIn(testFiles)), new Set(testFilesIn([join(root, "test/contracts")])));
}

function usageByName(samples: readonly (readonly [string, readonly number[]])[]): Record<string, GasUsage> {
  const names = new Set(samples.filter(([, gas]) => gas.length > 0).map(([name]) => name));
  const entries = [...names].sort().map((name) => {
    const used = samples.flatMap(([other, gas]) => (other === name ? gas : []));
    const total = used.reduce((sum, gas) => sum + gas, 0);
    const max = used.reduce((highest, gas) => Math.max(highest, gas), 0);
    return [name, { calls: used.length, average: Math.round(total / used.length), max }] as const;
  });
  return Object.fromEntries(entries);
}

/** Summarizes the measurements of a passing test run, for the contracts that `isProduction` accepts. */
export function gasRunOf({ deployments, methods }: Measured, isProduction: (contract: string) => boolean): GasRun {
  const created = deployments.filter(({ name }) => isProduction(name));
  const called = Object.values(methods).filter(({ contract }) => isProduction(contract));
  return {
    passed: true,
    deployments: usageByName(created.map(({ name, gasData }) => [name, gasData])),
    functions: usageByName(called.map(({ contract, method, gasData }) => [`${contract}.${method}`, gasData])),
  };
}
