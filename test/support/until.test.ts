import { mock } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { errorOf } from "./expectError";
import { until } from "./until";

const BRIEF = { timeout: 10 };

describe("until", () => {
  it("returns the first truthy value of an asynchronous check", async () => {
    const values = [undefined, false, 0, "first", "second"];
    expect(await until("there is a value", async () => values.shift())).to.equal("first");
    expect(values).to.deep.equal(["second"]);
  });

  it("throws an error with the condition and the details if the check stays false", async () => {
    const waiting = until("the batch is posted", () => false, { ...BRIEF, details: () => "No batch is sealed." });
    const { message } = await errorOf(waiting, Error);
    expect(message).to.equal("Timed out waiting until the batch is posted.\nNo batch is sealed.");
  });

  it("times out if the check never settles", async () => {
    const waiting = until("the node responds", () => new Promise(() => undefined), BRIEF);
    expect((await errorOf(waiting, Error)).message).to.equal("Timed out waiting until the node responds.");
  });

  it("stops polling after it has timed out", async () => {
    const check = mock.fn(() => false);
    await errorOf(until("the batch is posted", check, BRIEF), Error);
    const calls = check.mock.callCount();
    await delay(50);
    expect(check.mock.callCount()).to.equal(calls);
  });

  it("rethrows the error if the check throws", async () => {
    const failure = new Error("The process has exited.");
    const waiting = until("the process is ready", () => Promise.reject(failure));
    expect(await errorOf(waiting, Error)).to.equal(failure);
  });

  it("times out in real time if the timers are mocked", async () => {
    mock.timers.enable({ apis: ["setTimeout"] });
    try {
      const waiting = until("the toast disappears", () => false, BRIEF);
      expect((await errorOf(waiting, Error)).message).to.contain("the toast disappears");
    } finally {
      mock.timers.reset();
    }
  });
});
