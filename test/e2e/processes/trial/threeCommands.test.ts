import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { expect } from "chai";
import { REPOSITORY, TrialUser } from "../../../support/processes/trial";

const git = (...args: readonly string[]): string => execFileSync("git", args, { cwd: REPOSITORY, encoding: "utf8" });

describe("The tutorial's three commands for a trial on BSC testnet", () => {
  let user: TrialUser;
  before(async () => {
    user = await TrialUser.start();
  });
  after(() => user.stop());

  it("relay a message with one key and 0.05 tBNB, pass verify:state and doctor, and write only files that Git ignores", async () => {
    const statusBefore = git("status", "--porcelain");
    await user.deploy();
    const trial = await user.startTrial();

    const echoed = await user.run(user.commands.echo);
    expect(echoed).to.contain('Echo on chain 31340 received "hello".').and.contain("Acknowledged on chain 97");
    const { gateway } = await user.contracts();
    expect((await gateway.laneState(31_340)).ackSeq).to.equal(1n);

    expect(await user.run("npx hardhat verify:state --network trial")).to.contain("none differs");
    await user.run(`npm run relayer -- doctor --config ${join(user.paths.data, "validator-1/relayer.yaml")}`);

    const written = readdirSync(user.paths.root, { recursive: true, withFileTypes: true })
      .filter((entry) => !entry.isDirectory())
      .map(({ parentPath, name }) => relative(user.paths.root, join(parentPath, name)));
    expect(
      git("check-ignore", ...written)
        .trimEnd()
        .split("\n"),
    ).to.have.members(written);
    expect(git("status", "--porcelain")).to.equal(statusBefore);

    await trial.interrupt();
    expect(trial.output).to.contain("Stopping");
  });
});
