import { inspect } from "node:util";
import { expect } from "chai";
import { TaskError } from "../../tasks/taskError";

describe("TaskError", () => {
  it("shows where it was thrown only if the command has --show-stack-traces", () => {
    expect(inspect(new TaskError("failed"))).not.to.contain(__filename);
    process.argv.push("--show-stack-traces");
    try {
      expect(inspect(new TaskError("failed"))).to.contain(__filename);
    } finally {
      process.argv.pop();
    }
  });
});
