import { fork } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { TEST_ENVIRONMENT, TEST_V8_FLAGS } from "../testWorkers";
import type { Instrumented } from "./istanbul";
import type { Progress } from "./reporter";

const ROOT = resolve(__dirname, "../..");
/**
 * Maximum number of test files per worker process. Ending the process frees the memory that its tests and its chain
 * have accumulated.
 */
const FILES_PER_PROCESS = 10;
/** Starting a process takes about as long as running this many test files, so it is not worth it for fewer. */
const MIN_FILES_PER_PROCESS = 3;
const NODE_ARGUMENTS = ["--require", "hardhat/register", ...TEST_V8_FLAGS];
const ENVIRONMENT = { ...process.env, ...TEST_ENVIRONMENT, SOLIDITY_COVERAGE: "true" };

const seconds = (): number => Math.round(process.uptime());

/** Compiles and tests instrumented contracts in worker processes, and adds the workers' hits to the counters. */
export class Measurement {
  failures = 0;
  peakKilobytes = 0;
  private tests = 0;
  private plannedFiles = 0;
  private finishedFiles = 0;
  private isCompiled = false;
  private readonly compilation = Promise.withResolvers<undefined>();

  /** @param jobs The maximum number of concurrent processes. */
  constructor(
    private readonly instrumented: Instrumented,
    private readonly jobs: number,
  ) {}

  /** Compiles in a process of its own. Use this for a full build, whose memory a process with tests cannot spare. */
  async compile(): Promise<void> {
    await this.work([]);
  }

  /** Runs test files. If the contracts are not compiled yet, the first process compiles them before its tests. */
  async runTests(files: readonly string[]): Promise<void> {
    console.log(`test files to run: ${files.length}`);
    this.plannedFiles += files.length;
    const queue = [...files];
    const lane = async (index: number): Promise<void> => {
      if (index > 0) await this.compilation.promise;
      while (queue.length > 0) {
        // Assign fewer files per process near the end, so that all processes finish at about the same time.
        const evenShare = Math.max(Math.ceil(queue.length / this.jobs), MIN_FILES_PER_PROCESS);
        await this.work(queue.splice(0, Math.min(evenShare, FILES_PER_PROCESS)));
      }
    };
    await Promise.all(Array.from({ length: Math.min(this.jobs, files.length) }, (_, index) => lane(index)));
  }

  /** Returns the closing line of a run whose reports are in `folder`. */
  summary(folder: string): string {
    return `${this.tests} tests in ${seconds()} s, ${this.failures} failed; ${folder}/index.html shows every line`;
  }

  private async work(files: readonly string[]): Promise<void> {
    const args = this.isCompiled ? files : ["--compile", ...files];
    const child = fork(require.resolve("./worker"), args, { cwd: ROOT, env: ENVIRONMENT, execArgv: NODE_ARGUMENTS });
    child.on("message", (progress: Progress) => this.note(progress));
    const [code, signal] = (await once(child, "close")) as [number | null, string];
    if (!this.isCompiled) throw new Error("the instrumented contracts do not compile");
    if (code === 0) return;
    this.note({ kind: "failure", title: files.join(", "), error: `the process ended with ${code ?? signal}` });
  }

  private note(progress: Progress): void {
    if (progress.kind === "compiled") {
      console.log(`compiled (${seconds()} s)`);
      this.isCompiled = true;
      this.compilation.resolve(undefined);
    } else if (progress.kind === "file") {
      const { file, tests, seconds: took } = progress;
      this.tests += tests;
      this.finishedFiles++;
      console.log(`${this.finishedFiles}/${this.plannedFiles} (${seconds()} s) ${file}: ${tests} tests, ${took} s`);
    } else if (progress.kind === "failure") {
      this.failures++;
      console.error(`failed: ${progress.title}\n${progress.error}`);
    } else {
      for (const [id, counter] of Object.entries(this.instrumented.counters)) counter.hits += progress.hits[id] ?? 0;
      this.peakKilobytes = Math.max(this.peakKilobytes, progress.peakKilobytes);
    }
  }
}
