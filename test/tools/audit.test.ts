import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { pageOf } from "../../tools/audit/page";
import { runStep } from "../../tools/audit/step";
import { temporaryFolder } from "../support/temporaryFolder";

describe("The report for auditors", () => {
  let folder: string;
  beforeEach(() => {
    folder = temporaryFolder("audit-");
  });

  async function reportOf(exitCode: number): Promise<string> {
    const command = `node -e "console.error(6 * 7, '<b>'); process.exitCode = ${exitCode}"`;
    const outcome = await runStep({ title: "A step", command, summary: /\d+ .*/, product: "LICENSE" }, folder);
    return pageOf({ commit: "abc123", date: "", machine: "", outcomes: [outcome], mutation: [], documents: [] });
  }

  it("names the commit, sums a step up, and links its output and a copy of its product", async () => {
    const page = await reportOf(0);
    for (const part of ["abc123", "A step: passed", "42 &#60;b&#62;"]) expect(page).to.contain(part);
    expect(page.match(/(?<=href=")[^"]+/g))
      .to.have.members(readdirSync(folder))
      .and.to.include("LICENSE");
    expect(readFileSync(join(folder, "a-step.txt"), "utf8")).to.contain("42 <b>");
  });

  it("shows a failed step as failed, without the product of an earlier run", async () => {
    expect(await reportOf(3)).to.contain("<strong>failed</strong>");
    expect(readdirSync(folder)).to.deep.equal(["a-step.txt"]);
  });
});
