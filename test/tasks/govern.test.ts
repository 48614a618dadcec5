import { existsSync } from "node:fs";
import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import { ethers } from "hardhat";
import { PARAMETERS_ROLE, TREASURER_ROLE } from "../../deploy/roles/roles";
import { callArguments } from "../../protocol/apps/governance/proposal";
import { callTo } from "../support/contracts/governance";
import { parts } from "../support/scenes/deployment";
import { signerAs } from "../support/scenes/accountScene";
import { temporaryFolder } from "../support/temporaryFolder";
import { afresh, differences, recordingSay, errorMessageOf, run, running, type TasksFixture } from "./support";
import type { ShownProposal } from "../../tasks/apps/governance/show";

/** The account number of the multisig. */
const MULTISIG = "1";
/** The account number of the guardian. */
const GUARDIAN = "2";
/** The account number of the first validator. */
const VALIDATOR = "3";
/** The account number of a holder who has bonded with that validator. */
const HOLDER = "7";
/** Longer than each of the local waits and delays. */
const DELAY = 60;
/** Longer than a local vote. */
const VOTE = 300;

/** The holder has bonded 20,000 COS and the validator 30,000, which is five times the quorum. */
async function bonded(): Promise<TasksFixture> {
  const fixture = await running();
  const { token, delegation, governor } = fixture.deployment;
  const { operators, user } = await parts();
  const vault = token!.cos.connect(await signerAs(token!.ecosystemVault));
  for (const [signer, amount] of [
    [operators[0]!, parseEther("30000")],
    [user, parseEther("20000")],
  ] as const) {
    await vault.transfer(signer, parseEther("200000"));
    await token!.cos.connect(signer).approve(delegation!, parseEther("200000"));
    await delegation!.connect(signer).delegate(operators[0]!, amount);
  }
  await vault.transfer(governor!, parseEther("500"));
  await time.increase(await governor!.votingDelay());
  return fixture;
}

const statesOf = (shown: readonly ShownProposal[]): readonly string[] => shown.map(({ state }) => state);

describe("govern:* tasks (proposals, and handing the multisig's roles over to the governor)", () => {
  let fixture: TasksFixture;
  beforeEach(async () => {
    fixture = await afresh(bonded);
  });

  const ask = <Result>(name: string, from: string, args: object) => run<Result>(fixture.file, name, { from, ...args });
  const handOver = (roles: string) => ask<string[]>("govern:hand-over", MULTISIG, { roles });
  async function handedOver(roles: string): Promise<void> {
    await handOver(roles);
    await time.increase(DELAY);
    await handOver(roles);
  }
  const propose = (calls: string) => ask<string>("govern:propose", VALIDATOR, { calls, description: "why" });
  async function queued(proposal: string): Promise<void> {
    await time.increase(DELAY);
    await ask("govern:vote", VALIDATOR, { proposal, choice: "for" });
    await time.increase(VOTE);
    await ask("govern:queue", HOLDER, { proposal });
    await time.increase(DELAY);
  }

  it("hand the parameters role to the governor, change the marketplace fee by proposal, and leave verify:state passing", async () => {
    expect(await errorMessageOf(propose("Marketplace.setFee(300)"))).to.contain("does not have the role");
    await handedOver("parameters");
    const call = { contract: "Marketplace", function: "setFee", args: "300" };
    expect(await errorMessageOf(ask("role:call", MULTISIG, call))).to.contain("--calls 'Marketplace.setFee(300)'");
    expect(await errorMessageOf(propose("Marketplace.setFee(9999)"))).to.contain("Fee out of range");
    expect(await errorMessageOf(propose("Marketplace.setFee(1); Marketplace.setFee(1)"))).to.contain("twice");

    const fullId = await propose("Marketplace.setFee(300)");
    const proposal = fullId.slice(0, 12);
    expect(await errorMessageOf(ask("govern:vote", HOLDER, { proposal, choice: "for" }))).to.contain("is pending");
    await time.increase(DELAY);
    expect(await ask("govern:vote", HOLDER, { proposal, choice: "against" })).to.equal(parseEther("20000"));
    expect(await errorMessageOf(ask("govern:vote", GUARDIAN, { proposal, choice: "for" }))).to.contain("No votes");
    await queued(proposal);
    expect(await ask("govern:execute", HOLDER, { proposal })).to.equal("executed");
    expect(await fixture.deployment.games!.marketplace.feeBps()).to.equal(300);
    expect(await differences(fixture)).to.deep.equal([]);
    expect(statesOf(await ask("govern:show", HOLDER, {}))).to.deep.equal(["executed"]);

    // Once a proposal is too old to be live, it is found only by its full ID or in all logs.
    await time.increase(60 * 86_400);
    expect(statesOf(await ask("govern:show", HOLDER, {}))).to.deep.equal([]);
    expect(statesOf(await ask("govern:show", HOLDER, { all: true }))).to.deep.equal(["executed"]);
    expect(await errorMessageOf(ask("govern:show", HOLDER, { proposal }))).to.contain("--all");
    expect(await ask("govern:execute", HOLDER, { proposal: fullId })).to.equal("executed");
  });

  it("let the multisig take a role back from the governor with role:call", async () => {
    const { accessManager, governor, games } = fixture.deployment;
    const { multisig } = await parts();
    await handedOver("parameters");
    const scheduleAndExecute = async (call: object): Promise<void> => {
      await ask("role:call", MULTISIG, call);
      await time.increase(DELAY);
      await ask("role:call", MULTISIG, call);
    };
    const contract = "AccessManager";
    await scheduleAndExecute({
      contract,
      function: "grantRole",
      args: `${PARAMETERS_ROLE},${await multisig.getAddress()},1`,
    });
    await scheduleAndExecute({
      contract,
      function: "revokeRole",
      args: `${PARAMETERS_ROLE},${await governor!.getAddress()}`,
    });
    expect((await accessManager.hasRole(PARAMETERS_ROLE, governor!)).isMember).to.equal(false);
    await scheduleAndExecute({ contract: "Marketplace", function: "setFee", args: "300" });
    expect(await games!.marketplace.feeBps()).to.equal(300);
  });

  it("execute none of a handover's scheduled calls if one of them was canceled, and schedule that call again", async () => {
    const { accessManager, governor } = fixture.deployment;
    const { multisig } = await parts();
    await handOver("parameters");
    const { data } = callTo(accessManager, "grantRole", PARAMETERS_ROLE, governor!.target, DELAY);
    await accessManager.connect(multisig).cancel(multisig, accessManager, data);
    await time.increase(DELAY);
    expect(await handOver("parameters")).to.deep.equal(["scheduled"]);
    const safe = join(temporaryFolder("batch-"), "batch.json");
    await ask("govern:hand-over", MULTISIG, { roles: "parameters", safe });
    expect(existsSync(safe)).to.equal(false);
    expect((await accessManager.hasRole(PARAMETERS_ROLE, multisig)).isMember).to.equal(true);
  });

  it("refuse a handover if AccessManager.revokeRole was assigned to a role that the guardian can cancel, as verify:state reports", async () => {
    const manager = fixture.deployment.accessManager.connect((await parts()).multisig);
    const { selector } = manager.interface.getFunction("revokeRole");
    const { data } = callTo(manager, "setTargetFunctionRole", manager.target, [selector], PARAMETERS_ROLE);
    await manager.schedule(manager, data, 0);
    await time.increase(DELAY);
    await manager.execute(manager, data);
    expect(await errorMessageOf(handOver("parameters"))).to.contain("AccessManager.revokeRole role");
    expect((await differences(fixture)).map(({ subject }) => subject)).to.deep.equal(["AccessManager.revokeRole role"]);
  });

  it("refuse a handover while a treasury vault has given a COS allowance to any account other than the airdrop contract", async () => {
    const { cos, airdrop } = fixture.deployment.token!;
    const approve = async (contract: string, spender: unknown, amount: number) => {
      const call = { contract, function: "approve", args: [cos.target, spender, amount].join() };
      await ask("role:call", MULTISIG, call);
      await time.increase(DELAY);
      await ask("role:call", MULTISIG, call);
    };
    const { address } = Wallet.createRandom();
    await approve("AirdropVault", airdrop.target, 1);
    await approve("EcosystemVault", address, 1);
    expect(await errorMessageOf(handOver("parameters"))).to.contain(address);
    await approve("EcosystemVault", address, 0);
    expect(await handOver("parameters")).to.deep.equal(["scheduled", "scheduled"]);
  });

  it("pay a grant and rule on a file complaint through proposals", async () => {
    const { token, files } = fixture.deployment;
    const { address: to } = Wallet.createRandom();
    const { user } = await parts();
    const grant = { to, amount: "501", purpose: "a game" };
    expect(await errorMessageOf(ask("govern:grant", VALIDATOR, grant))).to.contain("nsufficient");
    await token!.cos.connect(user).approve(files!, await files!.COMPLAINT_FEE());
    await files!.connect(user).complain(ethers.id("a file"), "stolen");
    await handedOver("arbitration");
    await time.increase(await files!.RESPONSE_SECONDS());
    const steps = [
      () => ask<string>("govern:grant", VALIDATOR, { ...grant, amount: "500" }),
      () => propose("Files.rule(1,true,7)"),
    ];
    for (const step of steps) {
      const proposal = await step();
      await queued(proposal);
      await ask("govern:execute", HOLDER, { proposal });
    }
    expect([await token!.cos.balanceOf(to), await files!.blockedUntil(ethers.id("a file"))]).to.deep.equal([
      parseEther("500"),
      7n,
    ]);
  });

  it("warn about a proposal whose call cannot be decoded, and let the guardian cancel it even if its description is not UTF-8", async () => {
    const governor = fixture.deployment.governor!;
    const { operators } = await parts();
    const calls = callArguments([{ to: Wallet.createRandom().address, value: "0", data: "0x12345678" }]);
    const data = governor.interface.encodeFunctionData("propose", [...calls, "~~~"]).replace("7e7e7e", "ff1bfe");
    await operators[0]!.sendTransaction({ to: governor, data });
    const proposal = `${await governor.hashProposal(...calls, ethers.keccak256("0xff1bfe"))}`;
    const { lines } = await recordingSay(() => ask<object>("govern:show", HOLDER, { proposal, quiet: false }));
    expect(lines.join()).to.contain("cannot be decoded").and.not.contain("\u001b");
    expect(await ask("govern:cancel", GUARDIAN, { proposal })).to.equal("cancelled");
  });

  it("allow one open proposal per proposer, and let anyone cancel it once the proposer's votes fall below the threshold", async () => {
    const delegation = fixture.deployment.delegation!;
    const { operators, user } = await parts();
    const to = await user.getAddress();
    const grant = (amount: string) => ask<string>("govern:grant", VALIDATOR, { to, amount, purpose: "x" });
    const proposal = await grant("1");
    expect(await errorMessageOf(grant("2"))).to.contain(proposal);
    expect(await errorMessageOf(ask("govern:cancel", HOLDER, { proposal }))).to.contain("threshold");
    for (const signer of [operators[0]!, user]) {
      const { shares } = await delegation.positionOf(operators[0]!, signer);
      await delegation.connect(signer).undelegate(operators[0]!, shares);
    }
    await time.increase(2);
    const { lines } = await recordingSay(() => ask<object>("govern:show", HOLDER, { proposal, quiet: false }));
    expect(lines.join()).to.contain("govern:cancel");
    expect(await ask("govern:cancel", HOLDER, { proposal })).to.equal("cancelled");
  });

  it("refuse a handover until the staked and delegated COS is at least three times the voting quorum", async () => {
    const { operators, user } = await parts();
    const delegation = fixture.deployment.delegation!.connect(user);
    await delegation.undelegate(operators[0]!, parseEther("20000"));
    await delegation.connect(operators[0]).undelegate(operators[0]!, parseEther("1"));
    expect(await errorMessageOf(handOver("parameters"))).to.contain("needs 30000.0");
  });

  it("change a future COS issuance phase by proposal, unless it exceeds the budget or the guardian cancels it", async () => {
    const schedule = fixture.deployment.token!.releaseSchedule;
    const { total } = await schedule.phaseOf(6);
    await handedOver("parameters");
    expect(await errorMessageOf(propose(`ReleaseSchedule.setPhase(6,${await schedule.BUDGET()})`))).to.match(/budget/i);

    const vetoed = await propose("ReleaseSchedule.setPhase(6,1)");
    await queued(vetoed);
    await ask("role:call", GUARDIAN, { contract: "ReleaseSchedule", function: "setPhase", args: "6,1", cancel: true });
    const shown = await ask<readonly ShownProposal[]>("govern:show", HOLDER, { proposal: vetoed });
    expect(statesOf(shown)).to.deep.equal(["cancelled"]);
    expect(shown[0]).to.include.keys("votes", "quorum");
    expect((await schedule.phaseOf(6)).total).to.equal(total);

    const proposal = await propose("ReleaseSchedule.setPhase(6,2)");
    await queued(proposal);
    await ask("govern:execute", HOLDER, { proposal });
    expect((await schedule.phaseOf(6)).total).to.equal(2n);
    expect(await differences(fixture)).to.deep.equal([]);
  });

  it("do not let a governor with only the parameters and arbitration roles propose vault payments or role grants [GOV-5]", async () => {
    const cos = fixture.deployment.token!.cos.target;
    const account = Wallet.createRandom().address;
    for (const role of ["parameters", "arbitration"]) await handedOver(role);
    expect(await handOver("parameters")).to.deep.equal([]);
    for (const call of [
      `EcosystemVault.transfer(${cos},${account},1)`,
      `ReleaseSchedule.setRecipient(${account})`,
      `AccessManager.grantRole(${TREASURER_ROLE},${account},0)`,
    ]) {
      expect(await errorMessageOf(propose(call)), call).to.contain("does not have the role");
    }
  });
});
