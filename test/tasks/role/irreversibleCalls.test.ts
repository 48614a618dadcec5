import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { id, parseEther } from "ethers";
import hre from "hardhat";
import { requireRemoteGateway } from "../../../tasks/qcp/remoteGateway";
import { OWN_TASKS } from "../../../tasks/role/irreversibleCalls";
import { openSession } from "../../../tasks/session";
import { accountOf } from "../../support/localAccounts";
import { afresh, errorMessageOf, run, running, type TasksFixture } from "../support";

const DAY = 86_400;
const OTHER = accountOf(11).address;

describe("Calls that a mistyped argument makes irreversible", () => {
  let fixture: TasksFixture;
  let now: number;
  beforeEach(async () => {
    fixture = await afresh(running);
    now = await time.latest();
  });

  const act = (task: string, args: object): Promise<unknown> => run(fixture.file, task, { from: "1", ...args });

  function roleCall(name: string, args: string): Promise<unknown> {
    const [contract, called] = name.split(".");
    return act("role:call", { contract, function: called, args });
  }

  async function scheduleAndExecute(task: string, args: object): Promise<void> {
    expect(await act(task, args)).to.include({ outcome: "scheduled" });
    await time.increase(61);
    expect(await act(task, args)).to.include({ outcome: "executed" });
  }

  it("are refused by role:call and govern:propose if they have a task that reads another chain", async () => {
    for (const [name, task] of Object.entries(OWN_TASKS)) {
      expect(await errorMessageOf(roleCall(name, "1"))).to.contain(task);
      expect(await errorMessageOf(act("govern:propose", { calls: `${name}(1)`, description: "x" }))).to.contain(task);
    }
  });

  it("are executed by role:call if something else has scheduled them, as 3.0.0 did", async () => {
    const { accessManager, gateway } = fixture.deployment;
    const data = gateway.interface.encodeFunctionData("addLane", [
      77,
      OTHER,
      { headerInterval: 4, maxGas: 1_000_000, maxBytes: 1_000 },
    ]);
    const multisig = await hre.ethers.getSigner(fixture.deployment.parameters.multisig);
    await accessManager.connect(multisig).schedule(gateway, data, 0);
    await time.increase(61);
    const addLane = (): Promise<unknown> => roleCall("Gateway.addLane", `77,${OTHER},[4,1000000,1000]`);
    expect(await addLane()).to.include({ outcome: "executed" });
    expect(await addLane()).to.include({ outcome: "done" });
  });

  it("are refused by role:call with a time or a delay in milliseconds, or an authority that is none", async () => {
    const { gateway, nodeStaking, token } = fixture.deployment;
    const late = now * 1_000;
    const mistakes = {
      "Rollup.setMovesHalt": [`${late},${late + 60}`, "90 days"],
      "EcosystemVault.fund": [`${token?.cos.target},${nodeStaking?.target},${parseEther("1000")},${late}`, "3650 days"],
      "MerkleAirdrop.openRound": [`${id("root")},1,${now},${late}`, "3650 days"],
      "AccessManager.grantRole": [`0,${OTHER},172800000`, "365 days"],
      "AccessManager.setGrantDelay": ["0,172800000", "365 days"],
      "AccessManager.setTargetAdminDelay": [`${gateway.target},172800000`, "365 days"],
      "AccessManager.updateAuthority": [`${gateway.target},${token?.cos.target}`, "not an access manager"],
    } as const;
    for (const [name, [args, reason]] of Object.entries(mistakes)) {
      expect(await errorMessageOf(roleCall(name, args)), name).to.contain(reason);
    }
  });

  it("revoke ADMIN only after a successor has it, but schedule both calls together", async () => {
    const revoke = (): Promise<unknown> =>
      roleCall("AccessManager.revokeRole", `0,${fixture.deployment.parameters.multisig}`);
    const grant = (): Promise<unknown> => roleCall("AccessManager.grantRole", `0,${OTHER},60`);
    await grant();
    expect(await revoke()).to.include({ outcome: "scheduled" });
    await time.increase(61);
    expect(await errorMessageOf(revoke())).to.contain("successor");
    await grant();
    expect(await revoke()).to.include({ outcome: "executed" });
  });

  it("include a lane on a live network, which is refused if nothing confirms its gateway", async () => {
    const session = { ...(await openSession(hre, { deployment: fixture.file })), live: true };
    const lane = { chainId: 123_456n, remote: OTHER, local: `${fixture.deployment.gateway.target}`, target: undefined };
    expect(await errorMessageOf(requireRemoteGateway(session, lane))).to.contain("--target");
  });

  it("include layer2:halt-moves, which takes a date and refuses one in the wrong year", async () => {
    const from = now + 20 * DAY;
    const halt = (start: number): object => ({ start: new Date(start * 1_000).toISOString(), days: "14" });
    expect(await errorMessageOf(act("layer2:halt-moves", halt(from + 365 * DAY)))).to.contain("90 days");
    await scheduleAndExecute("layer2:halt-moves", halt(from));
    const announced = await fixture.deployment.rollup!.rollup.movesHaltAt(from);
    expect([announced.from, announced.to]).to.deep.equal([from, from + 14 * DAY]);
  });

  it("include vault:transfer, which takes whole tokens", async () => {
    const { cos, airdropVault } = fixture.deployment.token!;
    const before = await cos.balanceOf(airdropVault);
    await scheduleAndExecute("vault:transfer", { vault: "airdrop", to: OTHER, amount: "12.5" });
    expect(await cos.balanceOf(OTHER)).to.equal(parseEther("12.5"));
    expect(await cos.balanceOf(airdropVault)).to.equal(before - parseEther("12.5"));
  });

  it("include vault:fund, which takes whole tokens and the end of the rewards", async () => {
    const pool = fixture.deployment.nodeStaking!;
    const before = await pool.funded();
    const until = now + 3_000 * DAY;
    const funding = { pool: "node", amount: "1000000" };
    const late = new Date((now + 4_000 * DAY) * 1_000).toISOString();
    expect(await errorMessageOf(act("vault:fund", { ...funding, until: late }))).to.contain("3650 days");
    await scheduleAndExecute("vault:fund", { ...funding, until: new Date(until * 1_000).toISOString() });
    await scheduleAndExecute("vault:fund", { ...funding, amount: "5", until: `${until}` });
    expect(await pool.emissionEnd()).to.equal(until);
    expect(await pool.funded()).to.equal(before + parseEther("1000005"));
  });
});
