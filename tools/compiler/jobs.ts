import { availableParallelism } from "node:os";
import {
  TASK_COMPILE,
  TASK_COMPILE_SOLIDITY_COMPILE_SOLC,
  TASK_COMPILE_SOLIDITY_GET_COMPILER_INPUT,
  TASK_COMPILE_SOLIDITY_MERGE_COMPILATION_JOBS,
} from "hardhat/builtin-tasks/task-names";
import { subtask, task } from "hardhat/config";
import type { CompilationJob, CompilerInput, CompilerOutput } from "hardhat/types";

/** Hardhat's own jobs can be merged; its types do not say so. */
type MergeableJob = CompilationJob & { merge(job: CompilationJob): MergeableJob };

const CODE = ["object", "sourceMap", "linkReferences"];
/** Outputs for artifacts, snapshots and stack traces. The compiler takes a third of its time to write the rest. */
const ARTIFACT_OUTPUTS = [
  "abi",
  "metadata",
  "storageLayout",
  "evm.methodIdentifiers",
  ...CODE.map((part) => `evm.bytecode.${part}`),
  ...[...CODE, "immutableReferences"].map((part) => `evm.deployedBytecode.${part}`),
];

/** Below so many sources one compiler is faster than two that read the same imports. */
const WORTH_SPLITTING = 40;

/** Asks for code only where it becomes an artifact: a job also has all that its sources import. */
subtask(
  TASK_COMPILE_SOLIDITY_GET_COMPILER_INPUT,
  async ({ compilationJob }: { compilationJob: CompilationJob }, _hre, runSuper): Promise<CompilerInput> => {
    const input = (await runSuper({ compilationJob })) as CompilerInput;
    const own = compilationJob.getResolvedFiles().filter((file) => compilationJob.emitsArtifacts(file));
    const outputSelection = {
      "*": { "": ["ast"], "*": ["abi", "evm.methodIdentifiers"] },
      ...Object.fromEntries(own.map(({ sourceName }) => [sourceName, { "": ["ast"], "*": ARTIFACT_OUTPUTS }])),
    };
    return { ...input, settings: { ...input.settings, outputSelection } };
  },
);

/** Hardhat's chain stops at a contract of a syntax tree without code: one whose code was not asked for gets none, as an interface has. */
subtask(TASK_COMPILE_SOLIDITY_COMPILE_SOLC, async (args: object, _hre, runSuper): Promise<unknown> => {
  const result = (await runSuper(args)) as { readonly output: CompilerOutput };
  const none = { object: "", opcodes: "", sourceMap: "", linkReferences: {} };
  for (const { evm } of Object.values(result.output.contracts ?? {}).flatMap((contracts) => Object.values(contracts))) {
    evm.bytecode = { ...none, ...evm.bytecode };
    evm.deployedBytecode = { ...none, immutableReferences: {}, ...evm.deployedBytecode };
  }
  return result;
});

/** One job for each kind of settings, and the largest one split, so that each core has a compiler to run. */
subtask(
  TASK_COMPILE_SOLIDITY_MERGE_COMPILATION_JOBS,
  async ({ compilationJobs }: { compilationJobs: readonly CompilationJob[] }): Promise<CompilationJob[]> => {
    const bySettings = new Map<string, CompilationJob[]>();
    for (const job of compilationJobs) {
      const key = JSON.stringify(job.getSolcConfig());
      bySettings.set(key, [...(bySettings.get(key) ?? []), job]);
    }
    return [...bySettings.values()]
      .flatMap((jobs) => (jobs.length < WORTH_SPLITTING ? [jobs] : split(jobs, availableParallelism())))
      .map(merge);
  },
);

task(TASK_COMPILE, async (args: { readonly concurrency: number }, _hre, runSuper) =>
  runSuper({ ...args, concurrency: Math.max(args.concurrency, availableParallelism()) }),
);

function merge(jobs: readonly CompilationJob[]): CompilationJob {
  return jobs.reduce((merged, job) => (merged as MergeableJob).merge(job));
}

/** Parts of about the same weight: the heaviest job first, each to the lightest part. */
function split(jobs: readonly CompilationJob[], count: number): readonly (readonly CompilationJob[])[] {
  const parts = Array.from({ length: count }, () => ({ weight: 0, jobs: [] as CompilationJob[] }));
  const weighed = jobs.map((job) => ({ job, weight: weightOf(job) })).sort((a, b) => b.weight - a.weight);
  for (const { job, weight } of weighed) {
    const lightest = parts.reduce((best, part) => (part.weight < best.weight ? part : best));
    lightest.weight += weight;
    lightest.jobs.push(job);
  }
  return parts.map((part) => part.jobs);
}

/** A contract costs what it imports; what has no code costs next to nothing. */
function weightOf(job: CompilationJob): number {
  const files = job.getResolvedFiles();
  const hasCode = files.some(
    (file) => job.emitsArtifacts(file) && /^(contract|library) /m.test(file.content.rawContent),
  );
  return hasCode ? files.reduce((sum, file) => sum + file.content.rawContent.length, 0) : 1;
}
