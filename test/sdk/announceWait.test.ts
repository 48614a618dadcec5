import { mock } from "node:test";
import { expect } from "chai";
import { announceWait } from "../../sdk/announceWait";
import { errorOf } from "../support/expectError";

describe("announceWait", () => {
  let lines: string[];
  let finish: (result: number) => void;
  let fail: (error: Error) => void;
  let waiting: Promise<number>;

  beforeEach(() => {
    mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
    lines = [];
    const work = new Promise<number>((resolve, reject) => {
      finish = resolve;
      fail = reject;
    });
    waiting = announceWait("a batch", work, (line) => lines.push(line));
  });
  afterEach(() => mock.timers.reset());

  it("returns the result and prints nothing if the work ends within three seconds", async () => {
    mock.timers.tick(2_999);
    finish(7);
    expect(await waiting).to.equal(7);
    mock.timers.tick(600_000);
    expect(lines).to.deep.equal([]);
  });

  it("names the wait after three seconds, and then once a minute", () => {
    mock.timers.tick(3_000);
    expect(lines).to.deep.equal(["Waiting for a batch..."]);
    mock.timers.tick(57_000);
    mock.timers.tick(60_000);
    expect(lines.slice(1)).to.deep.equal([
      "Still waiting for a batch (1 min)...",
      "Still waiting for a batch (2 min)...",
    ]);
  });

  it("rethrows the error and prints nothing more if the work fails", async () => {
    const failure = new Error("The endpoint is down.");
    mock.timers.tick(3_000);
    fail(failure);
    expect(await errorOf(waiting, Error)).to.equal(failure);
    mock.timers.tick(600_000);
    expect(lines).to.have.length(1);
  });
});
