import type { Worker } from "node:worker_threads";
import { within } from "../../../runtime/async/abort";
import { repeat } from "../../../runtime/async/loop";
import { startWorker } from "../../../runtime/threads/startWorker";
import { ThreadEnded, ThreadLink } from "../../../runtime/threads/threadLink";
import type { Context } from "../../role/role";
import type { Layer2Settings, MainCalls, ThreadCalls } from "./threadCalls";

/** Pause before a thread that ended is replaced. */
const PAUSE_MS = 500;
/** Longest time for the roles to end and to save their state. */
const CLOSE_MS = 14_000;
/** Time after which a thread that does not end is terminated. */
const EXIT_MS = 3_000;
/** Memory for new objects. The execution makes many that live for one segment. */
const YOUNG_GENERATION_MB = 96;

type Link = Pick<ThreadLink<ThreadCalls>, "ask" | "tell">;

/** One life of the thread. */
interface Started {
  readonly worker: Worker;
  readonly link: Link;
  /** Resolves when the thread has ended, and so has everything that it asked of this one. */
  readonly ended: Promise<void>;
  isOpen: boolean;
}

/** The thread in which layer 2's roles run. One that ends is replaced, and the new one continues from the disk. */
export class Layer2Thread {
  private started: Started | undefined;

  /** @param onEnded Called when a thread has ended, with all that it had in memory. */
  constructor(
    private readonly settings: Layer2Settings,
    private readonly calls: MainCalls,
    private readonly context: Pick<Context, "log" | "metrics" | "clock" | "peers">,
    private readonly onEnded: () => void,
  ) {}

  /** Link to the thread; undefined while it is being replaced. */
  get link(): Link | undefined {
    return this.started?.isOpen === true ? this.started.link : undefined;
  }

  /** Calls a function of the thread; rejects while it is being replaced. */
  readonly ask: Link["ask"] = (name, ...given) =>
    this.link?.ask(name, ...given) ?? Promise.reject(new Error("its thread is being replaced"));

  /** Starts the thread and opens its state; rejects if that is locked, damaged or another rollup's. */
  async open(signal: AbortSignal): Promise<void> {
    const worker = startWorker(require.resolve("./threadProgram"), {
      workerData: this.settings,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
    const link = new ThreadLink<ThreadCalls>(worker, this.calls);
    let failure: unknown;
    worker.on("error", (error) => (failure = error));
    const exited = new Promise<number>((resolve) => worker.once("exit", resolve));
    const ended = exited.then((code) => link.end(failure ?? new Error(`exit code ${code}`)));
    const started: Started = (this.started = { worker, link, ended, isOpen: false });
    this.context.peers.watch((peerUrls) => link.tell("announce", peerUrls));
    try {
      await link.ask("open", signal);
      started.isOpen = true;
    } catch (error) {
      await this.end();
      throw error;
    }
  }

  /** Works until `signal` aborts; rejects on an error that needs the operator. Call `close` in both cases. */
  run(signal: AbortSignal): Promise<void> {
    const { clock, log, metrics } = this.context;
    const onError = (error: unknown): void => {
      metrics.rejections.inc({ part: "layer 2 thread", code: "THREAD_ENDED" });
      log.error({ error }, "layer 2 thread ended, replacing it");
    };
    const isFatal = (error: unknown): boolean => !(error instanceof ThreadEnded);
    const options = { clock, backoffMs: PAUSE_MS, maxBackoffMs: PAUSE_MS, onError, isFatal };
    return repeat((until) => this.runOnce(until), options, signal);
  }

  /** Lets the roles end and save their state, and ends the thread; rejects if that fails or takes too long. */
  async close(): Promise<void> {
    try {
      await within(CLOSE_MS, new AbortController().signal, async (signal) => this.link?.ask("close", signal));
    } finally {
      await this.end();
    }
  }

  private async runOnce(signal: AbortSignal): Promise<void> {
    if (this.started === undefined) await this.open(signal);
    try {
      await this.ask("run", signal);
    } catch (error) {
      if (error instanceof ThreadEnded) await this.end();
      throw error;
    }
  }

  private async end(): Promise<void> {
    const { started } = this;
    if (started === undefined) return;
    this.started = undefined;
    this.onEnded();
    // It ends itself between two steps: terminated inside a call to SQLite, it would abort the process.
    started.link.tell("exit");
    const late = setTimeout(() => void started.worker.terminate(), EXIT_MS);
    await started.ended.finally(() => clearTimeout(late));
  }
}
