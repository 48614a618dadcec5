import { expect } from "chai";
import { DeploymentProgress } from "../../../tasks/deployment/deploymentProgress";

/** Runs a step whose transaction `0xaa` is mined, and returns the printed lines. */
function linesOfStep(...notes: string[]): readonly string[] {
  const lines: string[] = [];
  const progress = new DeploymentProgress((line) => lines.push(line.trim()), 2);
  progress.observe({ step: "roles", phase: "sending" });
  for (const note of notes) progress.note(note);
  progress.observe({ step: "roles", phase: "mined", transaction: "0xaa", gasUsed: 7n });
  progress.observe({ step: "roles", phase: "recorded" });
  return lines;
}

describe("DeploymentProgress", () => {
  it("prints only one line for a step whose hash was shown when it was sent", () => {
    expect(linesOfStep("  waiting for 0xaa")).to.deep.equal(["[1/2] roles: waiting for 0xaa"]);
  });

  it("prints the mined hash if no hash or another one was shown", () => {
    const mined = "[1/2] roles: 7 gas, 0xaa";
    expect(linesOfStep()).to.deep.equal([mined]);
    expect(linesOfStep("  waiting for 0xbb")).to.deep.equal(["[1/2] roles: waiting for 0xbb", mined]);
  });
});
