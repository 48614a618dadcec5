import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { BOND } from "../../support/contracts/staking";
import {
  ABSENCE,
  GENESIS,
  RETURN,
  STATUS,
  VOTING,
  at,
  deployPublished,
  deployRegistry,
  messagesEvidence,
  now,
  register,
  type Member,
  type RegistryFixture,
} from "../../support/contracts/validators";

/** Five members, and one candidate. */
async function deployCandidate(): Promise<RegistryFixture & { candidate: Member; expiresAt: bigint }> {
  const fixture = await loadFixture(deployPublished);
  const candidate = fixture.others[0]!;
  await register(fixture.registry, candidate);
  return { ...fixture, candidate, expiresAt: (await now()) + VOTING };
}

async function voteBy({ registry }: RegistryFixture, voters: readonly Member[], candidate: Member): Promise<void> {
  for (const voter of voters) await registry.connect(voter.account).vote(candidate.address);
}

describe("ValidatorRegistry: admission of new validators", () => {
  describe("vote", () => {
    it("reverts with NotAMember if the caller is not an active or standby validator", async () => {
      const { registry, members, others, candidate, stranger } = await loadFixture(deployCandidate);
      await register(registry, others[1]!);
      await registry.connect(members[0]!.account).revoke();
      for (const account of [stranger, others[1]!.account, members[0]!.account]) {
        await expect(registry.connect(account).vote(candidate.address))
          .to.be.revertedWithCustomError(registry, "NotAMember")
          .withArgs(await account.getAddress());
      }
    });

    it("reverts with NotACandidate if the account voted for is not a candidate", async () => {
      const { registry, members, others } = await loadFixture(deployCandidate);
      for (const account of [members[1]!, others[2]!]) {
        await expect(registry.connect(members[0]!.account).vote(account.address))
          .to.be.revertedWithCustomError(registry, "NotACandidate")
          .withArgs(account.address);
      }
    });

    it("accepts votes until the last second of the candidate's voting period, then reverts with ProposalExpired", async () => {
      const { registry, members, candidate, expiresAt } = await loadFixture(deployCandidate);
      await at(expiresAt - 1n);
      await registry.connect(members[0]!.account).vote(candidate.address);
      await at(expiresAt);
      await expect(registry.connect(members[1]!.account).vote(candidate.address))
        .to.be.revertedWithCustomError(registry, "ProposalExpired")
        .withArgs(candidate.address, expiresAt, expiresAt);
    });

    it("reverts with VotedAlready on a second vote for a candidate, even if the voter left the validator set and rejoined", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, candidate } = fixture;
      await voteBy(fixture, [members[0]!], candidate);
      await expect(registry.connect(members[0]!.account).vote(candidate.address))
        .to.be.revertedWithCustomError(registry, "VotedAlready")
        .withArgs(candidate.address, members[0]!.address);
      // Leaving and returning does not give a second vote either.
      await registry.connect(members[0]!.account).revoke();
      await registry.connect(members[0]!.account).unjail();
      await expect(registry.connect(members[0]!.account).vote(candidate.address)).to.be.revertedWithCustomError(
        registry,
        "VotedAlready",
      );
    });

    it("counts a vote only for the candidate that it was cast for", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, others, candidate } = fixture;
      await register(registry, others[1]!);
      const sent = registry.connect(members[0]!.account).vote(candidate.address);
      await expect(sent).to.emit(registry, "AdmissionVoted").withArgs(candidate.address, members[0]!.address);
      expect(await registry.presentVotes(candidate.address)).to.equal(1);
      expect(await registry.presentVotes(others[1]!.address)).to.equal(0);
      await voteBy(fixture, [members[0]!], others[1]!);
      expect((await registry.proposalOf(others[1]!.address)).voters).to.deep.equal([members[0]!.address]);
    });
  });

  describe("admit", () => {
    it("reverts with NotACandidate for an account that is not a candidate", async () => {
      const { registry, members } = await loadFixture(deployCandidate);
      await expect(registry.admit(members[0]!.address))
        .to.be.revertedWithCustomError(registry, "NotACandidate")
        .withArgs(members[0]!.address);
    });

    it("succeeds until the last second of the candidate's voting period, then reverts with ProposalExpired", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, candidate, expiresAt } = fixture;
      await voteBy(fixture, members, candidate);
      await at(expiresAt - 1n);
      await registry.admit.staticCall(candidate.address);
      await at(expiresAt);
      await expect(registry.admit(candidate.address))
        .to.be.revertedWithCustomError(registry, "ProposalExpired")
        .withArgs(candidate.address, expiresAt, expiresAt);
    });

    it("admits a candidate with three votes of five validators, and reverts with TooFewVotes for two", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, candidate, stranger } = fixture;
      await voteBy(fixture, members.slice(0, 2), candidate);
      await expect(registry.admit(candidate.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(candidate.address, 2, 3);
      await voteBy(fixture, members.slice(2, 3), candidate);
      const sent = registry.connect(stranger).admit(candidate.address);
      await expect(sent).to.emit(registry, "AdmissionExecuted").withArgs(candidate.address, 3, 5);
      await expect(sent).to.emit(registry, "StatusSet").withArgs(candidate.address, STATUS.active, ABSENCE.none);
      expect(await registry.members()).to.equal(6);
      expect(await registry.activeSigners()).to.include(candidate.key.address);
    });

    it("reverts with TooFewVotes if exactly half of six validators voted [VAL-3]", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, others, candidate } = fixture;
      await voteBy(fixture, members.slice(0, 3), candidate);
      await registry.admit(candidate.address);
      await register(registry, others[1]!);
      await voteBy(fixture, members.slice(0, 3), others[1]!);
      await expect(registry.admit(others[1]!.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(others[1]!.address, 3, 4);
    });

    it("requires at least three votes even if there are fewer than four validators", async () => {
      const fixture = await loadFixture(deployRegistry);
      const { registry, members, others } = fixture;
      const candidate = others[0]!;
      await register(registry, candidate);
      for (const member of members.slice(0, 2)) {
        await register(registry, member);
        await voteBy(fixture, [member], candidate);
        await expect(registry.admit(candidate.address)).to.be.revertedWithCustomError(registry, "TooFewVotes");
      }
      await register(registry, members[2]!);
      await voteBy(fixture, [members[2]!], candidate);
      await registry.admit(candidate.address);
    });

    it("does not count the vote of a validator that was slashed after voting [VAL-3]", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, slashing, members, candidate } = fixture;
      await voteBy(fixture, members.slice(0, 3), candidate);
      await slashing.proveMessages(...messagesEvidence(members[0]!.key));
      expect(await registry.presentVotes(candidate.address)).to.equal(2);
      await expect(registry.admit(candidate.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(candidate.address, 2, 3);
    });

    it("counts the earlier vote of a validator that left the validator set and then rejoined", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, candidate } = fixture;
      await voteBy(fixture, members.slice(0, 3), candidate);
      await registry.connect(members[0]!.account).revoke();
      await expect(registry.admit(candidate.address)).to.be.revertedWithCustomError(registry, "TooFewVotes");
      await registry.connect(members[0]!.account).unjail();
      await registry.admit(candidate.address);
      expect((await registry.operatorOf(candidate.address)).status).to.equal(STATUS.active);
    });
  });

  describe("admitByRecovery (admission by a privileged role, with fewer votes)", () => {
    it("reverts with AccessManagedUnauthorized if the caller has no role [VAL-14]", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, candidate, stranger } = fixture;
      await voteBy(fixture, members.slice(0, 2), candidate);
      await expect(registry.connect(stranger).admitByRecovery(candidate.address))
        .to.be.revertedWithCustomError(registry, "AccessManagedUnauthorized")
        .withArgs(stranger);
    });

    it("reverts if the account is not a candidate, or its proposal has expired", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, candidate, expiresAt } = fixture;
      await voteBy(fixture, members.slice(0, 2), candidate);
      await expect(registry.admitByRecovery(members[0]!.address)).to.be.revertedWithCustomError(
        registry,
        "NotACandidate",
      );
      await at(expiresAt);
      await expect(registry.admitByRecovery(candidate.address)).to.be.revertedWithCustomError(
        registry,
        "ProposalExpired",
      );
    });

    it("admits a candidate with votes from two of five validators, but not from exactly a third of six [VAL-14]", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, others, candidate } = fixture;
      await voteBy(fixture, members.slice(0, 2), candidate);
      await expect(registry.admitByRecovery(candidate.address))
        .to.emit(registry, "AdmissionExecuted")
        .withArgs(candidate.address, 2, 5);

      const next = others[1]!;
      await register(registry, next);
      await voteBy(fixture, members.slice(0, 2), next);
      await expect(registry.admitByRecovery(next.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(next.address, 2, 3);
    });

    it("includes jailed validators when it computes the required votes, until their registrations are closed [VAL-14]", async () => {
      const fixture = await loadFixture(deployPublished);
      const { registry, members, others, admin } = fixture;
      const candidate = others[0]!;
      await registry.setLiveness(admin);
      for (const { address } of members.slice(1)) await registry.jailMissing(address);
      await time.increase(RETURN);
      await register(registry, candidate);
      await voteBy(fixture, members.slice(0, 1), candidate);
      await expect(registry.admitByRecovery(candidate.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(candidate.address, 1, 2);

      for (const { address } of members.slice(1)) await registry.close(address);
      expect(await registry.recoveryVotesNeeded()).to.equal(1);
      await expect(registry.admitByRecovery(candidate.address)).to.emit(registry, "AdmissionExecuted");
    });

    it("admits a candidate without any vote only if no validator and no jailed operator is left [VAL-14]", async () => {
      const { registry, slashing, members, candidate, admin } = await loadFixture(deployCandidate);
      await registry.setLiveness(admin);
      for (const { account } of members.slice(1)) await registry.connect(account).revoke();
      await registry.jailMissing(members[0]!.address);
      await expect(registry.admitByRecovery(candidate.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(candidate.address, 0, 1);

      await slashing.proveMessages(...messagesEvidence(members[0]!.key));
      await expect(registry.admitByRecovery(candidate.address))
        .to.emit(registry, "AdmissionExecuted")
        .withArgs(candidate.address, 0, 0);
    });
  });

  describe("electorate (the number of operators that admission thresholds are based on)", () => {
    it("counts a jailed validator until it is slashed, and does not count an unjailed validator twice [VAL-3]", async () => {
      const { registry, slashing, members, admin } = await loadFixture(deployCandidate);
      const first = members[0]!;
      const second = members[1]!;
      const counts = async () => [await registry.members(), await registry.electorate()];
      await registry.setLiveness(admin);
      await registry.jailMissing(first.address);
      await registry.jailMissing(second.address);
      expect(await counts()).to.deep.equal([3n, 5n]);
      await registry.connect(first.account).unjail();
      expect(await counts()).to.deep.equal([4n, 5n]);
      await slashing.proveMessages(...messagesEvidence(second.key));
      expect(await counts()).to.deep.equal([4n, 4n]);
    });

    /** Of eight operators, four are jailed, one has left, and the other three have voted for the candidate. */
    async function deployShortage(): Promise<RegistryFixture & { candidate: Member }> {
      const fixture = await deployRegistry({ genesis: 8, others: 1 });
      const { registry, members, others, admin } = fixture;
      const candidate = others[0]!;
      for (const member of [...members, candidate]) await register(registry, member);
      await registry.setLiveness(admin);
      for (const { address } of members.slice(4)) await registry.jailMissing(address);
      await registry.connect(members[3]!.account).revoke();
      await voteBy(fixture, members.slice(0, 3), candidate);
      return { ...fixture, candidate };
    }

    it("counts four jailed validators along with three active ones, so that admit reverts with TooFewVotes for three votes [VAL-3]", async () => {
      const { registry, candidate } = await loadFixture(deployShortage);
      await expect(registry.admit(candidate.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(candidate.address, 3, 4);
      expect(await registry.electorate()).to.equal(7);
    });

    it("lets three remaining validators admit a fourth only after the jailed operators' registrations are closed [VAL-3]", async () => {
      const fixture = await loadFixture(deployShortage);
      const { registry, members, candidate } = fixture;
      await time.increase(RETURN + VOTING);
      await registry.close(members[3]!.address);
      await registry.connect(candidate.account).propose();
      await voteBy(fixture, members.slice(0, 3), candidate);
      await expect(registry.admit(candidate.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(candidate.address, 3, 4);
      for (const { address } of members.slice(4)) await registry.close(address);
      await registry.admit(candidate.address);
      await expect(registry.publishEpoch()).to.emit(registry, "EpochPublished");
    });

    it("does not count a validator as jailed if it was unjailed and then left voluntarily, and counts a repeated jailing once", async () => {
      const { registry, members, admin } = await loadFixture(deployCandidate);
      const { account, address } = members[0]!;
      await registry.setLiveness(admin);
      await registry.jailMissing(address);
      await registry.connect(account).unjail();
      await registry.connect(account).revoke();
      expect(await registry.jailed()).to.equal(0);
      await registry.connect(account).unjail();
      await registry.jailMissing(address);
      await registry.jailMissing(address);
      expect(await registry.jailed()).to.equal(1);
    });

    it("stops counting a jailed validator when its registration is closed, not when its time to unjail runs out", async () => {
      const { registry, members, admin } = await loadFixture(deployCandidate);
      await registry.setLiveness(admin);
      await registry.jailMissing(members[0]!.address);
      await time.increase(RETURN);
      expect(await registry.electorate()).to.equal(5);
      await registry.close(members[0]!.address);
      expect(await registry.electorate()).to.equal(4);
    });

    it("stops counting a validator as soon as it leaves voluntarily, but never falls below four", async () => {
      const { registry, members } = await loadFixture(deployCandidate);
      for (const { account } of members.slice(0, 2)) {
        await registry.connect(account).revoke();
        expect(await registry.electorate()).to.equal(4);
      }
    });
  });

  describe("a genesis operator (an initial validator named in the deployment) that registers late", () => {
    /** Four of five genesis operators are members, and epoch 1 is published. */
    async function deploySpare(): Promise<RegistryFixture & { spare: Member; endsAt: bigint }> {
      const fixture = await loadFixture(deployRegistry);
      for (const member of fixture.members.slice(0, 4)) await register(fixture.registry, member);
      await time.increase(2n * GENESIS);
      await fixture.registry.publishEpoch();
      return { ...fixture, spare: fixture.members[4]!, endsAt: (await now()) + GENESIS };
    }

    it("becomes active without an admission vote if it registers within seven days of the first epoch", async () => {
      const { registry, spare, endsAt } = await loadFixture(deploySpare);
      await at(endsAt - 2n);
      await registry.publishEpoch();
      expect(await registry.genesisEndsAt()).to.equal(endsAt);
      await at(endsAt - 1n);
      await register(registry, spare);
      expect((await registry.operatorOf(spare.address)).status).to.equal(STATUS.active);
    });

    it("needs an admission vote if it registers seven days or more after the first epoch [VAL-3]", async () => {
      const fixture = await loadFixture(deploySpare);
      const { registry, members, spare, endsAt } = fixture;
      await at(endsAt);
      await register(registry, spare);
      await expect(registry.admit(spare.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(spare.address, 0, 3);
      await voteBy(fixture, members.slice(0, 3), spare);
      await expect(registry.admit(spare.address)).to.emit(registry, "AdmissionExecuted");
    });

    it("needs an admission vote seven days after the first epoch, even if fewer than four validators are left [VAL-3]", async () => {
      const { registry, members, spare, endsAt } = await loadFixture(deploySpare);
      await time.increaseTo(endsAt);
      await registry.connect(members[0]!.account).revoke();
      await time.increase(RETURN);
      await registry.close(members[0]!.address);
      await register(registry, spare);
      await expect(registry.admit(spare.address))
        .to.be.revertedWithCustomError(registry, "TooFewVotes")
        .withArgs(spare.address, 0, 3);
    });
  });

  describe("propose", () => {
    it("reverts with NotACandidate if the caller is not a candidate", async () => {
      const { registry, members } = await loadFixture(deployCandidate);
      await expect(registry.connect(members[0]!.account).propose())
        .to.be.revertedWithCustomError(registry, "NotACandidate")
        .withArgs(members[0]!.address);
    });

    it("reverts with ProposalOpen while the caller's previous proposal is still open", async () => {
      const { registry, candidate, expiresAt } = await loadFixture(deployCandidate);
      await at(expiresAt - 1n);
      await expect(registry.connect(candidate.account).propose())
        .to.be.revertedWithCustomError(registry, "ProposalOpen")
        .withArgs(candidate.address, expiresAt - 1n, expiresAt);
    });

    it("opens a new admission proposal after the previous one expired, without the earlier votes", async () => {
      const fixture = await loadFixture(deployCandidate);
      const { registry, members, candidate, expiresAt } = fixture;
      await voteBy(fixture, members.slice(0, 3), candidate);
      await at(expiresAt);
      await expect(registry.connect(candidate.account).propose())
        .to.emit(registry, "AdmissionProposed")
        .withArgs(candidate.address, expiresAt + VOTING);
      expect(await registry.presentVotes(candidate.address)).to.equal(0);
      await voteBy(fixture, members.slice(0, 2), candidate);
      await expect(registry.admit(candidate.address)).to.be.revertedWithCustomError(registry, "TooFewVotes");
      await voteBy(fixture, members.slice(2, 3), candidate);
      await registry.admit(candidate.address);
    });
  });

  it("permanently closes the registration of a candidate that calls revoke, and releases its collateral after 15 days", async () => {
    const { registry, nodes, delegation, members, candidate } = await loadFixture(deployCandidate);
    await expect(registry.connect(candidate.account).revoke())
      .to.emit(registry, "StatusSet")
      .withArgs(candidate.address, STATUS.closed, ABSENCE.none);
    expect(await nodes.depositOf(candidate.address)).to.deep.equal([candidate.position, (await now()) + BOND]);
    expect((await delegation.poolOf(candidate.address)).closed).to.equal(true);
    await expect(registry.connect(members[0]!.account).vote(candidate.address)).to.be.revertedWithCustomError(
      registry,
      "NotACandidate",
    );
    await time.increase(1);
    await expect(register(registry, candidate))
      .to.be.revertedWithCustomError(registry, "WrongOperatorStatus")
      .withArgs(candidate.address, STATUS.closed, STATUS.none);
  });
});
