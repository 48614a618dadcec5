import { parentPort } from "node:worker_threads";

/** Functions that a thread offers, by name. */
export type Jobs = Readonly<Record<string, (...given: never[]) => unknown>>;

export interface Question {
  readonly name: string;
  readonly given: readonly unknown[];
}

export type Outcome = { readonly response: unknown } | { readonly error: Error };

/**
 * Main function of the script that a `JobThread` runs. If a job throws, its error is returned to the caller, and
 * neither the thread nor other jobs are affected.
 */
export function serveJobs(jobs: Jobs): void {
  if (parentPort === null) throw new Error("This module must run in a worker thread. Start it with JobThread.");
  const port = parentPort;
  port.on("message", (question: Question) => port.postMessage(outcomeOf(jobs, question)));
}

function outcomeOf(jobs: Jobs, { name, given }: Question): Outcome {
  try {
    return { response: (jobs[name] as Jobs[string])(...(given as never[])) };
  } catch (error) {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }
}
