import { expect } from "chai";
import { getEventListeners } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { linkAbort, orAborted, within } from "../../../runtime/async/abort";

const forever = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) => signal.addEventListener("abort", () => reject(new Error("cut off")), { once: true }));

describe("linkAbort", () => {
  it("returns a controller that aborts with the same reason as the given signal, even if that signal was already aborted", () => {
    const caller = new AbortController();
    const { controller } = linkAbort(caller.signal);
    expect(controller.signal.aborted).to.equal(false);
    caller.abort("over");
    expect(controller.signal.reason).to.equal("over");
    expect(linkAbort(caller.signal).controller.signal.reason).to.equal("over");
  });
});

describe("within (timeout helper)", () => {
  it("rejects with a timeout error if the operation takes too long", async () => {
    const { signal } = new AbortController();
    const failure = await within(20, signal, forever).catch((error: unknown) => error);
    expect(failure).to.have.property("message", "timed out after 20 ms without a response");
  });

  it("rejects with the caller's abort reason if the caller's signal is aborted", async () => {
    const caller = new AbortController();
    const waiting = within(600_000, caller.signal, forever).catch((error: unknown) => error);
    caller.abort(new Error("nobody waits"));
    expect(await waiting).to.have.property("message", "nobody waits");
  });

  it("passes on the operation's result or error unchanged, and leaves no listener on the caller's signal", async () => {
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
  it("causes no unhandled rejection if the promise fails after the signal was aborted", async () => {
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
