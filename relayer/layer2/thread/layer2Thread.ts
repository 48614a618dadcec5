import type { Worker } from "node:worker_threads";
import { within } from "../../../runtime/async/abort";
import { repeat } from "../../../runtime/async/loop";
import { pacer } from "../../../runtime/async/pacer";
import { startWorker } from "../../../runtime/threads/startWorker";
import { ThreadEnded, ThreadLink } from "../../../runtime/threads/threadLink";
import type { Context } from "../../role/role";
import { BATCHED, type Layer2Settings, type MainCalls, type ThreadCalls } from "./threadCalls";

/** Delay before a thread that has exited is replaced. */
const PAUSE_MS = 500;
/** Maximum time for the roles to stop and save their state. */
const CLOSE_MS = 14_000;
/** Size of V8's young generation heap. Execution allocates many objects that live for only one segment. */
const YOUNG_GENERATION_MB = 96;
/**
 * How often the thread is woken for requests and moves. On a busy site, those that arrive within one interval share
 * their messages and their flush of the log, which saves much CPU time. On a quiet site, none of them waits.
 */
const BATCHES = { intervalMs: 20, burst: 25 };

type Link = Pick<ThreadLink<ThreadCalls>, "ask" | "tell">;

/** One running instance of the worker thread. */
interface Started {
  readonly worker: Worker;
  readonly link: Link;
  /** Resolves when the thread has exited and all of its calls to the main thread have finished. */
  readonly ended: Promise<void>;
  isOpen: boolean;
}

/**
 * Manages the worker thread that runs the L2 roles. If the thread exits, a new one is started and resumes from the
 * state on disk. A child process would outlive a killed parent and keep its locks, but a thread has the drawback that a
 * crash in a native library ends the whole process.
 *
 * All roles share the thread, because they share files and game code, and a move takes less time than a message to a
 * thread for rules would. Keys and the relayer's database stay in the main thread, so that the database has one writer
 * and the protection against double signing stays next to the key.
 */
export class Layer2Thread {
  private started: Started | undefined;

  /** @param onEnded Called when a thread has ended, which means that its in-memory state is lost. */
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
    this.link?.ask(name, ...given) ??
    Promise.reject(new Error("the layer 2 worker thread is unavailable while it is being restarted"));

  /**
   * Starts the thread and opens its stored state. Rejects if the state is locked, is corrupt or belongs to another
   * rollup.
   */
  async open(signal: AbortSignal): Promise<void> {
    const worker = startWorker(require.resolve("./threadProgram"), {
      workerData: this.settings,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
    const delayMs = pacer(BATCHES, this.context.clock);
    const link = new ThreadLink<ThreadCalls>(worker, this.calls, { names: BATCHED, delayMs });
    let failure: unknown;
    worker.on("error", (error) => {
      failure = error;
    });
    const exited = new Promise<number>((resolve) => worker.once("exit", resolve));
    const ended = exited.then((code) => link.end(failure ?? new Error(`exit code ${code}`)));
    const started: Started = { worker, link, ended, isOpen: false };
    this.started = started;
    this.context.peers.watch((peerUrls) => link.tell("announce", peerUrls));
    try {
      await link.ask("open", signal);
      started.isOpen = true;
    } catch (error) {
      await this.end();
      throw error;
    }
  }

  /**
   * Runs the roles until `signal` aborts, or rejects on an error that requires operator action. Call `close` afterwards
   * in either case.
   */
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

  /** Stops the roles, lets them save their state, and ends the thread. Rejects if this fails or times out. */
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
    await started.worker.terminate();
    await started.ended;
  }
}
