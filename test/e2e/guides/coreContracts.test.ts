import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { expect } from "chai";
import { LANE_FEES } from "../../../deploy/parameters/lanes";
import { startLocalNetwork } from "../../../devnet/network";
import { commandsUnder } from "../../support/commandsUnder";
import { openStudio } from "../../support/processes/studio";
import { Terminal } from "../../support/processes/terminal";
import { temporaryFolder } from "../../support/temporaryFolder";

const TUTORIAL = "docs/tutorials/core-contracts.md";
/** The package is built and installed first, which takes minutes. */
const PACKAGE_MS = 1_800_000;

/** Makes the replacements that the tutorial gives for the package. */
const forPackage = (command: string): string =>
  command.replace("npm start", "npx cos-gamenet start").replace("npx hardhat", "npx cos-gamenet");

async function expectPromisedResults(folder: string, commands: readonly string[]): Promise<void> {
  const user = new Terminal(folder, commands.join("\n"));
  const [code] = await user.ended;
  expect(code, user.output).to.equal(0);
  const [, promised] = /```text\n([^`]+)```/.exec(readFileSync(TUTORIAL, "utf8")) ?? [];
  expect(user.output).to.contain(promised);
  expect(user.output).to.contain("is the home chain");
  expect(user.output).to.match(/game \d+, rules contract 0x/);
  expect(user.output).to.contain("400.0 DEMO frozen, 600.0 DEMO spendable");
}

describe(`Core contracts tutorial (${TUTORIAL})`, () => {
  it("has commands that work in a clone", async () => {
    const [environment, ...others] = await commandsUnder(TUTORIAL, "Operate");
    expect(await commandsUnder(TUTORIAL, "Deploy")).to.deep.equal(["npm start"]);
    expect(environment).to.equal(". .data/local/environment.sh");
    // `npm start` would empty this checkout's `.data/local`, so its network is started in another folder.
    const network = await startLocalNetwork({
      directory: temporaryFolder("core-"),
      operators: 4,
      blockTime: 0.45,
      pollMs: 1_500,
      laneFees: LANE_FEES,
      onProgress: () => undefined,
    });
    try {
      await expectPromisedResults(resolve(), [`. ${network.environment}`, ...others]);
    } finally {
      await network.stop();
    }
  });

  it("has commands that work with the installed package", async function () {
    this.timeout(PACKAGE_MS);
    const { folder } = await openStudio();
    const start = (await commandsUnder(TUTORIAL, "Deploy")).map(forPackage);
    const network = new Terminal(folder, start.join("\n"));
    try {
      await network.says("ready for players");
      await expectPromisedResults(folder, (await commandsUnder(TUTORIAL, "Operate")).map(forPackage));
    } finally {
      await network.interrupt();
    }
  });
});
