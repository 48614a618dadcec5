import { expect } from "chai";
import { Condition } from "../../../sdk/channel/condition";
import { codeOf } from "../../support/failures";

describe("Condition", () => {
  it("resolves immediately if the predicate is already true, even with an aborted signal", async () => {
    expect(await codeOf(new Condition().until(() => true))).to.equal("done");
    expect(await codeOf(new Condition().until(() => true, AbortSignal.abort()))).to.equal("done");
  });

  it("wakes only the waiters whose predicate is true on notify", async () => {
    const condition = new Condition();
    let value = 0;
    const woken: number[] = [];
    const waits = [1, 2, 3].map(async (min) => {
      await condition.until(() => value >= min);
      woken.push(min);
    });
    value = 2;
    condition.notify();
    await Promise.all(waits.slice(0, 2));
    expect(woken).to.deep.equal([1, 2]);
    value = 3;
    condition.notify();
    await Promise.all(waits);
    expect(woken).to.deep.equal([1, 2, 3]);
  });

  it("rejects with PEER_TIMEOUT if the signal aborts before or during the wait", async () => {
    const condition = new Condition();
    const aborted = new AbortController();
    const waited = codeOf(condition.until(() => false, aborted.signal));
    expect(await codeOf(condition.until(() => false, AbortSignal.abort()))).to.equal("PEER_TIMEOUT");
    aborted.abort();
    expect(await waited).to.equal("PEER_TIMEOUT");
  });

  it("stops evaluating a waiter's predicate once the wait is aborted or resolved", async () => {
    const condition = new Condition();
    let asked = 0;
    const aborted = new AbortController();
    const isMet = (): boolean => ++asked > 2;
    const waited = codeOf(condition.until(isMet, aborted.signal));
    aborted.abort();
    await waited;
    condition.notify();
    expect(asked).to.equal(1);
    const woken = condition.until(isMet);
    condition.notify();
    await woken;
    condition.notify();
    expect(asked).to.equal(3);
  });
});
