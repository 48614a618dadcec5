import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { queueRequests } from "../../../devnet/site/faucet";

describe("queueRequests", () => {
  it("serves a user before the example data that is still waiting, one request at a time", async () => {
    const steps: string[] = [];
    const faucet = queueRequests(async (address) => {
      steps.push(address);
      await setImmediate();
      steps.push("done");
    });
    const examples = ["first", "second", "third"].map(faucet.forExamples);
    await Promise.resolve();
    await Promise.all([...examples, faucet.forUser("user")]);
    expect(steps).to.deep.equal(["first", "done", "user", "done", "second", "done", "third", "done"]);
  });
});
