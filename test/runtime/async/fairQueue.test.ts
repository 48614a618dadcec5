import { expect } from "chai";
import { FairQueue } from "../../../runtime/async/fairQueue";

describe("FairQueue", () => {
  it("runs one job at a time, round-robin by client, and continues after a job fails [KEEPER-5]", async () => {
    const queue = new FairQueue();
    const steps = [] as string[];
    const job = (name: string) => async (): Promise<void> => {
      steps.push(name);
      await new Promise(setImmediate);
      steps.push("-");
      if (name === "a1") throw new Error(name);
    };
    const results = await Promise.allSettled(
      ["a1", "a2", "a3", "b1"].map((name) => queue.run(name.charAt(0), job(name))),
    );
    expect(steps.join("")).to.equal("a1-b1-a2-a3-");
    expect(results.map(({ status }) => status)).to.deep.equal(["rejected", "fulfilled", "fulfilled", "fulfilled"]);
  });
});
