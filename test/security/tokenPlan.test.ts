import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256, parseEther, type BaseContract } from "ethers";
import { ethers } from "hardhat";
import { EXPOSURE_SECONDS, PHASE_SECONDS, exposureOf } from "../../deploy/parameters/exposure";
import { COS_SUPPLY } from "../../deploy/parameters/token";
import { PARAMETERS_ROLE, TREASURER_ROLE } from "../../deploy/roles/roles";
import { verifyTokenPlan } from "../../deploy/verify/verifyTokenPlan";
import { DAY } from "../../protocol/durations";
import { airdropTree, treeFileOf } from "../support/airdropModel";
import { executeDelayed, fundedAccount, giveCos, loadMainnet, type Call } from "../support/scenes/mainnet";
import { temporaryFolder } from "../support/temporaryFolder";
import { differences, errorMessageOf, run } from "../tasks/support";

const million = (count: number): bigint => parseEther(`${count}`) * 1_000_000n;

async function deployed() {
  const mainnet = await loadMainnet();
  const { token, nodeStaking, cosStaking, parameters } = mainnet.deployment;
  const thief = await fundedAccount("thief");
  const start = BigInt(mainnet.start);
  const pools = { nodeStaking: nodeStaking!, cosStaking: cosStaking! };
  return { mainnet, thief, start, plan: parameters.token!, ...token!, ...pools };
}
type Scene = Awaited<ReturnType<typeof deployed>>;

const call = (target: BaseContract, name: string, ...args: unknown[]): Call => [
  target,
  target.interface.encodeFunctionData(name, args),
];

/** The ways in which a stolen multisig can give a thief every power over COS, without a delay. */
const TAKEOVERS: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  "grants the roles to a thief": ({ mainnet, thief }) => {
    const grant = (role: bigint) => call(mainnet.deployment.accessManager, "grantRole", role, thief.address, 0);
    return executeDelayed(mainnet, mainnet.multisig, grant(TREASURER_ROLE), grant(PARAMETERS_ROLE));
  },
  "moves the contracts to a thief's access manager": async ({ mainnet, thief, ...scene }) => {
    const own = await ethers.deployContract("AccessManager", [thief]);
    const calls = [scene.ecosystemVault, scene.airdropVault, scene.airdrop, scene.releaseSchedule].map(({ target }) =>
      call(mainnet.deployment.accessManager, "updateAuthority", target, own.target),
    );
    await executeDelayed(mainnet, mainnet.multisig, ...calls);
  },
};

/** Returns a list with a single entry, whose Merkle proof is empty. */
const listFor = (account: string, amount: bigint) => airdropTree([{ account, amount }]);

/** Returns the COS that is still in a vesting wallet, a reward stream or the release schedule. */
async function lockedCos({ cos, vesting, reserves, releaseSchedule, nodeStaking, cosStaking }: Scene): Promise<bigint> {
  const holders = [...Object.values(vesting), ...Object.values(reserves), releaseSchedule, nodeStaking, cosStaking];
  const balances = await Promise.all(holders.map((holder) => cos.balanceOf(holder)));
  return balances.reduce((sum, balance) => sum + balance) - (await cosStaking.totalStaked());
}

/** Takes everything within reach until the time `end`, and returns the COS that the thief then owns. */
async function steal(scene: Scene, end: bigint): Promise<bigint> {
  const { thief, cos, start, plan } = scene;
  const ecosystem = scene.ecosystemVault.connect(thief);
  const airdrops = scene.airdropVault.connect(thief);
  const schedule = scene.releaseSchedule.connect(thief);
  const pool = scene.cosStaking.connect(thief);
  const sink = await ethers.deployContract("CreditableMock", [cos]);
  await schedule.setRecipient(sink);
  // Move the budget of all later phases as far forward as possible.
  for (let phase = 2; phase < 7; phase++) await schedule.setPhase(phase, 0);
  await schedule.setPhase(1, plan.release.budget / 2n);
  await expect(schedule.setPhase(0, plan.release.budget)).to.be.revertedWithCustomError(schedule, "PhaseBegun");
  // Stake alone. A stream cannot be sped up by bringing its end forward.
  await ecosystem.transfer(cos, thief, million(20));
  await cos.connect(thief).approve(pool, MaxUint256);
  await pool.pledge(0, million(20), 0);
  await expect(ecosystem.fund(cos, pool, 0, end)).to.be.revertedWithCustomError(pool, "EmissionEndFalls");
  await ecosystem.fund(cos, pool, 0, start + plan.streams.cos.duration);

  await time.increaseTo(end - 60n);
  await schedule.release();
  await pool.leave(await pool.lastPosition());
  await pool.claim(await pool.lastPosition(), thief);
  for (const each of [pool, scene.nodeStaking]) await each.sweepUndistributed();
  for (const wallet of [...Object.values(scene.reserves), ...Object.values(scene.vesting)]) {
    await wallet["release(address)"](cos);
  }
  const amount = await cos.balanceOf(airdrops);
  await airdrops.approve(cos, scene.airdrop, MaxUint256);
  await scene.airdrop.connect(thief).openRound(listFor(thief.address, amount).root, amount, 0, end);
  await scene.airdrop.connect(thief).claim(0, 0, amount, []);
  await ecosystem.transfer(cos, thief, await cos.balanceOf(ecosystem));
  return (await cos.balanceOf(thief)) + (await cos.balanceOf(sink)) + (await pool.stakedOf(thief));
}

/** Pays out all of the ecosystem vault's COS, as a treasurer may do at any time. */
async function emptyEcosystemVault({ mainnet, cos, ecosystemVault, reserves, thief }: Scene): Promise<void> {
  await reserves.ecosystem["release(address)"](cos);
  const payment = call(ecosystemVault, "transfer", cos.target, thief.address, await cos.balanceOf(ecosystemVault));
  await executeDelayed(mainnet, mainnet.multisig, payment);
}

describe("COS token distribution with mainnet parameters", () => {
  it("allocates the whole supply at deployment, and passes the verify:state task [TOKEN-8]", async () => {
    const scene = await loadFixture(deployed);
    const { cos, reserves, vesting } = scene;
    const holdings = [
      [scene.releaseSchedule, 250],
      [scene.nodeStaking, 90],
      [scene.cosStaking, 60],
      [scene.ecosystemVault, 20],
      [reserves.ecosystem, 80],
      [scene.airdropVault, 40],
      [reserves.airdrop, 160],
      [vesting.contributors, 150],
      [vesting.advisors, 50],
      [vesting.investors, 100],
    ] as const;
    for (const [holder, count] of holdings) expect(await cos.balanceOf(holder)).to.equal(million(count));
    expect(holdings.reduce((sum, [, count]) => sum + million(count), 0n)).to.equal(COS_SUPPLY);
    expect(await differences(scene.mainnet)).to.deep.equal([]);
  });

  it("fails verification if a funded amount, reward rate or duration falls short of the token plan", async () => {
    const { mainnet, plan } = await loadFixture(deployed);
    const { release, streams, reserves } = plan;
    const token = {
      ...plan,
      release: { ...release, budget: release.budget + 1n },
      streams: {
        nodes: { ...streams.nodes, amount: million(91) },
        cos: { ...streams.cos, duration: streams.cos.duration + 1n },
      },
      reserves: { ...reserves, airdrop: { ...reserves.airdrop, vesting: reserves.airdrop.vesting + 1n } },
    };
    const { deployment } = mainnet;
    const parameters = { ...deployment.parameters, token };
    const findings = await verifyTokenPlan({ ...deployment, parameters }, ethers.provider);
    expect(findings.filter(({ verdict }) => verdict !== "same").map(({ subject }) => subject)).to.deep.equal([
      "ReleaseSchedule funding",
      "ReleaseSchedule phase 6",
      "vesting of the airdrop reserve: funding",
      "NodeStaking reward rate",
      "COSStaking reward end",
    ]);
  });

  for (const [route, takeOver] of Object.entries(TAKEOVERS)) {
    it(`keeps 90% of the supply locked for the first 30 days if a compromised multisig ${route} [TOKEN-8]`, async () => {
      const scene = await loadFixture(deployed);
      await takeOver(scene);
      const loot = await steal(scene, scene.start + EXPOSURE_SECONDS);
      const { total } = exposureOf(scene.plan, scene.start, EXPOSURE_SECONDS);
      expect(total).to.be.at.most(COS_SUPPLY / 10n);
      expect(COS_SUPPLY - (await lockedCos(scene))).to.be.at.most(total);
      // The theft gets almost all of the computed exposure, so the bound is tight.
      expect(loot).to.be.within(total - million(0.1), total);
    });
  }

  it("lets a thief with every role take no more in six years than exposureOf predicts, even by moving validator rewards forward [TOKEN-8]", async () => {
    const scene = await loadFixture(deployed);
    await TAKEOVERS["grants the roles to a thief"]!(scene);
    const seconds = 2_190n * DAY;
    const loot = await steal(scene, scene.start + seconds);
    const { total, groups } = exposureOf(scene.plan, scene.start, seconds);
    expect(COS_SUPPLY - (await lockedCos(scene))).to.be.at.most(total);
    // The five validators' core nodes earned about one million COS, which the thief does not get.
    expect(loot).to.be.within(total - groups - million(1.1), total - groups);
  });

  it("pays all seven phases of validator rewards even if the ecosystem vault is emptied [TOKEN-9]", async () => {
    const scene = await loadFixture(deployed);
    const { cos, releaseSchedule, mainnet, start } = scene;
    await emptyEcosystemVault(scene);
    for (const [phase, count] of [125, 62.5, 31.25, 15.625, 7.8125, 3.90625, 3.90625].entries()) {
      const before = await cos.balanceOf(mainnet.deployment.delegation!);
      for (const half of [1n, 2n]) {
        await time.setNextBlockTimestamp(start + BigInt(phase) * PHASE_SECONDS + (half * PHASE_SECONDS) / 2n);
        await releaseSchedule.release();
      }
      expect((await cos.balanceOf(mainnet.deployment.delegation!)) - before).to.equal(million(count));
    }
    expect(await cos.balanceOf(releaseSchedule)).to.equal(0n);
  });

  it("pays the COS and node staking rewards to their end even if the ecosystem vault is emptied [TOKEN-9]", async () => {
    const scene = await loadFixture(deployed);
    const { cos, cosStaking, nodeStaking, mainnet, start } = scene;
    const staker = await fundedAccount("staker");
    const operator = mainnet.operators[0]!;
    await giveCos(mainnet, staker, million(20));
    await cos.connect(staker).approve(cosStaking, MaxUint256);
    await cosStaking.connect(staker).pledge(0, million(20), start + 2_920n * DAY);
    await emptyEcosystemVault(scene);
    await time.increaseTo(start + 2_920n * DAY);

    await cosStaking.connect(staker).leave(1);
    await cosStaking.connect(staker).claim(1, staker);
    expect(await cos.balanceOf(staker)).to.be.closeTo(million(60), million(0.001));
    // A core node earns 100 of the 11,000 BNB that the pool assumes, for two of the stream's eight years.
    await nodeStaking.connect(operator).claim(1, operator);
    expect(await cos.balanceOf(operator)).to.be.closeTo(million(90) / 110n / 4n, parseEther("1"));
    expect((await nodeStaking.emitted()) + (await nodeStaking.undistributed())).to.equal(million(90));
    const findings = await verifyTokenPlan(mainnet.deployment, ethers.provider);
    expect(findings.filter(({ verdict }) => verdict !== "same")).to.deep.equal([]);
  });

  it("funds airdrop rounds as the reserve vests, up to all 200 million COS [TOKEN-9]", async () => {
    const { mainnet, cos, airdrop, airdropVault, start } = await loadFixture(deployed);
    const player = await fundedAccount("player");
    const folder = temporaryFolder("airdrop-");
    for (const [round, [day, count]] of [[0, 40] as const, [365, 40] as const, [1_460, 120] as const].entries()) {
      if (day > 0) await time.increaseTo(start + BigInt(day) * DAY);
      const tree = join(folder, `${round}.json`);
      const end = start + BigInt(day + 60) * DAY;
      const open = async (amount: bigint, args: object = {}) => {
        await writeFile(tree, treeFileOf([{ account: player.address, amount }]));
        return run(mainnet.file, "airdrop:open", { tree, start: `${start}`, end: `${end}`, ...args });
      };
      const amount = million(count);
      expect(await errorMessageOf(open(amount + million(1)))).to.contain("Cannot fund the round");
      if (day > 0) {
        const withSafe = open(amount, { safe: join(folder, "batch.json") });
        expect(await errorMessageOf(withSafe)).to.contain("vesting:release");
      }
      if (round === 2) await run(mainnet.file, "vesting:release", { group: "airdrop" });
      // The task releases what has vested, and prints the calls for the multisig.
      await open(amount);
      await executeDelayed(
        mainnet,
        mainnet.multisig,
        call(airdropVault, "approve", cos.target, airdrop.target, amount),
        call(airdrop, "openRound", listFor(player.address, amount).root, amount, start, end),
      );
      await airdrop.connect(player).claim(round, 0, amount, []);
    }
    expect(await cos.balanceOf(player)).to.equal(million(200));
  });
});
