import { repeat } from "../../runtime/async/loop";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import type { SimpleTxManager } from "../../runtime/txManager/simpleTxManager";

/** Pause between two rounds of a job. */
const ROUND_MS = 15_000;

/** The work that one job does in each of its rounds. */
export interface Worker {
  round(signal: AbortSignal): Promise<void>;
}

interface RoundDeps {
  readonly txManager: Pick<SimpleTxManager, "recover">;
  readonly clock: Clock;
  readonly log: Log;
}

/** Runs rounds until `signal` aborts. Each job has its own loop, so one that fails or hangs does not delay the others. */
export async function runRounds(workers: readonly Worker[], deps: RoundDeps, signal: AbortSignal): Promise<void> {
  const { txManager, clock, log } = deps;
  const onError = (error: unknown): void => log.warn({ error }, "keeper round failed");
  const loops = workers.map((worker) => {
    const step = async (): Promise<void> => {
      await clock.sleep(ROUND_MS, signal);
      await worker.round(await txManager.recover(signal));
    };
    return repeat(step, { clock, maxBackoffMs: 4 * ROUND_MS, onError }, signal);
  });
  await Promise.all(loops);
}
