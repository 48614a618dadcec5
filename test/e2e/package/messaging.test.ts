import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { SOLC_VERSION } from "../../../tools/compiler/settings";
import { commandsUnder } from "../../support/commandsUnder";
import { gitUrl } from "../../support/processes/installedPackage";
import { Terminal } from "../../support/processes/terminal";
import { temporaryFolder } from "../../support/temporaryFolder";

const TUTORIAL = "docs/tutorials/first-message.md";
/** An install from a git URL builds the package, which takes minutes. */
const INSTALL_MS = 1_800_000;

/** Makes Hardhat use this repository's compiler, so that the test does not download one as a reader's Hardhat does. */
const USE_INSTALLED_SOLC = `
require("hardhat/config").subtask("compile:solidity:solc:get-build", async () => ({
  compilerPath: ${JSON.stringify(require.resolve("solc/soljson.js"))},
  isSolcJs: true,
  version: "${SOLC_VERSION}",
  longVersion: "${SOLC_VERSION}",
}));
`;

describe(`Messaging tutorial (${TUTORIAL})`, () => {
  const page = readFileSync(TUTORIAL, "utf8");
  let folder: string;

  /** Runs commands in the reader's folder, expects them to succeed, and returns their output. */
  async function run(commands: readonly string[], environment?: NodeJS.ProcessEnv): Promise<string> {
    const terminal = new Terminal(folder, commands.join("\n"), environment);
    const [code] = await terminal.ended;
    expect(code, terminal.output).to.equal(0);
    return terminal.output;
  }

  before(async function () {
    this.timeout(INSTALL_MS);
    folder = temporaryFolder("first-message-");
    await run(await commandsUnder(TUTORIAL, "Create a project"), { PACKAGE: await gitUrl() });
    for (const [, path = "", content = ""] of page.matchAll(/\sas\s`([\w./]+)`:\n\n```\w+\n([\s\S]*?)```/g)) {
      writeFileSync(join(folder, path), content);
    }
    appendFileSync(join(folder, "hardhat.config.js"), USE_INSTALLED_SOLC);
  });

  it("has unit tests that pass with LocalGateway and no optimizer", async () => {
    expect(await run(await commandsUnder(TUTORIAL, "Test the contracts"))).to.contain("3 passing");
  });

  it("delivers a greeting on the local network, and shows its status with the plugin's task", async () => {
    const [start = ""] = await commandsUnder(TUTORIAL, "Start a local network");
    const [loadSettings = "", ...commands] = await commandsUnder(TUTORIAL, "Send a message");
    const [, promised] = /```text\n(.*)\n```/.exec(page) ?? [];
    const [, showStatus = ""] = /`(npx hardhat qcp:status .*)`/.exec(page) ?? [];
    const network = new Terminal(folder, start);
    try {
      await network.says("ready for players");
      const output = await run([loadSettings, ...commands]);
      expect(output).to.contain(promised);
      const [id] = /0x[0-9a-f]{64}/.exec(output) ?? [];
      expect(await run([loadSettings, showStatus], { ID: id })).to.contain("succeeded");
    } finally {
      await network.interrupt();
    }
  });
});
