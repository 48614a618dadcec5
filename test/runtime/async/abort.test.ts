import { expect } from "chai";
import { getEventListeners } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { linkAbort, orAborted, within } from "../../../runtime/async/abort";

const forever = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) => signal.addEventListener("abort", () => reject(new Error("cut off")), { once: true }));

describe("linkAbort", () => {
  it("follows the caller's signal, also where that was aborted before", () => {
    const caller = new AbortController();
    const { controller } = linkAbort(caller.signal);
    expect(controller.signal.aborted).to.equal(false);
    caller.abort("over");
    expect(controller.signal.reason).to.equal("over");
    expect(linkAbort(caller.signal).controller.signal.reason).to.equal("over");
  });
});

describe("within", () => {
  it("ends what takes too long, and says so", async () => {
    const { signal } = new AbortController();
    const failure = await within(20, signal, forever).catch((error: unknown) => error);
    expect(failure).to.have.property("message", "timed out after 20 ms without a response");
  });

  it("ends with the caller's signal, for its reason", async () => {
    const caller = new AbortController();
    const waiting = within(600_000, caller.signal, forever).catch((error: unknown) => error);
    caller.abort(new Error("nobody waits"));
    expect(await waiting).to.have.property("message", "nobody waits");
  });

  it("gives the result, or the failure as it is, and leaves nothing on the caller's signal", async () => {
    const { signal } = new AbortController();
    expect(await within(600_000, signal, async () => 7)).to.equal(7);
    const failure = new Error("refused");
    expect(await within(600_000, signal, () => Promise.reject(failure)).catch((error: unknown) => error)).to.equal(
      failure,
    );
    expect(getEventListeners(signal, "abort")).to.deep.equal([]);
  });
});

describe("orAborted", () => {
  it("leaves no failure unheard that comes after the signal: that would end the process", async () => {
    const unheard: unknown[] = [];
    const others = process.rawListeners("unhandledRejection") as NodeJS.UnhandledRejectionListener[];
    process.removeAllListeners("unhandledRejection");
    const hear = (reason: unknown): void => void unheard.push(reason);
    process.on("unhandledRejection", hear);
    try {
      const late = delay(1).then(() => Promise.reject(new Error("no endpoint answered")));
      const gone = AbortSignal.abort(new Error("nobody waits"));
      expect(await orAborted(late, gone).catch((error: unknown) => error)).to.have.property("message", "nobody waits");
      await delay(20);
      expect(unheard).to.deep.equal([]);
    } finally {
      process.removeListener("unhandledRejection", hear);
      for (const other of others) process.on("unhandledRejection", other);
    }
  });
});
