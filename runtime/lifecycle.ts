import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { orAborted, within } from "./async/abort";
import type { Log } from "./log/log";

/** A part of the process that is closed on shutdown. */
export interface Closable {
  readonly name: string;
  close(): Promise<void>;
}

export interface LifecycleOptions {
  readonly log: Log;
  /** Longest time for the work to end after it is aborted. */
  readonly drainMs: number;
  /** Emitter of SIGTERM and SIGINT, usually `process`. */
  readonly signals: Pick<NodeJS.EventEmitter, "on" | "removeListener">;
  /** See `Started.finish`. */
  readonly finish?: Work | undefined;
  /** See `Started.beforeStop`. */
  readonly beforeStop?: Work | undefined;
}

/** Longest time for `finish`. It covers a real-time match, which must end before its table's deadline. */
export const FINISH_MS = 600_000;
/** Longest time for `beforeStop`. Docker kills a container ten seconds after it has sent SIGTERM. */
const BEFORE_STOP_MS = 8_000;

/** Works until `signal` aborts. */
export type Work = (signal: AbortSignal) => Promise<unknown>;

/** A task that does nothing until it is aborted, for programs that only serve requests. */
export const untilAborted: Work = async (signal) => signal.aborted || once(signal, "abort");

/** A program that has started and whose server is listening. */
export interface Started {
  /** URL of the server. */
  readonly address: string;
  readonly parts: readonly Work[];
  /**
   * Completes work that could not be resumed later. It runs first after SIGTERM, while all parts are still working, for
   * up to ten minutes. SIGINT skips or ends it.
   */
  readonly finish?: Work;
  /** Runs after SIGTERM or SIGINT while all parts are still working, for up to eight seconds. */
  readonly beforeStop?: Work;
  /** Resources to close on shutdown, in order. */
  readonly closables: readonly Closable[];
}

/**
 * Runs all tasks in `parts` until they finish, one of them fails, or the process receives SIGTERM or SIGINT.
 *
 * After a signal, it first runs `finish` and `beforeStop`. It then aborts the tasks and waits up to `drainMs` for all of
 * them, because any task may still be using a shared resource. Finally, it closes `closables` in order. Work that is
 * abandoned can safely be resumed later.
 * @returns The exit code, which is 0 after an orderly shutdown.
 */
export async function runUntilStopped(
  parts: readonly Work[],
  closables: readonly Closable[],
  { log, drainMs, signals, finish, beforeStop }: LifecycleOptions,
): Promise<number> {
  const controller = new AbortController();
  let isStopping = false;
  const interrupted = new AbortController();
  const attempt = (work: Work, milliseconds: number, signal: AbortSignal): Promise<unknown> =>
    within(milliseconds, signal, (until) => orAborted(work(until), until)).catch((error: unknown) =>
      log.warn({ error }, "stopping with unfinished work"),
    );
  const stop = async (): Promise<void> => {
    if (isStopping || controller.signal.aborted) return;
    isStopping = true;
    log.info("stopping");
    if (finish !== undefined && !interrupted.signal.aborted) {
      await attempt(finish, FINISH_MS, AbortSignal.any([controller.signal, interrupted.signal]));
    }
    if (beforeStop !== undefined) await attempt(beforeStop, BEFORE_STOP_MS, controller.signal);
    controller.abort();
  };
  const onTerminate = (): void => void stop();
  const onInterrupt = (): void => {
    interrupted.abort();
    void stop();
  };
  signals.on("SIGTERM", onTerminate);
  signals.on("SIGINT", onInterrupt);

  let exitCode = 0;
  const run = async (part: Work): Promise<void> => {
    try {
      await part(controller.signal);
    } catch (error) {
      if (controller.signal.aborted) return;
      exitCode = 1;
      log.fatal({ error }, "stopped by an error");
      controller.abort();
    }
  };
  const working = Promise.all(parts.map(run));
  await Promise.race([working, untilAborted(controller.signal)]);
  controller.abort();

  const late = new AbortController();
  const drained = await Promise.race([
    working.then(() => true),
    delay(drainMs, false, { signal: late.signal }).catch(() => true),
  ]);
  late.abort();
  if (!drained) {
    exitCode = 1;
    log.error({ drainMs }, "shutdown timed out, abandoning unfinished work");
  }
  for (const closable of closables) {
    await closable.close().catch((error: unknown) => {
      exitCode = 1;
      log.error({ part: closable.name, error }, "part not closed");
    });
  }
  signals.removeListener("SIGTERM", onTerminate);
  signals.removeListener("SIGINT", onInterrupt);
  log.info({ exitCode }, "stopped");
  return exitCode;
}
