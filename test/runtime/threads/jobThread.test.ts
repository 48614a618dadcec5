import { expect } from "chai";
import { JobThread } from "../../../runtime/threads/jobThread";
import type { EndingJobs } from "./endingThread";

const outcomeOf = (asked: Promise<unknown>): Promise<unknown> => asked.catch((error: Error) => error.name);

describe("JobThread", () => {
  let thread: JobThread<EndingJobs>;

  beforeEach(() => {
    thread = new JobThread(require.resolve("./endingThread"));
  });
  afterEach(() => thread.close());

  it("rejects a job that throws, and still runs the jobs queued behind it", async () => {
    const asked = [thread.ask("double", 4), thread.ask("fail"), thread.ask("double", 5)];
    expect(await Promise.all(asked.map(outcomeOf))).to.deep.equal([8, "RangeError", 10]);
  });

  it("restarts a worker thread that exits, and reruns the pending jobs", async () => {
    const calls = new Int32Array(new SharedArrayBuffer(4));
    const asked = [thread.ask("double", 4), thread.ask("endOnce", calls), thread.ask("double", 5)];
    expect(await Promise.all(asked.map(outcomeOf))).to.deep.equal([8, undefined, 10]);
    expect(calls[0]).to.equal(2);
  });

  it("rejects the pending jobs if the restarted thread also exits, and runs later jobs until it is closed", async () => {
    const asked = [thread.ask("end"), thread.ask("double", 4)];
    expect(await Promise.all(asked.map(outcomeOf))).to.deep.equal(["Error", "Error"]);
    expect(await thread.ask("double", 5)).to.equal(10);
    await thread.close();
    expect(await outcomeOf(thread.ask("double", 6))).to.equal("Error");
  });
});
