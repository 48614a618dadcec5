import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { readRecord } from "../../../../tools/coverage/record";
import { hardhat } from "../../../support/processes/commandLine";
import { temporaryFolder } from "../../../support/temporaryFolder";

const SAMPLES = ["firstFile.ts", "secondFile.ts"].map((file) => join(__dirname, "samples", file));

/** Writes a configuration that is the project's, except that it has only two tests. Returns its path. */
function writeSmallConfig(): string {
  const root = resolve(__dirname, "../../../..");
  const tests = temporaryFolder("tests-");
  for (const name of ["contracts", "services"]) {
    const mode = 'process.send === undefined ? "serial" : "parallel"';
    mkdirSync(join(tests, name));
    writeFileSync(join(tests, name, "one.test.ts"), `describe("${name}", () => it("${name} " + (${mode}), () => {}));`);
  }
  const config = `import config from ${JSON.stringify(join(root, "hardhat.config"))};
    export default { ...config, paths: ${JSON.stringify({ root, tests })} };`;
  writeFileSync(join(tests, "hardhat.config.ts"), config);
  return join(tests, "hardhat.config.ts");
}

describe("npx hardhat test", () => {
  const runBare = (REPORT_GAS: string) =>
    hardhat(["--config", writeSmallConfig(), "test", "--no-compile"], { REPORT_GAS });

  it("runs all tests in parallel if no file is named", async () => {
    const { output } = await runBare("");
    expect(output).to.contain("contracts parallel").and.contain("services parallel");
  });

  it("runs only the contract tests, in one process, if REPORT_GAS is set", async () => {
    const { output } = await runBare("true");
    expect(output).to.contain("contracts serial").and.contain("1 passing").and.contain("Methods");
  });

  for (const [mode, flags] of Object.entries({ serial: [], parallel: ["--parallel"] })) {
    it(`runs Mocha's root hooks before each test file of a ${mode} run`, async () => {
      const { code, output } = await hardhat(["test", "--no-compile", ...flags, ...SAMPLES], {});
      expect(code, output).to.equal(0);
      expect(output).to.contain("3 passing");
    });
  }
});

describe("npx hardhat coverage", () => {
  it("reports the full run's figures for one contract, and keeps the stored results", async () => {
    const stored = readRecord();
    const { lines, branches } = stored.contracts["token/Vault.sol"]!;
    const { code, output } = await hardhat(["coverage", "--sources", "Vault"], {});
    expect(code, output).to.equal(0);
    expect(output).to.contain(`lines (${lines.covered} of ${lines.all})`);
    expect(output).to.contain(`branches (${branches.covered} of ${branches.all})`);
    expect(readRecord()).to.deep.equal(stored);
  });

  it("fails with an explanation if --testfiles matches no test in test/contracts", async () => {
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
