import { EventEmitter } from "node:events";
import { readFileSync } from "node:fs";
import hre from "hardhat";
import { TASK_COMPILE, TASK_COMPILE_SOLIDITY_READ_FILE, TASK_TEST } from "hardhat/builtin-tasks/task-names";
import { subtask } from "hardhat/config";
import { INSTRUMENTED, SETTINGS, createApi, type Instrumented } from "./istanbul";
import { FileReporter, type Progress } from "./reporter";

// Worker process of `npm run coverage`. It runs the test files given as arguments. Without arguments, it compiles the
// instrumented sources.

/**
 * The optimizer is disabled because it would remove the coverage counters. Its stack allocation stays enabled, because
 * some functions do not compile without it.
 */
const OPTIMIZER = { enabled: false, details: { yul: true, yulDetails: { stackAllocation: true } } };

async function compile({ sources }: Instrumented): Promise<void> {
  const { compilers, overrides } = hre.config.solidity;
  for (const compiler of [...compilers, ...Object.values(overrides)]) {
    compiler.settings = { ...(compiler.settings as object), optimizer: OPTIMIZER };
  }
  // Hardhat's cache sees the instrumented text, so it compiles a source again when its counters change.
  subtask(
    TASK_COMPILE_SOLIDITY_READ_FILE,
    async (args: { absolutePath: string }, _hre, runSuper): Promise<unknown> =>
      sources[args.absolutePath] ?? runSuper(args),
  );
  // The compiler warns of each counter's unused parameter. Errors are still printed.
  console.warn = () => undefined;
  await hre.run(TASK_COMPILE, { quiet: true });
}

/** The internals of a Hardhat provider. Providers wrap each other, and the innermost one holds the chain. */
interface Provider {
  readonly _wrapped?: Provider;
  readonly _node: { readonly _vm: { readonly evm: { events: EventEmitter } } };
  init(): Promise<unknown>;
}

/**
 * Replaces the emitter of EVM step events with a synchronous one. Hardhat's emitter retains a promise chain for every
 * step until the transaction ends, so a transaction with a few million steps exhausts the heap.
 */
async function emitStepsAtOnce(): Promise<void> {
  let provider = hre.network.provider as unknown as Provider;
  await provider.init();
  while (provider._wrapped !== undefined) provider = provider._wrapped;
  provider._node._vm.evm.events = new EventEmitter();
}

/** Runs the test files and returns the hit count of each coverage counter. */
async function measure({ counters }: Instrumented, testFiles: readonly string[]): Promise<Record<string, number>> {
  const api = createApi();
  api.setInstrumentationData(counters);
  await emitStepsAtOnce();
  await api.attachToHardhatVM(hre.network.provider);
  Object.assign(hre.config.mocha, SETTINGS.mocha, { reporter: FileReporter });
  await hre.run(TASK_TEST, { testFiles, noCompile: true });
  return Object.fromEntries(Object.entries(api.getInstrumentationData()).map(([id, { hits }]) => [id, hits]));
}

async function main(): Promise<void> {
  // Hardhat has already read this variable. Remove it so that processes started by tests use the normal build.
  delete process.env.SOLIDITY_COVERAGE;
  const instrumented = JSON.parse(readFileSync(INSTRUMENTED, "utf8")) as Instrumented;
  const files = process.argv.slice(2);
  if (files.length === 0) await compile(instrumented);
  const hits = files.length === 0 ? {} : await measure(instrumented, files);
  const end: Progress = { kind: "end", hits, peakKilobytes: process.resourceUsage().maxRSS };
  process.send?.(end, () => process.exit(0));
}

main().catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
