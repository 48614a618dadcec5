import {
  TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_END,
  TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_START,
} from "hardhat/builtin-tasks/task-names";
import { subtask } from "hardhat/config";
import type { CompilationJob } from "hardhat/types";

interface Part {
  readonly compilationJob: CompilationJob;
  readonly compilationJobs: readonly CompilationJob[];
  readonly compilationJobIndex: number;
}

/** Start time of each compilation job. */
const begun = new WeakMap<CompilationJob, number>();

// Progress goes to stderr, because callers parse a task's stdout.
const tell = (line: string): void => void process.stderr.write(`${line}\n`);
const secondsSince = (start = performance.now()): string => `${((performance.now() - start) / 1_000).toFixed(1)} s`;
const nameOf = ({ compilationJobs, compilationJobIndex }: Part): string =>
  `solc: part ${compilationJobIndex + 1} of ${compilationJobs.length}`;

subtask(TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_START, async (part: Part): Promise<void> => {
  const { compilationJob } = part;
  begun.set(compilationJob, performance.now());
  const files = compilationJob.getResolvedFiles().filter((file) => compilationJob.emitsArtifacts(file)).length;
  tell(`${nameOf(part)}, ${files === 1 ? "1 file" : `${files} files`}`);
});

subtask(TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_END, async (part: Part): Promise<void> => {
  tell(`${nameOf(part)}, done in ${secondsSince(begun.get(part.compilationJob))}`);
});

/** Reports the progress of TypeChain's type generation, which runs after the last compilation job. */
subtask(
  "typechain:generate-types",
  async (
    args: { readonly compileSolOutput: { readonly artifactsEmittedPerJob: readonly unknown[] } },
    { config },
    runSuper,
  ): Promise<unknown> => {
    const isSkipped = args.compileSolOutput.artifactsEmittedPerJob.length === 0 || config.typechain.dontOverrideCompile;
    if (isSkipped) return runSuper(args);
    const start = performance.now();
    tell("typechain: types of the contracts");
    const result: unknown = await runSuper(args);
    tell(`typechain: done in ${secondsSince(start)}`);
    return result;
  },
);
