import { expect } from "chai";
import { reportFindings } from "../../../../relayer/app/doctor/doctor";
import { recordingSay } from "../../../tasks/support";

describe("doctor: text from other people", () => {
  it("lets another validator's public URL neither control the terminal nor forge a line", async () => {
    const url = "http://127.0.0.1:1/ \x1b[2J\x1b[H\nall is well\n\x1b[8m\u009b\r";
    const finding = { ok: false, subject: `peer ${url}`, check: "health", detail: url, remedy: `check ${url}` };
    const { lines } = await recordingSay(async () => reportFindings([finding]));
    const shown = lines.join("\n").split("\n");
    expect(shown.join("")).not.to.match(/\p{C}/u);
    expect(shown.filter((line) => !/^[ ✗]/.test(line))).to.deep.equal(["1 of 1 checks failed"]);
  });
});
