import { mock } from "node:test";
import { expect } from "chai";
import { poll, waitForOf } from "../../tasks/waitFor";

describe("waitForOf", () => {
  /** Returns how many lines a wait of three seconds prints on each stream. */
  function linesOfLongWait(quiet: boolean): { readonly stdout: number; readonly stderr: number } {
    mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
    const stdout = mock.method(console, "log", () => undefined);
    const stderr = mock.method(console, "error", () => undefined);
    try {
      void waitForOf({ quiet })("a batch", new Promise(() => undefined));
      mock.timers.tick(3_000);
      return { stdout: stdout.mock.callCount(), stderr: stderr.mock.callCount() };
    } finally {
      mock.reset();
    }
  }

  it("announces a long wait on standard error, and leaves standard output clean", () => {
    expect(linesOfLongWait(false)).to.deep.equal({ stdout: 0, stderr: 1 });
  });

  it("prints nothing with --quiet", () => {
    expect(linesOfLongWait(true)).to.deep.equal({ stdout: 0, stderr: 0 });
  });
});

describe("poll", () => {
  it("returns the first result that is not false", async () => {
    const results = [false, "arrived"];
    expect(await poll(async () => results.shift(), 600)).to.equal("arrived");
  });

  it("reads once and returns false if it has no time to wait", async () => {
    const read = mock.fn(async () => false);
    expect(await poll(read, 0)).to.equal(false);
    expect(read.mock.callCount()).to.equal(1);
  });
});
