import { availableParallelism } from "node:os";
import {
  TASK_COMPILE,
  TASK_COMPILE_SOLIDITY_COMPILE_SOLC,
  TASK_COMPILE_SOLIDITY_GET_COMPILER_INPUT,
  TASK_COMPILE_SOLIDITY_MERGE_COMPILATION_JOBS,
} from "hardhat/builtin-tasks/task-names";
import { subtask, task } from "hardhat/config";
import type { CompilationJob, CompilerInput, CompilerOutput } from "hardhat/types";

/** Hardhat's compilation jobs have a `merge` method that its type definitions omit. */
type MergeableJob = CompilationJob & { merge(job: CompilationJob): MergeableJob };

const CODE = ["object", "sourceMap", "linkReferences"];
/**
 * The compiler outputs needed for artifacts, snapshots and stack traces. Generating the other outputs would take a
 * third of the compile time.
 */
const ARTIFACT_OUTPUTS = [
  "abi",
  "metadata",
  "storageLayout",
  "evm.methodIdentifiers",
  ...CODE.map((part) => `evm.bytecode.${part}`),
  ...[...CODE, "immutableReferences"].map((part) => `evm.deployedBytecode.${part}`),
];

/**
 * Minimum number of sources for which compilation is split. With fewer, one compiler is faster than two that both parse
 * the same imports.
 */
const WORTH_SPLITTING = 40;

/**
 * Requests bytecode only for the sources that produce artifacts. A job also contains every file that those sources
 * import, and these need no bytecode.
 */
subtask(
  TASK_COMPILE_SOLIDITY_GET_COMPILER_INPUT,
  async ({ compilationJob }: { compilationJob: CompilationJob }, _hre, runSuper): Promise<CompilerInput> => {
    const input = (await runSuper({ compilationJob })) as CompilerInput;
    const own = ownSources(compilationJob);
    const outputSelection = {
      "*": { "": ["ast"], "*": ["abi", "evm.methodIdentifiers"] },
      ...Object.fromEntries(own.map((sourceName) => [sourceName, { "": ["ast"], "*": ARTIFACT_OUTPUTS }])),
    };
    return { ...input, settings: { ...input.settings, outputSelection } };
  },
);

/**
 * Fills in empty bytecode, like that of an interface, for contracts whose bytecode was not requested. Hardhat Network
 * fails on a contract that appears in an AST but has no bytecode fields.
 */
subtask(TASK_COMPILE_SOLIDITY_COMPILE_SOLC, async (args: object, _hre, runSuper): Promise<unknown> => {
  const result = (await runSuper(args)) as { readonly output: CompilerOutput };
  const none = { object: "", opcodes: "", sourceMap: "", linkReferences: {} };
  for (const { evm } of Object.values(result.output.contracts ?? {}).flatMap((contracts) => Object.values(contracts))) {
    evm.bytecode = { ...none, ...evm.bytecode };
    evm.deployedBytecode = { ...none, immutableReferences: {}, ...evm.deployedBytecode };
  }
  return result;
});

/**
 * Merges the compilation jobs into one job per set of compiler settings. Large groups are split instead, so that every
 * CPU core runs a compiler.
 */
subtask(
  TASK_COMPILE_SOLIDITY_MERGE_COMPILATION_JOBS,
  async ({ compilationJobs }: { compilationJobs: readonly CompilationJob[] }): Promise<CompilationJob[]> => {
    const bySettings = Map.groupBy(compilationJobs, (job) => JSON.stringify(job.getSolcConfig()));
    return [...bySettings.values()]
      .flatMap((jobs) => (jobs.length < WORTH_SPLITTING ? [jobs] : split(jobs, availableParallelism())))
      .map(merge);
  },
);

task(TASK_COMPILE, async (args: { readonly concurrency: number }, _hre, runSuper) =>
  runSuper({ ...args, concurrency: Math.max(args.concurrency, availableParallelism()) }),
);

/** Returns the names of the sources for which a job produces artifacts, in alphabetical order. */
function ownSources(job: CompilationJob): readonly string[] {
  const own = job.getResolvedFiles().filter((file) => job.emitsArtifacts(file));
  return own.map(({ sourceName }) => sourceName).sort();
}

function merge(jobs: readonly CompilationJob[]): CompilationJob {
  return jobs.reduce((merged, job) => (merged as MergeableJob).merge(job));
}

/**
 * Splits jobs into `count` groups of similar weight. Starting with the heaviest job, it assigns each job to the group
 * that is currently lightest.
 */
function split(jobs: readonly CompilationJob[], count: number): readonly (readonly CompilationJob[])[] {
  const parts = Array.from({ length: count }, () => ({ weight: 0, jobs: [] as CompilationJob[] }));
  // Hardhat lists the jobs in a varying order. Breaking ties by name gives every build the same compiler inputs.
  const weighed = jobs
    .map((job) => ({ job, weight: weightOf(job), name: ownSources(job).join() }))
    .sort((a, b) => b.weight - a.weight || (a.name < b.name ? -1 : 1));
  for (const { job, weight } of weighed) {
    const lightest = parts.reduce((best, part) => (part.weight < best.weight ? part : best));
    lightest.weight += weight;
    lightest.jobs.push(job);
  }
  return parts.map((part) => part.jobs);
}

/**
 * Estimates a job's compile cost as the total size of its sources, including imports. A job that produces no bytecode
 * costs almost nothing.
 */
function weightOf(job: CompilationJob): number {
  const files = job.getResolvedFiles();
  const hasCode = files.some(
    (file) => job.emitsArtifacts(file) && /^(contract|library) /m.test(file.content.rawContent),
  );
  return hasCode ? files.reduce((sum, file) => sum + file.content.rawContent.length, 0) : 1;
}
