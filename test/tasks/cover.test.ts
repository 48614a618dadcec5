import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import type { ShownClub } from "../../tasks/apps/cover/show";
import { DAY } from "../support/contracts/cover";
import { signerAs } from "../support/scenes/accountScene";
import { afresh, errorMessageOf, run, running } from "./support";

describe("cover:* tasks (mutual insurance clubs)", () => {
  it("create a club, admit members, pay a claim by vote, expel a member and let another leave", async () => {
    const { file, deployment } = await afresh(running);
    const ask = (name: string, from: number, args: object = {}) =>
      run(file, `cover:${name}`, { from: `${5 + from}`, club: "1", ...args });
    const show = (): Promise<ShownClub> => run(file, "cover:show", { club: "1" });
    const statusesIn = ({ members }: ShownClub): readonly string[] => members.map(({ status }) => status);
    const people = (await ethers.getSigners()).slice(5, 9).map(({ address }) => address);
    const cos = deployment.token!.cos.connect(await signerAs(deployment.token!.ecosystemVault));
    expect(await errorMessageOf(ask("show", 0))).to.contain("no such club");
    expect(await ask("create", 0, { name: "Bikes", cap: "10", friends: people.slice(1, 3).join() })).to.equal(1);
    expect(await errorMessageOf(ask("join", 3))).to.contain("no invitation");
    for (const from of [0, 1, 2]) {
      await cos.transfer(people[from]!, parseEther("10"));
      if (from > 0) await ask("join", from);
      await ask("deposit", from, { amount: "10" });
    }
    const fourth = { account: people[3] };
    expect([await ask("admit", 0, fourth), await ask("admit", 1, fourth)]).to.deep.equal([false, true]);
    await ask("join", 3);
    expect(statusesIn(await show())).to.deep.equal(["waiting", "waiting", "waiting", "short"]);

    await time.increase(30 * DAY);
    const claim = { claim: "1", amount: "4", document: __filename };
    expect(await ask("claim", 0, claim)).to.equal(1);
    expect(await errorMessageOf(ask("vote", 1, { ...claim, document: file }))).to.contain("not the document");
    expect(await errorMessageOf(ask("vote", 1, { ...claim, claim: "2" }))).to.contain("no such claim");
    for (const from of [1, 2]) await ask("vote", from, claim);
    for (const from of [0, 1, 2]) await ask("expel", from, fourth);
    await ask("leave", 2);
    const shown = await show();
    expect(statusesIn(shown)).to.deep.equal(["covered", "covered", "leaving", "leaving"]);
    expect(shown.cap).to.equal(parseEther("10"));
    expect(shown.members[0]).to.include({ account: people[0], balance: parseEther("10") });
    expect(shown.claims[0]).to.include({ id: 1n, claimant: people[0], approved: parseEther("4") });
    await time.increase(7 * DAY);
    expect([await ask("settle", 3, claim), await ask("withdraw", 0)]).to.deep.equal([parseEther("8"), parseEther("8")]);
    expect(await errorMessageOf(ask("withdraw", 2))).to.contain("no unlocked balance");
    await time.increase(7 * DAY);
    await ask("withdraw", 2);
    expect(await cos.balanceOf(people[2]!)).to.equal(parseEther("6"));
  });

  it("report that the cover application is not deployed if the Mutual contract is missing", async () => {
    const { file, deployment } = await afresh(running);
    const contracts = Object.fromEntries(
      Object.entries(deployment.deploymentFile.contracts).filter(([name]) => name !== "Mutual"),
    );
    await fileDeploymentStore(file).save({ ...deployment.deploymentFile, contracts });
    expect(await errorMessageOf(run(file, "cover:show", { club: "1" }))).to.contain(
      "The cover application is not deployed",
    );
  });
});
