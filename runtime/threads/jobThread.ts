import type { Worker } from "node:worker_threads";
import type { Jobs, Outcome, Question } from "./jobProgram";
import { startWorker } from "./startWorker";

interface Waiting {
  readonly question: Question;
  readonly resolve: (response: unknown) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Runs jobs in order in a worker thread, whose script defines them with `serveJobs`.
 *
 * If the thread exits, a new one is started and runs the pending jobs again, so every job must be safe to repeat. If
 * the replacement also exits before completing any job, the pending jobs are rejected. `piscina` would reject
 * them at the first exit.
 */
export class JobThread<Known extends Jobs> {
  private readonly jobs: Waiting[] = [];
  private worker: Worker | undefined;
  /** True if the current thread replaced one that exited and has not completed a job yet. */
  private isSecondTry = false;
  private closed = false;

  /** @param program Absolute path of the file. */
  constructor(private readonly program: string) {}

  get waiting(): number {
    return this.jobs.length;
  }

  /** Runs a job; the arguments are copied. */
  ask<Name extends keyof Known & string>(
    name: Name,
    ...given: Parameters<Known[Name]>
  ): Promise<ReturnType<Known[Name]>> {
    if (this.closed) {
      return Promise.reject(new Error(`cannot run the job, because the worker thread of ${this.program} is closed`));
    }
    return new Promise((resolve, reject) => {
      this.post({ question: { name, given }, resolve: resolve as Waiting["resolve"], reject });
    });
  }

  /** Starts the thread if it is not running. */
  start(): Worker {
    if (this.worker !== undefined) return this.worker;
    const { program, jobs } = this;
    const worker = startWorker(program);
    this.worker = worker;
    // Pending jobs keep the process alive, idle threads do not.
    worker.unref();
    const ended = (error: Error): void => {
      // A thread may emit both events; ignore the second one after a restart.
      if (this.worker !== worker) return;
      this.worker = undefined;
      const pending = jobs.splice(0);
      const isLost = this.isSecondTry || this.closed;
      this.isSecondTry = !isLost && pending.length > 0;
      for (const job of pending) {
        if (isLost) job.reject(error);
        else this.post(job);
      }
    };
    worker.on("message", (outcome: Outcome) => {
      if (this.worker !== worker) return;
      this.isSecondTry = false;
      const job = jobs.shift();
      if (jobs.length === 0) worker.unref();
      if ("error" in outcome) job?.reject(outcome.error);
      else job?.resolve(outcome.response);
    });
    worker.on("error", (error) => ended(error instanceof Error ? error : new Error(String(error))));
    worker.on("exit", (code) => ended(new Error(`the worker thread of ${program} ended with code ${code}`)));
    return worker;
  }

  private post(job: Waiting): void {
    const worker = this.start();
    worker.postMessage(job.question);
    worker.ref();
    this.jobs.push(job);
  }

  async close(): Promise<void> {
    this.closed = true;
    await this.worker?.terminate();
  }
}
