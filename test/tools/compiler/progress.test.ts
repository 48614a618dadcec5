import { expect } from "chai";
import hre from "hardhat";
import {
  TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_END,
  TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_START,
} from "hardhat/builtin-tasks/task-names";

/** The compiler's lines on stderr around each of these parts, which have so many files. */
async function linesOf(parts: readonly number[]): Promise<readonly string[]> {
  const compilationJobs = parts.map((files) => ({
    getResolvedFiles: () => Array.from({ length: files + 1 }, (_, index) => index),
    // The last file is only imported.
    emitsArtifacts: (file: number) => file < files,
  }));
  const lines: string[] = [];
  const { write } = process.stderr;
  process.stderr.write = (line: string | Uint8Array) => lines.push(String(line)) > 0;
  try {
    for (const [compilationJobIndex, compilationJob] of compilationJobs.entries()) {
      const part = { compilationJob, compilationJobs, compilationJobIndex, quiet: true };
      await hre.run(TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_START, part);
      await hre.run(TASK_COMPILE_SOLIDITY_LOG_RUN_COMPILER_END, { ...part, output: {} });
    }
  } finally {
    process.stderr.write = write;
  }
  return lines;
}

describe("Solidity compiler progress output", () => {
  it("prints each compilation job's number and file count when it starts, and its duration when it ends", async () => {
    const [first = "", second = "", ...rest] = await linesOf([70, 1]);
    expect(first).to.match(/1 of 2.*70 files\n$/);
    expect(second).to.match(/1 of 2.*\d\.\d s\n$/);
    expect(rest).to.have.length(2);
  });
});
