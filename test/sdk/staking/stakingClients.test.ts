import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-toolbox/network-helpers";
import { expect } from "chai";
import { BrowserProvider, ZeroAddress, parseEther } from "ethers";
import { ethers, network } from "hardhat";
import {
  COSStakingClient,
  DelegationClient,
  NEVER,
  NodeStakingClient,
  decodeRevert,
  sendCall,
  type LockPeriod,
} from "../../../sdk/exports/staking";
import { outsideDeveloper, sdkErrorOf } from "../../support/scenes/outsideDeveloper";

const THOUSAND = parseEther("1000");

describe("SDK staking clients", () => {
  it("stakes COS with one approval, unstakes it, claims the reward and withdraws", async () => {
    const { deployment, signer, cos } = await loadFixture(outsideDeveloper);
    const staking = new COSStakingClient(signer, deployment);
    const [flexible] = (await staking.lockPeriods()) as [LockPeriod];
    const before = await cos.balanceOf(signer);

    const receipt = await sendCall(signer, staking.prepareStake(flexible, THOUSAND));
    const { id = 0n, end } = staking.openedPosition(receipt) ?? {};
    expect([end, await cos.allowance(signer, staking.address)]).to.deep.equal([NEVER, 0n]);
    const positions = await staking.positionsOf(signer.address.toLowerCase());
    expect(positions.map((each) => [each.id, each.principal])).to.deep.equal([[id, THOUSAND]]);
    expect(await staking.positionsOf(ZeroAddress)).to.deep.equal([]);
    expect(await staking.state()).to.include({ totalStaked: THOUSAND, needsUpdate: false });
    expect(await staking.dailyReward(id)).to.be.above(0n);

    await time.increase(86_400);
    await sendCall(signer, staking.prepareUnstake(id));
    const reward = await staking.claimableReward(id);
    await sendCall(signer, staking.prepareClaim(id, signer.address));
    expect(await staking.claimableReward(id)).to.equal(0n);
    await time.increase(await staking.cooldownSeconds());
    await sendCall(signer, staking.prepareWithdraw(id, signer.address));
    expect(reward).to.be.above(0n);
    expect(await cos.balanceOf(signer)).to.equal(before + reward);
  });

  it("stakes a cellular node through the signer's own sendTransaction, and renews it after the lock period", async () => {
    const { deployment, signer } = await loadFixture(outsideDeveloper);
    const nodes = new NodeStakingClient(ethers.provider, deployment);
    const { price, remaining } = await nodes.terms("cellular");
    await signer.sendTransaction(await nodes.prepareStake("cellular"));
    const id = await nodes.lastPositionId();
    expect(await nodes.position(id)).to.include({ owner: signer.address, principal: price });
    expect([await nodes.kindOf(id), (await nodes.terms("cellular")).remaining]).to.deep.equal([
      "cellular",
      remaining - 1n,
    ]);

    await time.increase(await nodes.lockSeconds());
    const renewal = nodes.openedPosition(await sendCall(signer, nodes.prepareRenew(id)));
    expect([await nodes.stateOf(id), renewal?.id]).to.deep.equal(["renewed", id + 1n]);
  });

  it("delegates COS through a plain ethers provider, undelegates part of it, and withdraws after the unbonding period", async () => {
    const { deployment, signer: account, cos } = await loadFixture(outsideDeveloper);
    const provider = new BrowserProvider(network.provider);
    const signer = await provider.getSigner(account.address);
    const client = new DelegationClient(ethers.provider, deployment);
    const validator = (await client.validators()).find(({ isActive }) => isActive)?.address ?? "";
    await sendCall(signer, client.prepareDelegate(validator, THOUSAND));
    provider.destroy();

    const held = await client.delegation(validator, account.address);
    expect((await sdkErrorOf(() => client.prepareUndelegate(held, THOUSAND + 1n))).context.error).to.equal(
      "SharesExceeded",
    );
    await sendCall(account, await client.prepareUndelegate(held, THOUSAND / 4n));
    const { bond, unbondings } = await client.delegation(validator, account.address);
    expect([bond, unbondings.map(({ amount }) => amount)]).to.deep.equal([parseEther("750"), [parseEther("250")]]);

    await time.increase((await client.terms()).unbondingSeconds);
    const before = await cos.balanceOf(account);
    await sendCall(account, client.prepareWithdraw(validator, 0n, account.address));
    expect(await cos.balanceOf(account)).to.equal(before + parseEther("250"));
    expect((await client.delegation(validator, account.address)).unbondings).to.deep.equal([]);
  });

  it("reports a revert as CHAIN_REVERTED, whether it comes from a read, a local check, sendCall or the signer", async () => {
    const { deployment, signer } = await loadFixture(outsideDeveloper);
    const staking = new COSStakingClient(ethers.provider, deployment);
    const [flexible] = (await staking.lockPeriods()) as [LockPeriod];
    const call = staking.prepareClaim(99n, signer.address);
    const errors = [
      await sdkErrorOf(() => staking.position(99n)),
      await sdkErrorOf(() => sendCall(signer, call)),
      decodeRevert(await signer.sendTransaction(call).catch((error: unknown) => error), call.errors),
    ];
    for (const error of errors) {
      expect(error?.code).to.equal("CHAIN_REVERTED");
      expect(error?.context)
        .to.deep.include({ error: "UnknownPosition", args: [99n] })
        .and.include.keys("means", "remedy");
    }
    const tooLittle = await sdkErrorOf(() => staking.prepareStake(flexible, flexible.minimum - 1n));
    expect([tooLittle.code, tooLittle.context.error]).to.deep.equal(["CHAIN_REVERTED", "PledgeBelowMinimum"]);
    expect(decodeRevert(new Error("connection lost"), call.errors)).to.equal(undefined);
  });

  it("throws CHAIN_UNFUNDED if the sender cannot pay for the stake", async () => {
    const { deployment, signer } = await loadFixture(outsideDeveloper);
    const call = await new NodeStakingClient(signer, deployment).prepareStake("cellular");
    await setBalance(signer.address, call.value / 2n);
    expect((await sdkErrorOf(() => sendCall(signer, call))).code).to.equal("CHAIN_UNFUNDED");
  });
});
