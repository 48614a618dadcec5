import { createHash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { RUN_LIMITS } from "../../../protocol/game/runs";
import { HttpError } from "../../../runtime/http/httpError";
import { JobThread } from "../../../runtime/threads/jobThread";
import type { RunError, RunSetup } from "../../../sdk/rules/run";
import { ReplayQueue, type Submitter } from "./replayQueue";
import type { Replayed, ReplayJobs } from "./replayThread";

const MESSAGES: Readonly<Record<RunError["code"], string>> = {
  ILLEGAL_MOVE: "The log has a move that the game's rules reject with this day's seed.",
  RUN_TOO_LONG: `A run can have a log of at most ${RUN_LIMITS.logBytes} bytes, and use at most ${RUN_LIMITS.gas} gas.`,
  RUN_UNFINISHED: "The log ends before the game does. Submit the run once it is over.",
  RULES_FAILED: "The game's rules failed to start or to score this run. Report this to the game's developer.",
};

export const invalidRun = (code: RunError["code"]): HttpError => new HttpError(422, code, MESSAGES[code]);

/**
 * Replays runs in a worker thread, taking turns between IP addresses. The thread rests for as long as it has worked, so
 * a flood of runs takes at most half of one core from the processes that serve moves.
 */
export class Replayer {
  private readonly thread = new JobThread<ReplayJobs>(require.resolve("./replayThread"));
  private readonly queue = new ReplayQueue();
  /** The results of the runs in the queue, by a hash of each run. */
  private readonly pending = new Map<string, Promise<Replayed | RunError["code"]>>();
  private rested: Promise<void> | undefined;

  /**
   * Returns the score and fingerprint of an input log. A retry of a waiting run takes no second place in the queue.
   * @throws `HttpError` with the code of a `RunError`, or with RATE_LIMITED or BUSY if too many runs are waiting.
   */
  async verify(submitter: Submitter, setup: RunSetup, log: string): Promise<Replayed> {
    const key = createHash("sha256")
      .update([submitter.owner, setup.code, setup.callGas, setup.seed, log].join())
      .digest("hex");
    const replaying =
      this.pending.get(key) ??
      this.queue.run(submitter, () => this.replay(setup, log)).finally(() => this.pending.delete(key));
    this.pending.set(key, replaying);
    const result = await replaying;
    if (typeof result === "string") throw invalidRun(result);
    return result;
  }

  close(): Promise<void> {
    return this.thread.close();
  }

  private async replay(setup: RunSetup, log: string) {
    await this.rested;
    const startedAt = performance.now();
    const rest = (): void => {
      this.rested = delay(performance.now() - startedAt);
    };
    return this.thread.ask("replay", setup, log).finally(rest);
  }
}
