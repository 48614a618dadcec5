import { setImmediate as nextTurn } from "node:timers/promises";
import { mock } from "node:test";
import { expect } from "chai";
import { LongPoll } from "../../../runtime/http/longPoll";

describe("LongPoll", () => {
  beforeEach(() => mock.timers.enable({ apis: ["setTimeout"] }));
  afterEach(() => mock.timers.reset());

  /** Returns the number of reads in a wait of 20 seconds during which nothing arrives. */
  async function idleReads(mayMissNotifications: boolean): Promise<number> {
    let now = 0;
    let reads = 0;
    const longPoll = new LongPoll({ monotonic: () => now }, () => () => undefined);
    const page = async (): Promise<readonly string[]> => {
      reads += 1;
      return [];
    };
    const waiting = longPoll.until(page, 20_000, new AbortController().signal, mayMissNotifications);
    while (now < 20_000) {
      await nextTurn();
      now += 1_000;
      mock.timers.tick(1_000);
    }
    await waiting;
    return reads;
  }

  it("reads only at the start of an idle wait if no notification can be lost", async () => {
    expect(await idleReads(false)).to.equal(1);
  });

  it("reads every two seconds if notifications can be lost", async () => {
    expect(await idleReads(true)).to.equal(11);
  });
});
