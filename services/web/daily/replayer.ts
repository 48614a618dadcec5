import { setTimeout as delay } from "node:timers/promises";
import { RUN_LIMITS } from "../../../protocol/game/runs";
import { FairQueue } from "../../../runtime/async/fairQueue";
import type { Client } from "../../../runtime/http/client";
import { subscriberOf } from "../../../runtime/http/clientIp";
import { ClientCounter } from "../../../runtime/http/clientLimits";
import { HttpError, rateLimited } from "../../../runtime/http/httpError";
import { JobThread } from "../../../runtime/threads/jobThread";
import type { RunError, RunSetup } from "../../../sdk/rules/run";
import type { ReplayJobs } from "./replayThread";

/** The number of runs that may wait to be replayed. Filling the queue takes 250 addresses, and holds 33 MB of logs. */
const WAITING = { perClient: 2, perAddress: 8, total: 2_000 } as const;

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
  private readonly queue = new FairQueue();
  private readonly waiting = new ClientCounter(WAITING);
  private rested: Promise<void> | undefined;

  /**
   * Returns the score of an input log.
   * @throws `HttpError` with the code of a `RunError`, or with RATE_LIMITED or BUSY if too many runs are waiting.
   */
  async scoreOf(client: Pick<Client, "id" | "address">, setup: RunSetup, log: string): Promise<number> {
    if (this.waiting.total >= WAITING.total)
      throw new HttpError(503, "BUSY", "Too many runs are waiting to be checked. Submit this one again in a minute.");
    const address = subscriberOf(client.address);
    const release = this.waiting.acquire({ id: client.id, address });
    if (release === undefined) throw rateLimited();
    const result = await this.queue.run(address, () => this.replay(setup, log)).finally(release);
    if (typeof result === "string") throw invalidRun(result);
    return result;
  }

  close(): Promise<void> {
    return this.thread.close();
  }

  private async replay(setup: RunSetup, log: string) {
    await this.rested;
    const startedAt = performance.now();
    const rest = (): void => void (this.rested = delay(performance.now() - startedAt));
    return this.thread.ask("replay", setup, log).finally(rest);
  }
}
