import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { runRounds, type Worker } from "../../../services/keeper/runRounds";

const SECONDS = 300;

describe("Keeper: rounds", () => {
  /** Runs jobs for five simulated minutes, and returns how many rounds each of them began. */
  async function countRounds(...rounds: readonly Worker["round"][]): Promise<readonly number[]> {
    const stop = new AbortController();
    const sleepers = new Map<() => void, number>();
    let now = 0;
    const sleep = (ms: number) => new Promise<void>((wake) => sleepers.set(wake, now + ms));
    const begun: number[] = [];
    const workers = rounds.map((round, at): Worker => ({
      round(signal) {
        begun.push(at);
        return round(signal);
      },
    }));
    const txManager = { recover: async (signal: AbortSignal) => signal };
    const log = createLog({ operator: "keeper", level: "error" }, process.stdout);
    void runRounds(workers, { txManager, clock: { ...systemClock, sleep }, log }, stop.signal);
    for (; now <= 1_000 * SECONDS; now += 1_000) {
      for (const [wake, at] of sleepers) if (at <= now && sleepers.delete(wake)) wake();
      await setImmediate();
    }
    stop.abort();
    return rounds.map((_, at) => begun.filter((each) => each === at).length);
  }

  const works = async (): Promise<void> => undefined;
  const fails = (): Promise<void> => Promise.reject(new Error("the indexer is down"));
  const hangs = async (signal: AbortSignal): Promise<void> => void (await once(signal, "abort"));

  it("keeps a job's pace between two failing jobs, which are retried less often", async () => {
    const [first, working, last] = await countRounds(fails, works, fails);
    expect(working).to.equal(SECONDS / 15);
    for (const failing of [first, last]) expect(failing).to.be.within(2, SECONDS / 15 - 1);
  });

  it("keeps a job's pace if another job's round never ends", async () => {
    expect(await countRounds(hangs, works)).to.deep.equal([1, SECONDS / 15]);
  });
});
