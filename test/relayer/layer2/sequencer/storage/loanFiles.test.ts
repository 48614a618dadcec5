import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { loanFiles } from "../../../../../relayer/layer2/sequencer/storage/loanFiles";
import { codeOf } from "../../../../support/expectError";
import { temporaryFolder } from "../../../../support/temporaryFolder";

const LOAN = { name: "loan.json", lender: "0x1", to: "0x2", shareBps: 1, until: 2, size: 0.5 };

describe("Sequencer loanFiles", () => {
  for (const [text, code] of [
    [JSON.stringify({ ...LOAN, version: 2 }), "DATA_TOO_NEW"],
    [JSON.stringify({ ...LOAN, until: null }), "LOG_CORRUPT"],
    ["{", "LOG_CORRUPT"],
  ] as const) {
    it(`throws ${code} for the file ${text}, and leaves it unchanged`, async () => {
      const directory = temporaryFolder("loans-");
      writeFileSync(join(directory, LOAN.name), text);
      expect(await codeOf(loanFiles(directory).all())).to.equal(code);
      expect(readFileSync(join(directory, LOAN.name), "utf8")).to.equal(text);
    });
  }
});
