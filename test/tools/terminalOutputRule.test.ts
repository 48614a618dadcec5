import { expect } from "chai";
import { Linter } from "eslint";
import { terminalOutputRule } from "../../tools/lint/terminalOutput";

const CONFIG: Linter.Config = {
  plugins: { project: { rules: { "terminal-output": terminalOutputRule } } },
  rules: { "project/terminal-output": "error" },
};

const reportsOf = (code: string): number => new Linter().verify(code, CONFIG).length;

describe("terminal-output lint rule", () => {
  it("reports each way to write to the terminal, also if it is only passed on", () => {
    const codes = [
      "console.log(a)",
      "console.table(a)",
      "run(console.error)",
      "process.stderr.write(a)",
      "stdout.write(a)",
    ];
    expect(codes.map(reportsOf)).to.deep.equal([1, 1, 1, 1, 1]);
  });

  it("accepts other uses of the streams", () => {
    expect(["print(a)", "process.stdout.isTTY", "child.stdin.write(a)"].map(reportsOf)).to.deep.equal([0, 0, 0]);
  });
});
