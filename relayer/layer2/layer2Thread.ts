import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { within } from "../base/abort";
import { repeat } from "../base/loop";
import { ThreadEnded, ThreadLink } from "../base/threadLink";
import type { Context } from "../role/role";
import type { RollupProgress } from "../rollup/nodeMessages";
import type { Layer2Settings, MainCalls, ThreadCalls } from "./threadCalls";

/** First and longest pause before a thread that ended is replaced. */
const BACKOFF = { backoffMs: 100, maxBackoffMs: 10_000 };
/** Longest wait of a route for the thread's answer; the thread works in turns of milliseconds. */
const ANSWER_MS = 3_000;
/** Memory for new objects. The execution makes many that live for one segment. */
const YOUNG_GENERATION_MB = 96;

/** One life of the thread. */
interface Started {
  readonly worker: Worker;
  readonly link: ThreadLink<ThreadCalls>;
  /** Resolves when the thread has ended, and so has everything that it asked of this one. */
  readonly ended: Promise<void>;
  isOpen: boolean;
  port?: number | undefined;
}

/** The thread in which layer 2's roles run. One that ends is replaced, and the new one continues from the disk. */
export class Layer2Thread {
  private started: Started | undefined;

  constructor(
    private readonly settings: Layer2Settings,
    private readonly calls: MainCalls,
    private readonly context: Pick<Context, "log" | "metrics" | "clock" | "peers">,
  ) {}

  /** Port of the sequencer's API; undefined while there is none. */
  get port(): number | undefined {
    return this.started?.port;
  }

  /** Starts the thread and opens its state; rejects if that is locked, damaged or another rollup's. */
  async open(signal?: AbortSignal): Promise<void> {
    const worker = new Worker(join(__dirname, "threadProgram.ts"), {
      workerData: this.settings,
      execArgv: ["--require", require.resolve("tsx/cjs")],
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
    const link = new ThreadLink<ThreadCalls>(worker, this.calls);
    let failure: unknown;
    worker.on("error", (error) => (failure = error));
    const exited = new Promise<number>((resolve) => worker.once("exit", resolve));
    const ended = exited.then((code) => link.end(failure ?? new Error(`exit code ${code}`)));
    const started: Started = (this.started = { worker, link, ended, isOpen: false });
    this.context.peers.watch((endpoints) => link.tell("announce", endpoints));
    try {
      started.port = await link.ask("open", signal ?? new AbortController().signal);
      started.isOpen = true;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Works until `signal` aborts; rejects on an error that needs the operator. */
  run(signal: AbortSignal): Promise<void> {
    const { clock, log, metrics } = this.context;
    const onError = (error: unknown, retryInMs: number): void => {
      metrics.refusals.inc({ part: "layer 2 thread", code: "THREAD_ENDED" });
      log.error({ error, retryInMs }, "layer 2 thread ended, replacing it");
    };
    const isFatal = (error: unknown): boolean => !(error instanceof ThreadEnded);
    return repeat((until) => this.runOnce(until), { clock, ...BACKOFF, onError, isFatal }, signal);
  }

  /** Rejects with the reason if the thread does not answer, or its sequencer takes no transactions. */
  async check(): Promise<void> {
    await this.briefly((link, signal) => link.ask("check", signal));
  }

  /** Progress of the follower; undefined before its first step, and if the thread does not answer. */
  progress(): Promise<RollupProgress | undefined> {
    return this.briefly((link, signal) => link.ask("progress", signal)).catch(() => undefined);
  }

  /** Ends the thread at once. Its locks are released, and its files are as after a crash unless it has stopped. */
  async close(): Promise<void> {
    const { started } = this;
    this.started = undefined;
    await started?.worker.terminate();
    await started?.ended;
  }

  private async runOnce(signal: AbortSignal): Promise<void> {
    if (this.started === undefined) await this.open(signal);
    const { link } = this.started as Started;
    const stop = (): void => link.tell("stop");
    signal.addEventListener("abort", stop, { once: true });
    if (signal.aborted) stop();
    try {
      await link.ask("run");
    } finally {
      signal.removeEventListener("abort", stop);
      await this.close();
    }
  }

  private async briefly<Answer>(ask: (link: Started["link"], signal: AbortSignal) => Promise<Answer>): Promise<Answer> {
    const { started } = this;
    if (started?.isOpen !== true) throw new Error("its thread is being replaced");
    return within(ANSWER_MS, new AbortController().signal, (signal) => ask(started.link, signal));
  }
}
