import { impersonateAccount, loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, parseEther } from "ethers";
import { errorMessageOf, run as runTask, deployed } from "./support";

const DAY = 86_400;
/** The index of the delegator's account. */
const DELEGATOR = 8;
/** The index of the validator's account. */
const VALIDATOR = 9;

type BondsFixture = Awaited<ReturnType<typeof opened>>;

async function acting(account: string) {
  await impersonateAccount(account);
  await setBalance(account, parseEther("100"));
  return ethers.getSigner(account);
}

/** A validator with a pool, a delegator with 1,000 COS, and a funded stream of rewards. */
async function opened() {
  const { deployment, file } = await deployed();
  const { delegation, token, validatorRegistry, deploymentFile } = deployment;
  if (delegation === undefined || token === undefined || validatorRegistry === undefined) throw new Error("not home");
  const signers = await ethers.getSigners();
  const delegator = signers[DELEGATOR]!.address;
  const validator = signers[VALIDATOR]!.address;
  const address = await delegation.getAddress();
  const { cos } = token;
  const byRegistry = delegation.connect(await acting(await delegation.registry()));
  const byLiveness = delegation.connect(await acting(await delegation.liveness()));
  await byRegistry.open(validator, 2_000, 100, 1_000);
  await byRegistry.updateActiveSet(ZeroAddress, validator);
  const vault = await acting(deploymentFile.contracts.EcosystemVault?.address ?? "");
  await cos.connect(vault).transfer(delegator, parseEther("1000"));
  await cos.connect(vault).approve(address, parseEther("86400"));
  await delegation.connect(vault).fund(parseEther("86400"), (await time.latest()) + 10 * DAY);
  return {
    file,
    delegation,
    cos,
    delegator,
    validator,
    async settle() {
      await time.increase(DAY);
      const epoch = (await delegation.currentRewardEpoch()) - 1n;
      await byLiveness.settle(epoch, validator, [validator], []);
    },
    async slash(bps: number) {
      await byRegistry.slash(validator, bps);
    },
  };
}

/** As {@link opened}, with 100 COS bonded. */
async function bonded(): Promise<BondsFixture> {
  const fixture = await opened();
  await run(fixture, "validator:delegate", { amount: "100" });
  return fixture;
}

const run = <Result = unknown>({ file, validator }: BondsFixture, name: string, args: object = {}) =>
  runTask<Result>(file, name, { from: String(DELEGATOR), validator, ...args });

describe("Delegation tasks", () => {
  describe("validator:delegate", () => {
    it("delegates COS in a single transaction, and returns the delegated amount", async () => {
      const fixture = await loadFixture(opened);
      const { delegation, cos, delegator, validator } = fixture;
      const sent = await ethers.provider.getTransactionCount(delegator);
      const result = await run(fixture, "validator:delegate", { amount: "12.5" });
      expect(await ethers.provider.getTransactionCount(delegator)).to.equal(sent + 1);
      expect(result).to.deep.equal({ bond: parseEther("12.5"), total: parseEther("12.5") });
      expect((await delegation.positionOf(validator, delegator)).bond).to.equal(parseEther("12.5"));
      expect(await cos.allowance(delegator, await delegation.getAddress())).to.equal(0n);
    });

    it("uses the existing allowance if it is large enough", async () => {
      const fixture = await loadFixture(opened);
      const { delegation, cos, delegator } = fixture;
      const address = await delegation.getAddress();
      await cos.connect(await ethers.getSigner(delegator)).approve(address, parseEther("50"));
      await run(fixture, "validator:delegate", { amount: "20" });
      expect(await cos.allowance(delegator, address)).to.equal(parseEther("30"));
    });

    it("rejects an invalid validator or amount with a readable error, without sending a transaction", async () => {
      const fixture = await loadFixture(opened);
      const { delegator } = fixture;
      const before = await ethers.provider.getTransactionCount(delegator);
      const words = (args: Readonly<Record<string, unknown>>): Promise<string> =>
        errorMessageOf(run(fixture, "validator:delegate", { amount: "1", ...args }));
      expect(await words({ validator: "0x12" })).to.contain("--validator 0x12: not an address");
      expect(await words({ amount: "much" })).to.contain("--amount much: not an amount");
      expect(await words({ validator: delegator })).to.contain("no validator has registered with this account");
      expect(await words({ amount: "1001" })).to.contain("has 1000.0 COS, but needs 1001.0 COS");
      expect(await ethers.provider.getTransactionCount(delegator)).to.equal(before);
    });
  });

  describe("validator:undelegate and validator:withdraw", () => {
    it("undelegate part of a delegation, and pay it out only after the 15-day unbonding period", async () => {
      const fixture = await loadFixture(bonded);
      const { delegation, cos, delegator, validator } = fixture;
      const { id } = await run<{ id: bigint }>(fixture, "validator:undelegate", { amount: "30" });
      expect(id).to.equal(0n);
      expect(await delegation.bondOf(validator)).to.equal(parseEther("70"));
      expect(await errorMessageOf(run(fixture, "validator:withdraw"))).to.contain("nothing is ready");
      expect(await errorMessageOf(run(fixture, "validator:withdraw", { id: "0" }))).to.contain("Still unbonding");
      await time.increase(15 * DAY);
      const result = await run(fixture, "validator:withdraw", { to: validator });
      expect(result).to.deep.equal({ paid: parseEther("30"), ids: [0n] });
      expect(await cos.balanceOf(validator)).to.equal(parseEther("30"));
      expect(await cos.balanceOf(delegator)).to.equal(parseEther("900"));
    });

    it("interpret --amount as COS after a slash, undelegate everything if it is omitted, and withdraw all matured requests", async () => {
      const fixture = await loadFixture(bonded);
      const { delegation, cos, delegator, validator } = fixture;
      await fixture.slash(3_000);
      await run(fixture, "validator:undelegate", { amount: "20" });
      await run(fixture, "validator:undelegate", { amount: "35" });
      expect((await delegation.positionOf(validator, delegator)).bond).to.be.within(
        parseEther("15") - 2n,
        parseEther("15"),
      );
      await time.increase(DAY);
      await run(fixture, "validator:undelegate");
      expect((await delegation.positionOf(validator, delegator)).shares).to.equal(0n);
      await time.increase(14 * DAY);
      expect((await run<{ ids: bigint[] }>(fixture, "validator:withdraw")).ids).to.deep.equal([0n, 1n]);
      await time.increase(DAY);
      expect((await run<{ ids: bigint[] }>(fixture, "validator:withdraw")).ids).to.deep.equal([2n]);
      expect(await cos.balanceOf(delegator)).to.be.within(parseEther("970") - 3n, parseEther("970"));
    });

    it("leave no shares if --amount equals the whole delegation after a slash", async () => {
      const fixture = await loadFixture(bonded);
      const { delegation, delegator, validator } = fixture;
      await fixture.slash(5_000);
      await run(fixture, "validator:undelegate", { amount: "50" });
      expect((await delegation.positionOf(validator, delegator)).shares).to.equal(0n);
    });

    it("reject an excessive amount, a missing delegation and an invalid request ID with readable errors", async () => {
      const fixture = await loadFixture(bonded);
      expect(await errorMessageOf(run(fixture, "validator:undelegate", { amount: "101" }))).to.contain(
        "Your delegation is 100.0 COS",
      );
      expect(await errorMessageOf(run(fixture, "validator:undelegate", { from: "7" }))).to.contain(
        "has no COS delegated to",
      );
      expect(await errorMessageOf(run(fixture, "validator:withdraw"))).to.contain("has no unbonding COS");
      expect(await errorMessageOf(run(fixture, "validator:withdraw", { id: "3" }))).to.contain(
        "there is no unbonding request with this number",
      );
      expect(await errorMessageOf(run(fixture, "validator:withdraw", { id: "x" }))).to.contain(
        "--id x: not a whole number",
      );
    });
  });

  describe("validator:claim", () => {
    it("pays a delegator its rewards and a validator its commission", async () => {
      const fixture = await loadFixture(bonded);
      const { cos, delegator, validator } = fixture;
      expect(await errorMessageOf(run(fixture, "validator:claim"))).to.contain("wait for the next");
      await fixture.settle();
      const { paid } = await run<{ paid: bigint }>(fixture, "validator:claim");
      expect(await cos.balanceOf(delegator)).to.equal(parseEther("900") + paid);
      const own = await run<{ paid: bigint }>(fixture, "validator:claim", { from: String(VALIDATOR), to: delegator });
      // The commission is a tenth: the remainder is nine times as much, but for the rounding of two credits.
      expect(own.paid * 9n).to.be.within(paid - 20n, paid + 20n);
      expect(await cos.balanceOf(delegator)).to.equal(parseEther("900") + paid + own.paid);
      expect(await cos.balanceOf(validator)).to.equal(0n);
    });
  });

  describe("validator:commission", () => {
    it("changes the commission only after 24 hours, and only within the pool's max rate and max step", async () => {
      const fixture = await loadFixture(opened);
      const set = (percent: string) => run(fixture, "validator:commission", { percent, from: String(VALIDATOR) });
      expect(await errorMessageOf(set("12"))).to.contain("one change in 24 hours");
      await time.increase(DAY);
      expect(await errorMessageOf(set("20.01"))).to.contain("the commission is above the pool's maximum");
      expect(await errorMessageOf(set("11.01"))).to.contain("change it in steps");
      expect(await errorMessageOf(set("a lot"))).to.contain("--percent a lot: not a percentage");
      expect(await errorMessageOf(set("1.2345"))).to.contain("at most 2 decimals");
      expect(await set("11")).to.deep.equal({ commissionBps: 1_100n });
    });
  });
});
