import { expect } from "chai";
import { insist, repeat, untilTick } from "../../../runtime/async/loop";
import { RelayerError } from "../../../runtime/errors";
import { systemClock } from "../../../runtime/systemClock";
import { ManualClock } from "../../support/manualClock";
import { withoutJitter } from "../../support/withoutJitter";

describe("insist (retry helper)", () => {
  const unavailable = new RelayerError("ENDPOINT_UNAVAILABLE", "nobody answers", { retriable: true });
  const wrong = new RelayerError("BLOBS_NOT_TAKEN", "another chain");

  /** Calls a function that fails with these errors in turn, and then answers. */
  async function ask(errors: readonly Error[], end = new AbortController()) {
    const left = [...errors];
    const seen = [] as unknown[];
    const question = async (): Promise<string> => {
      const error = left.shift();
      if (error !== undefined) throw error;
      return "an answer";
    };
    const onError = (error: unknown): void => {
      seen.push(error);
      if (seen.length === 3) end.abort();
    };
    const options = { clock: systemClock, maxBackoffMs: 1, onError };
    const result = await insist(question, options, end.signal).catch((error: unknown) => error);
    return { result, seen };
  }

  it("retries after retriable errors until the call succeeds", async () => {
    expect(await ask([unavailable, unavailable])).to.deep.equal({
      result: "an answer",
      seen: [unavailable, unavailable],
    });
  });

  it("stops retrying on a non-retriable error or when its signal is aborted", async () => {
    expect(await ask([unavailable, wrong])).to.deep.equal({ result: wrong, seen: [unavailable] });
    expect(await ask([unavailable, unavailable, unavailable, unavailable, unavailable])).to.deep.equal({
      result: unavailable,
      seen: [unavailable, unavailable, unavailable],
    });
  });
});

describe("repeat (loop helper)", () => {
  it("continues after an error with increasing backoff, and stops on a fatal error", async () => {
    const passing = new Error("passing");
    const fatal = new Error("fatal");
    const errors = [passing, passing, passing, fatal, passing];
    const pauses: number[] = [];
    const step = async (): Promise<void> => {
      const error = errors.shift();
      if (error !== undefined) throw error;
    };
    const options = {
      clock: { ...systemClock, sleep: async () => undefined },
      backoffMs: 10,
      maxBackoffMs: 30,
      onError: (_: unknown, retryInMs: number) => pauses.push(retryInMs),
      isFatal: (error: unknown) => error === fatal,
    };
    const ended = await withoutJitter(() => repeat(step, options, new AbortController().signal)).catch(
      (error: unknown) => error,
    );
    expect([ended, pauses, errors]).to.deep.equal([fatal, [10, 20, 30], [passing]]);
  });
});

describe("untilTick", () => {
  /** Returns the time at which a wait for a tick of five seconds ends. */
  async function wakesAt(beganAt: number): Promise<number> {
    const clock = new ManualClock();
    clock.block(beganAt);
    const woken = untilTick(clock, 5_000, new AbortController().signal).then(() => clock.monotonic());
    await clock.advance(10_000);
    return woken;
  }

  it("wakes loops together although they began to wait at different times", async () => {
    expect(await Promise.all([0, 1_234, 4_900].map(wakesAt))).to.deep.equal([5_000, 5_000, 5_000]);
  });

  it("waits for a whole interval after a timer that fired early", async () => {
    expect(await wakesAt(4_999)).to.equal(9_999);
  });
});
