import { loadFixture, time } from "@nomicfoundation/hardhat-toolbox/network-helpers";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import { ethers } from "hardhat";
import { STAKE_GOVERNOR } from "../../../protocol/abi/stakeGovernor";
import { DeploymentFile } from "../../../sdk/exports/deployment";
import { GovernanceClient, descriptionText, sendCall } from "../../../sdk/exports/governance";
import { COSStakingClient, DelegationClient, type LockPeriod } from "../../../sdk/exports/staking";
import { outsideDeveloper, sdkErrorOf } from "../../support/scenes/outsideDeveloper";

const STAKED = parseEther("2000");
const DELEGATED = parseEther("9000");
const GRANTED = parseEther("50");
const RECEIVER = Wallet.createRandom().address;

/** The signer has staked and delegated COS, and has proposed a grant that vests over 100 seconds. */
async function proposed() {
  const { deployment, signer, cos } = await outsideDeveloper();
  const staking = new COSStakingClient(signer, deployment);
  const delegation = new DelegationClient(signer, deployment);
  const [flexible] = (await staking.lockPeriods()) as [LockPeriod];
  await sendCall(signer, staking.prepareStake(flexible, STAKED));
  await sendCall(signer, delegation.prepareDelegate((await delegation.validators())[0]?.address ?? "", DELEGATED));

  const governance = new GovernanceClient(signer, deployment);
  await time.increase((await governance.rules()).votingDelaySeconds);
  const grant = governance.grantCall({ receiver: RECEIVER, amount: GRANTED, vestingSeconds: 100n, purpose: "A game" });
  const call = governance.prepareProposal(signer.address, [grant], "Fund a game");
  const { blockNumber } = await sendCall(signer, call);
  return { governance, signer, cos, proposal: call.proposal, blockNumber };
}

describe("GovernanceClient", () => {
  it("finds a proposal, votes with staked and delegated COS, and pays out its grant", async () => {
    const { governance, signer, cos, proposal, blockNumber } = await loadFixture(proposed);
    const found = await governance.proposals(ethers.provider, blockNumber);
    expect(found.map(({ id, description }) => [id, descriptionText(description)])).to.deep.equal([
      [proposal.id, "Fund a game"],
    ]);

    await time.increaseTo((await governance.status(proposal.id)).snapshot + 1n);
    const vote = await governance.prepareVote(signer.address, proposal.id, "for");
    await sendCall(signer, vote);
    const { votes, deadline } = await governance.status(proposal.id);
    expect([vote.weight, votes.for, votes.against]).to.deep.equal([STAKED + DELEGATED, STAKED + DELEGATED, 0n]);
    expect(await governance.votingPower(signer.address, proposal.id)).to.include({ stake: STAKED, choice: "for" });

    await time.increaseTo(deadline + 1n);
    await sendCall(signer, governance.prepareStep("queue", found[0] ?? proposal));
    await time.increaseTo((await governance.status(proposal.id)).eta);
    const { logs } = await sendCall(signer, governance.prepareStep("execute", proposal));
    expect(await governance.state(proposal.id)).to.equal("executed");

    const paid = logs.map((log) => STAKE_GOVERNOR.parseLog(log)).find((event) => event?.name === "GrantPaid");
    const wallet = paid?.args.wallet ?? "";
    await time.increase(100);
    expect(await governance.releasableGrant(wallet)).to.equal(GRANTED);
    await sendCall(signer, governance.prepareReleaseGrant(wallet));
    expect(await cos.balanceOf(RECEIVER)).to.equal(GRANTED);
  });

  it("rejects a vote before the voting period, a vote without voting power, and a proposal without calls", async () => {
    const { governance, signer, proposal } = await loadFixture(proposed);
    const errorOf = async (action: () => unknown): Promise<unknown> => (await sdkErrorOf(action)).context.error;
    const voteBy = (voter: string) => () => governance.prepareVote(voter, proposal.id, "for");
    expect(await errorOf(voteBy(signer.address))).to.equal("GovernorUnexpectedProposalState");
    await time.increaseTo((await governance.status(proposal.id)).snapshot + 1n);
    expect(await errorOf(voteBy(RECEIVER))).to.equal("NoVotes");
    expect(await errorOf(() => governance.prepareProposal(RECEIVER, [], "Nothing"))).to.equal(
      "GovernorInvalidProposalLength",
    );
  });

  it("lets only the proposer cancel a proposal, and delegates voting power to another account", async () => {
    const { governance, signer, proposal } = await loadFixture(proposed);
    expect(await governance.liveProposalOf(signer.address)).to.equal(proposal.id);
    expect(await governance.canCancel(proposal.id, RECEIVER)).to.equal(false);
    await sendCall(signer, governance.prepareStep("cancel", proposal));
    expect(await governance.liveProposalOf(signer.address)).to.equal(undefined);
    expect(await governance.state(proposal.id)).to.equal("cancelled");
    await sendCall(signer, governance.prepareDelegateVotes(RECEIVER));
    await time.increase(2);
    expect(await governance.votingDelegateOf(signer.address)).to.equal(RECEIVER);
    expect((await governance.votingPower(RECEIVER)).total).to.equal(STAKED);
  });

  it("throws NOT_DEPLOYED for a deployment without governance contracts", async () => {
    const deployment = DeploymentFile.read({ chainId: 56, contracts: {} });
    expect((await sdkErrorOf(() => new GovernanceClient(ethers.provider, deployment))).code).to.equal("NOT_DEPLOYED");
  });
});
