import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther, type Signer } from "ethers";
import { ethers } from "hardhat";
import { callTo, millions, propose } from "../../../support/contracts/governance";
import { deployMainnet, fundedAccount, giveCos } from "../../../support/scenes/mainnet";

const AGAINST = 0;
const FOR = 1;
const DAY = 86_400;

/** An attacker has staked the proposal threshold, and a holder has delegated the quorum to a validator. */
async function staked() {
  const mainnet = await deployMainnet();
  const { deployment, operators } = mainnet;
  const governor = deployment.governor!;
  const staking = deployment.cosStaking!;
  const delegation = deployment.delegation!;
  const attacker = await fundedAccount("attacker");
  const holder = await fundedAccount("holder");
  const validator = operators[0]!;
  const { threshold, quorum } = await governor.rules();
  await giveCos(mainnet, attacker, threshold);
  await deployment.token!.cos.connect(attacker).approve(staking, threshold);
  await staking.connect(attacker).pledge(0, threshold, 0);
  await giveCos(mainnet, holder, quorum);
  await deployment.token!.cos.connect(holder).approve(delegation, quorum);
  await delegation.connect(holder).delegate(validator, quorum);
  await time.increaseTo((Math.floor((await time.latest()) / DAY) + 1) * DAY);
  const proposing = (by: Signer, text = "why") =>
    propose(governor, by, [callTo(governor, "grant", attacker.address, 1, 0, "")], text);
  return { ...mainnet, governor, staking, attacker, holder, validator, proposing };
}

describe("StakeGovernor: attacks under the mainnet parameters", () => {
  it("lets the same staked COS back only one new proposal per day, even if its voting power is delegated to other accounts [GOV-7] [GOV-8]", async () => {
    const { governor, staking, attacker, holder, proposing } = await loadFixture(staked);
    const first = await proposing(attacker);
    await expect(proposing(attacker, "again")).to.be.revertedWithCustomError(governor, "ProposerHasLiveProposal");
    const puppets = [await fundedAccount("puppet 1"), await fundedAccount("puppet 2")];
    for (const puppet of puppets) {
      await staking.connect(attacker).delegate(puppet);
      await expect(proposing(puppet, "again")).to.be.revertedWithCustomError(governor, "ProposerVotesTooRecent");
    }
    await time.increase(DAY);
    await proposing(puppets[1]!, "again");
    await expect(governor.connect(holder).cancel(...first.args)).to.emit(governor, "ProposalCanceled");
  });

  it("lets anyone cancel a queued proposal once its proposer has withdrawn their stake [GOV-8]", async () => {
    const { governor, staking, attacker, holder, validator, proposing } = await loadFixture(staked);
    const proposal = await proposing(attacker);
    await proposal.open();
    await proposal.vote({ signer: validator }, FOR);
    await proposal.close();
    await governor.queue(...proposal.args);
    await staking.connect(attacker).leave(1);
    await expect(governor.connect(holder).cancel(...proposal.args)).to.emit(governor, "ProposalCanceled");
  });

  it("rejects the vote of a validator that was slashed after the snapshot, but counts its delegator's vote [GOV-9]", async () => {
    const { deployment, governor, attesters, holder, validator, proposing } = await loadFixture(staked);
    const registry = deployment.validatorRegistry!;
    const proposal = await proposing(validator);
    await proposal.open();
    await setBalance(await registry.slashing(), parseEther("1"));
    const slashing = await ethers.getImpersonatedSigner(await registry.slashing());
    await registry.connect(slashing).slash(attesters[0]!, 0, ethers.ZeroHash);
    await expect(proposal.vote({ signer: validator }, FOR)).to.be.revertedWithCustomError(governor, "ValidatorRemoved");
    await proposal.vote({ signer: holder }, AGAINST, { signer: validator, address: validator.address });
    expect(await governor.proposalVotes(proposal.id)).to.deep.equal([millions(10), 0, 0]);
    await governor.connect(holder).cancel(...proposal.args);
    await expect(proposing(validator, "again")).to.be.revertedWithCustomError(
      governor,
      "GovernorInsufficientProposerVotes",
    );
  });

  it("counts the vote of a validator that was jailed for downtime after the snapshot", async () => {
    const { deployment, governor, validator, proposing } = await loadFixture(staked);
    const registry = deployment.validatorRegistry!;
    const proposal = await proposing(validator);
    await proposal.open();
    await setBalance(await registry.liveness(), parseEther("1"));
    const liveness = await ethers.getImpersonatedSigner(await registry.liveness());
    await registry.connect(liveness).jailMissing(validator);
    await proposal.vote({ signer: validator }, FOR);
    expect(await governor.proposalVotes(proposal.id)).to.deep.equal([0, millions(10), 0]);
  });

  it("lets the security council cancel a queued grant proposal after it has revoked the guardian [GOV-10]", async () => {
    const { deployment, governor, guardian, council, attacker, validator, proposing } = await loadFixture(staked);
    const proposal = await proposing(attacker);
    await proposal.open();
    await proposal.vote({ signer: validator }, FOR);
    await proposal.close();
    await governor.queue(...proposal.args);
    await deployment.accessManager.connect(council).revokeGuardian(guardian);
    expect(await governor.canCancel(proposal.id, guardian)).to.equal(false);
    expect(await governor.canCancel(proposal.id, council)).to.equal(true);

    await expect(governor.connect(council).cancel(...proposal.args)).to.emit(governor, "ProposalCanceled");
    await time.increase(2 * DAY);
    await expect(governor.execute(...proposal.args)).to.be.revertedWithCustomError(
      governor,
      "GovernorUnexpectedProposalState",
    );
  });

  it("reverts with GovernorUnableToCancel if the security council cancels a proposal after its term has ended [GOV-10]", async () => {
    const { deployment, governor, council, attacker, proposing } = await loadFixture(staked);
    const termEnd = await deployment.accessManager.councilExpiresAt();
    await time.increaseTo(termEnd - 60n);
    const proposal = await proposing(attacker);
    expect(await governor.canCancel(proposal.id, council)).to.equal(true);
    await time.setNextBlockTimestamp(termEnd);
    await expect(governor.connect(council).cancel(...proposal.args))
      .to.be.revertedWithCustomError(governor, "GovernorUnableToCancel")
      .withArgs(proposal.id, council);
  });
});
