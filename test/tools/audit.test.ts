import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { pageOf } from "../../tools/audit/page";
import { runStep } from "../../tools/audit/step";
import { temporaryFolder } from "../support/temporaryFolder";

describe("Audit report generator", () => {
  let folder: string;
  beforeEach(() => {
    folder = temporaryFolder("audit-");
  });

  async function reportOf(exitCode: number): Promise<string> {
    const command = `node -e "console.error(6 * 7, '<b>'); process.exitCode = ${exitCode}"`;
    const outcome = await runStep({ title: "A step", command, summary: /\d+ .*/, product: "LICENSE" }, folder);
    return pageOf({ commit: "abc123", date: "", machine: "", outcomes: [outcome], mutation: [], documents: [] });
  }

  it("shows the commit and each step's summary, and links the step's log and a copy of its output file", async () => {
    const page = await reportOf(0);
    for (const part of ["abc123", "A step: passed", "42 &#60;b&#62;"]) expect(page).to.contain(part);
    expect(page.match(/(?<=href=")[^"]+/g))
      .to.have.members(readdirSync(folder))
      .and.to.include("LICENSE");
    expect(readFileSync(join(folder, "a-step.txt"), "utf8")).to.contain("42 <b>");
  });

  it("marks a failed step as failed, and omits the output file left by an earlier run", async () => {
    expect(await reportOf(3)).to.contain("<strong>failed</strong>");
    expect(readdirSync(folder)).to.deep.equal(["a-step.txt"]);
  });
});
