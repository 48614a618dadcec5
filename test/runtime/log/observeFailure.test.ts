import { expect } from "chai";
import { retriableError } from "../../../runtime/errors";
import { createLog } from "../../../runtime/log/log";
import { observeFailure } from "../../../runtime/log/observeFailure";
import { Metrics } from "../../../runtime/metrics/metrics";

describe("observeFailure", () => {
  it("counts every repeated failure in metrics, but logs a retriable one only five times per component", async () => {
    const metrics = new Metrics();
    const parts = [] as string[];
    const log = createLog({ operator: "test", level: "info" }, { write: (line) => parts.push(JSON.parse(line).part) });
    const errors = { queue: retriableError("down"), batcher: retriableError("down"), log: new TypeError("a bug") };
    for (const [part, error] of Object.entries(errors)) {
      for (let i = 0; i < 100; i++) observeFailure({ log, metrics }, "sequencer", { kind: "failed", part, error });
    }
    const lines = Object.keys(errors).map((part) => parts.filter((each) => each === part).length);
    expect(lines).to.deep.equal([5, 5, 100]);
    expect((await metrics.rejections.get()).values.map(({ value }) => value)).to.deep.equal([200, 100]);
  });
});
