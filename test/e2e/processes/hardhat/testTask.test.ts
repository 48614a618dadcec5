import { join } from "node:path";
import { expect } from "chai";
import { hardhat } from "../../../support/processes/commandLine";

const SAMPLES = ["firstFile.ts", "secondFile.ts"].map((file) => join(__dirname, "samples", file));

describe("npx hardhat test", () => {
  for (const [mode, flags] of Object.entries({ serial: [], parallel: ["--parallel"] })) {
    it(`runs the root hooks before each file of a ${mode} run`, async () => {
      const { code, output } = await hardhat(["test", "--no-compile", ...flags, ...SAMPLES], {});
      expect(code, output).to.equal(0);
      expect(output).to.contain("3 passing");
    });
  }
});

describe("npx hardhat coverage", () => {
  it("explains which tests can measure coverage", async () => {
    const { code, output } = await hardhat(["coverage", "--testfiles", "test/deploy/preflight.test.ts"], {});
    expect(code, output).to.equal(1);
    expect(output).to.contain("matches no test in test/contracts");
  });

  it("rejects an option of solidity-coverage that it does not support", async () => {
    const { code, output } = await hardhat(["coverage", "--matrix"], {});
    expect(code, output).to.equal(1);
    expect(output).to.contain("--matrix");
  });
});
