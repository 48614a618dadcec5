import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { deploy } from "../../../deploy/deployment";
import { LIVE_GAMES } from "../../../deploy/parameters/games";
import { homeParameters, optionsFor, parts, startValidators } from "../../support/scenes/deployment";

/** The home chain in operation, in the schedule's first phase, with COS for the user. */
async function running() {
  const parameters = await homeParameters();
  if (parameters.token === undefined) throw new Error("not the home chain");
  const release = { ...parameters.token.release, start: BigInt(await time.latest()) };
  // Without the sample games, which the registry would reject if they were instrumented for coverage.
  const options = await optionsFor({ ...parameters, token: { ...parameters.token, release }, games: LIVE_GAMES });
  const deployment = await deploy(options);
  await startValidators(deployment);
  const { delegation, liveness, token } = deployment;
  if (delegation === undefined || liveness === undefined || token === undefined) throw new Error("not the home chain");
  const { multisig, operators, user } = await parts();
  await token.vesting.investors["release(address)"](token.cos);
  await token.cos.connect(multisig).transfer(user, parseEther("1000"));
  const close = async () => {
    const from = await liveness.closableAt();
    if (BigInt(await time.latest()) < from) await time.increaseTo(from);
    await liveness.connect(user).closePeriod();
  };
  return { delegation, liveness, token, operators, user, close };
}

describe("ReleaseSchedule: validator rewards in a full deployment", () => {
  it("pays validators and delegators whenever any account closes a reward period, without an admin call", async () => {
    const { delegation, token, operators, user, close } = await loadFixture(running);
    const { cos, releaseSchedule: schedule } = token;
    // Amounts that were due before the first bond belong to the vault.
    await close();
    const early = await schedule.released();
    expect(early).to.be.above(0);
    expect(await delegation.undistributed()).to.equal(early);

    const [validator] = operators;
    await cos.connect(user).approve(delegation, parseEther("1000"));
    await delegation.connect(user).delegate(validator!, parseEther("1000"));
    const bondedAt = BigInt(await time.latest());
    const held = await cos.balanceOf(schedule);
    // Its proposer was elected before the first bond; the next one is the only validator with a bond.
    await close();
    await close();
    const released = (await schedule.released()) - early;
    expect(held - (await cos.balanceOf(schedule))).to.equal(released);
    const { reward } = await delegation.positionOf(validator!, user);
    const { reward: commission } = await delegation.positionOf(validator!, validator!);
    // The only bond earns half of itself a year, not the whole release.
    const paid = (parseEther("500") * ((await delegation.settledAt()) - bondedAt)) / (365n * 86_400n);
    expect(reward + commission + (await delegation.unsweptCommunity())).to.be.within(paid - 10n, paid);
    expect(reward).to.be.above((paid * 3n) / 4n);
    expect((await delegation.undistributed()) - early).to.be.closeTo(released - paid, 2n);

    await expect(delegation.connect(user).claim(validator!, user)).to.changeTokenBalance(cos, user, reward);
    expect(await delegation.unsettled()).to.equal(0);
  });

  it("lets a reward period close even if releasing its COS fails, and pays the missed rewards in the next period", async () => {
    const { delegation, liveness, token, user, close } = await loadFixture(running);
    const { cos, releaseSchedule: schedule } = token;
    await close();
    const before = await schedule.released();
    const held = await cos.balanceOf(schedule);
    const sender = await ethers.getImpersonatedSigner(await schedule.getAddress());
    await setBalance(sender.address, parseEther("100"));
    await cos.connect(sender).transfer(user, held);
    const period = await liveness.openPeriod();
    await close();
    expect(await liveness.openPeriod()).to.equal(period + 1n);
    expect(await schedule.released()).to.equal(before);

    await cos.connect(user).transfer(schedule, held);
    await close();
    expect(await schedule.releasable()).to.equal(0);
    const settled = await delegation.queryFilter(delegation.filters.EpochSettled(period + 1n));
    expect(settled.map(({ args }) => args.reward)).to.deep.equal([(await schedule.released()) - before]);
    expect(settled[0]!.args.reward).to.be.above(0);
  });
});
