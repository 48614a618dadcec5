import { mkdtemp, readdir, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { Terminal } from "../../support/processes/terminal";
import { commandsUnder } from "../../support/commandsUnder";

const REPOSITORY = resolve(__dirname, "../../..");
const MAX_COMMANDS = 10;

describe("Deployment rehearsal tutorial (docs/tutorials/rehearse-deployment.md)", () => {
  /** Has everything of this checkout but what was made in it. */
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "clone-"));
    for (const name of await readdir(REPOSITORY)) {
      if (name !== ".data") await symlink(join(REPOSITORY, name), join(folder, name));
    }
  });
  afterEach(() => rm(folder, { recursive: true }));

  it("has commands that take a fresh clone to a verified deployment, whose Safe schedules and executes an admin call", async () => {
    const commands = await commandsUnder("docs/tutorials/rehearse-deployment.md", "Rehearse the deployment");
    expect(commands).to.have.length.at.most(MAX_COMMANDS);
    // By the first one this test has its modules.
    const [install, rehearsal, ...others] = commands;
    expect(install).to.match(/^npm ci( |$)/);
    const chain = new Terminal(folder, rehearsal ?? "");
    try {
      await chain.says("in another terminal: ");
      const user = new Terminal(folder, others.join("\n"));
      const [code] = await user.ended;
      expect(code, user.output).to.equal(0);
      const [, safe] = /a Safe: (0x\w{40})/.exec(chain.output) ?? [];
      expect(user.output).to.contain("none differs");
      const holder = `the multisig ${safe} (PARAMETERS, delay 172800 s)`;
      expect(user.output).to.contain(`${holder} can schedule now`).and.contain(`${holder} can execute from`);
      expect(user.output).to.contain(`Marketplace.setFee(bps 300)\n  scheduled by multisig ${safe}`);
      expect(user.output.match(/^executed batch\.json/gm)).to.have.lengthOf(2);
    } finally {
      await chain.interrupt();
    }
  });
});
