import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { anyValue } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { expect } from "chai";
import { AbiCoder, ZeroAddress, toBeHex, type Result } from "ethers";
import { ethers } from "hardhat";
import { GOVERNANCE } from "../../../../deploy/apps/governance";
import { PROPOSAL_STATES, voteParams, type ProposalCall } from "../../../../protocol/apps/governance/proposal";
import { DAY, at, nextEpochStart, now, type Account } from "../../../support/contracts/delegation";
import { callTo, deployGovernor, millions, propose } from "../../../support/contracts/governance";

const AGAINST = 0;
const FOR = 1;
const ABSTAIN = 2;
const WEEK = 7n * DAY;

/** Pool A has 5 M of its own, 3 M of Dan's and 2 M of Eve's; pool B 5 M of its own and 1 M of Dan's. Pia stakes 4 M. */
async function locked() {
  const fixture = await deployGovernor();
  const { delegation, cosPool, validators, delegators } = fixture;
  const [a, b] = validators as [Account, Account];
  const [dan, eve, pia, zoe] = delegators as [Account, Account, Account, Account];
  const bonds = [
    [a, a, 5],
    [b, b, 5],
    [dan, a, 3],
    [eve, a, 2],
    [dan, b, 1],
  ] as const;
  for (const [from, to, amount] of bonds) await delegation.connect(from.signer).delegate(to.address, millions(amount));
  await cosPool.connect(pia.signer).pledge(0, millions(4), 0);
  await time.increase(DAY);
  return { ...fixture, a, b, dan, eve, pia, zoe };
}

describe("StakeGovernor", () => {
  let f: Awaited<ReturnType<typeof locked>>;
  beforeEach(async () => {
    f = await loadFixture(locked);
  });

  const setting = (treasury = 1): ProposalCall => callTo(f.delegation, "setTreasury", toBeHex(treasury, 20));
  const stateOf = async ({ id }: { id: string }) => PROPOSAL_STATES[Number(await f.governor.state(id))];
  const tallyOf = async ({ id }: { id: string }) =>
    (await f.governor.proposalVotes(id)).map((votes) =>
      votes % millions(1) === 0n ? Number(votes / millions(1)) : votes,
    );
  async function opened(calls = [setting()], text?: string) {
    const proposal = await propose(f.governor, f.a.signer, calls, text);
    await proposal.open();
    return proposal;
  }
  async function passed(calls?: ProposalCall[], text?: string) {
    const proposal = await opened(calls, text);
    await proposal.vote(f.a, FOR);
    await proposal.close();
    return proposal;
  }
  async function queued(calls?: ProposalCall[], text?: string) {
    const proposal = await passed(calls, text);
    await f.governor.queue(...proposal.args);
    return { ...proposal, eta: await f.governor.proposalEta(proposal.id) };
  }
  async function executing(calls: ProposalCall[]) {
    const { args, eta } = await queued(calls);
    await at(eta);
    return f.governor.execute(...args);
  }

  describe("governance parameters", () => {
    it("returns the deployed threshold, quorum, voting delay and voting period through OpenZeppelin's Governor getters", async () => {
      const { governor } = f;
      expect(((await governor.rules()) as unknown as Result).toObject()).to.deep.equal(GOVERNANCE);
      const views = [governor.proposalThreshold(), governor.quorum(0), governor.votingDelay(), governor.votingPeriod()];
      expect(await Promise.all(views)).to.deep.equal([millions(1), millions(10), DAY, 5n * DAY]);
      expect([await governor.clock(), await governor.CLOCK_MODE()]).to.deep.equal([await now(), "mode=timestamp"]);
      expect(await governor.COUNTING_MODE()).to.equal("support=bravo&quorum=for,abstain&params=validators");
    });

    it("reverts deployment with InvalidRules if the voting delay, voting period or execution delay is zero", async () => {
      for (const rule of ["votingDelaySeconds", "votingPeriodSeconds", "delaySeconds"]) {
        const deploying = ethers.deployContract("StakeGovernor", [...f.parts, { ...GOVERNANCE, [rule]: 0 }]);
        await expect(deploying, rule).to.be.revertedWithCustomError(f.governor, "InvalidRules");
      }
    });

    it("reverts with RulesFixed if a proposal tries to change the execution delay [GOV-6]", async () => {
      const call = callTo(f.governor, "setBaseDelaySeconds", 1);
      await expect(executing([call])).to.be.revertedWithCustomError(f.governor, "RulesFixed");
    });

    it("reverts with ProposalTooLarge if a proposal has more than 32 calls or 16,384 bytes", async () => {
      const proposing = (calls: number, text: number) =>
        propose(
          f.governor,
          f.a.signer,
          Array(calls).fill({ ...setting(), data: `0x${"00".repeat(500)}` }),
          "x".repeat(text),
        );
      await proposing(32, 384);
      await expect(proposing(32, 385))
        .to.be.revertedWithCustomError(f.governor, "ProposalTooLarge")
        .withArgs(32, 16_385);
      const empty = Array(33).fill({ ...setting(), data: "0x" });
      await expect(propose(f.governor, f.a.signer, empty, "")).to.be.revertedWithCustomError(
        f.governor,
        "ProposalTooLarge",
      );
    });

    it("reverts with GovernorInsufficientProposerVotes if the proposer is below the proposal threshold", async () => {
      await f.cosPool.connect(f.zoe.signer).pledge(0, millions(1) - 1n, 0);
      await expect(propose(f.governor, f.zoe.signer, [setting()]))
        .to.be.revertedWithCustomError(f.governor, "GovernorInsufficientProposerVotes")
        .withArgs(f.zoe.address, millions(1) - 1n, millions(1));
    });
  });

  describe("voting power", () => {
    it("sums the stake delegated to the voter, the voter's own validator pool, and the voter's stake with validators named in the vote", async () => {
      await f.cosPool.connect(f.pia.signer).delegate(f.a.address);
      await f.delegation.connect(f.a.signer).delegate(f.b.address, millions(1));
      const moment = await now();
      const both = voteParams([f.a.address, f.b.address, toBeHex(1, 20)]);
      await time.increase(1);
      expect(await f.governor.getVotesWithParams(f.a.address, moment, voteParams([f.b.address]))).to.equal(
        millions(15),
      );
      expect(await f.governor.getVotesWithParams(f.dan.address, moment, both)).to.equal(millions(4));
      expect(await f.governor.getVotesWithParams(f.pia.address, moment, "0x")).to.equal(0);
    });

    it("reverts with NoVotes if the voter's COS is unstaked or was staked after the snapshot [GOV-1]", async () => {
      const proposal = await opened();
      await f.cosPool.connect(f.zoe.signer).pledge(0, millions(5), 0);
      await f.delegation.connect(f.zoe.signer).delegate(f.a.address, millions(5));
      await expect(proposal.vote(f.zoe, FOR, f.a))
        .to.be.revertedWithCustomError(f.governor, "NoVotes")
        .withArgs(f.zoe.address);
    });

    it("does not count COS that was unstaked or undelegated before the snapshot [GOV-1]", async () => {
      await f.cosPool.connect(f.pia.signer).leave(1);
      await f.delegation.connect(f.eve.signer).undelegate(f.a.address, millions(2));
      const proposal = await opened();
      for (const voter of [f.pia, f.eve]) {
        await expect(proposal.vote(voter, FOR, f.a)).to.be.revertedWithCustomError(f.governor, "NoVotes");
      }
      await proposal.vote(f.a, FOR);
      expect(await tallyOf(proposal)).to.deep.equal([0, 8, 0]);
    });
  });

  describe("voting", () => {
    it("subtracts a voting delegator's stake from the voting weight of its validators, whichever of them votes first [GOV-2]", async () => {
      const proposal = await opened();
      await expect(proposal.vote(f.eve, ABSTAIN, f.a))
        .to.emit(f.governor, "VoteCastWithParams")
        .withArgs(f.eve.address, proposal.id, ABSTAIN, millions(2), "", anyValue);
      await expect(proposal.vote(f.a, FOR))
        .to.emit(f.governor, "VoteCast")
        .withArgs(f.a.address, proposal.id, FOR, millions(8), "");
      await proposal.vote(f.dan, AGAINST, f.a, f.b);
      expect(await tallyOf(proposal)).to.deep.equal([4, 5, 2]);
      await proposal.vote(f.b, FOR);
      expect(await tallyOf(proposal)).to.deep.equal([4, 10, 2]);
      expect([...(await f.governor.ballotOf(proposal.id, f.a.address))]).to.deep.equal([true, 1n, millions(5)]);
    });

    it("subtracts a delegator's vote from validators that voted against or abstained", async () => {
      const proposal = await opened();
      await proposal.vote(f.a, AGAINST);
      await proposal.vote(f.b, ABSTAIN);
      await proposal.vote(f.dan, FOR, f.a, f.b);
      expect(await tallyOf(proposal)).to.deep.equal([7, 4, 5]);
    });

    it("reverts if an account votes twice, or with a choice other than for, against or abstain", async () => {
      const proposal = await opened();
      await expect(proposal.vote(f.dan, 3, f.a)).to.be.revertedWithCustomError(f.governor, "GovernorInvalidVoteType");
      expect(await f.governor.hasVoted(proposal.id, f.dan.address)).to.equal(false);
      await proposal.vote(f.dan, AGAINST, f.a);
      expect(await f.governor.hasVoted(proposal.id, f.dan.address)).to.equal(true);
      await expect(proposal.vote(f.dan, AGAINST, f.b))
        .to.be.revertedWithCustomError(f.governor, "GovernorAlreadyCastVote")
        .withArgs(f.dan.address);
    });

    it("reverts with InvalidValidator if the vote's validator list is unsorted, or has a duplicate, the zero address or the voter", async () => {
      const { id } = await opened();
      const [low, high] = [f.a.address, f.b.address].sort((one, other) => (BigInt(one) < BigInt(other) ? -1 : 1));
      const lists = [
        [f.dan, [low, low]],
        [f.dan, [high, low]],
        [f.dan, [ZeroAddress]],
        [f.a, [f.a.address]],
      ] as const;
      for (const [{ signer }, list] of lists) {
        const params = AbiCoder.defaultAbiCoder().encode(["address[]"], [list]);
        await expect(f.governor.connect(signer).castVoteWithReasonAndParams(id, FOR, "", params))
          .to.be.revertedWithCustomError(f.governor, "InvalidValidator")
          .withArgs(list.at(-1));
      }
    });
  });

  describe("proposal outcome", () => {
    /** Lets a stake of each amount vote against, for and abstain. */
    async function outcomeOf(...amounts: bigint[]) {
      const voters = (await ethers.getSigners()).slice(16);
      for (const [index, amount] of amounts.entries()) {
        await f.token.connect(f.vault.signer).transfer(voters[index]!, amount);
        await f.token.connect(voters[index]).approve(f.cosPool, amount);
        await f.cosPool.connect(voters[index]).pledge(0, amount, 0);
      }
      const proposal = await opened();
      for (const support of amounts.keys()) await proposal.vote({ signer: voters[support]! }, support);
      await proposal.close();
      return stateOf(proposal);
    }
    const CASES = [
      [
        "passes a proposal if the votes in favor plus the abstentions exactly reach the quorum",
        [1, 2, 8],
        0n,
        "succeeded",
      ],
      [
        "defeats a proposal that is one wei below the quorum, because votes against do not count toward it",
        [1, 2, 8],
        -1n,
        "defeated",
      ],
      ["defeats a proposal if the votes in favor equal the votes against", [10, 10, 1], 0n, "defeated"],
      ["passes a proposal if the votes in favor exceed the votes against by one wei", [10, 10, 1], 1n, "succeeded"],
    ] as const;
    for (const [title, [against, inFavour, abstain], more, state] of CASES) {
      it(title, async () => {
        expect(await outcomeOf(millions(against), millions(inFavour) + more, millions(abstain))).to.equal(state);
      });
    }
  });

  describe("voting deadline extension", () => {
    it("extends voting by a day each time that a late vote flips the outcome, up to three days in total [GOV-3]", async () => {
      const proposal = await opened();
      const end = await f.governor.proposalDeadline(proposal.id);
      const turns = [
        [f.a, FOR],
        [f.eve, AGAINST, f.a],
        [f.pia, FOR],
      ] as const;
      for (const [day, [voter, support, ...validators]] of turns.entries()) {
        await at(end + BigInt(day) * DAY);
        await expect(proposal.vote(voter, support, ...validators))
          .to.emit(f.governor, "ProposalExtended")
          .withArgs(proposal.id, end + BigInt(day + 1) * DAY);
      }
      await at(end + 3n * DAY);
      await expect(proposal.vote(f.dan, AGAINST, f.a, f.b)).not.to.emit(f.governor, "ProposalExtended");
      await time.increase(1);
      expect(await stateOf(proposal)).to.equal("defeated");
    });

    it("does not extend voting for an early change of the outcome, or for a late vote that leaves the outcome unchanged", async () => {
      const proposal = await opened();
      const end = await f.governor.proposalDeadline(proposal.id);
      await at(end - DAY);
      await expect(proposal.vote(f.a, FOR)).not.to.emit(f.governor, "ProposalExtended");
      await at(end);
      await proposal.vote(f.b, AGAINST);
      expect(await f.governor.proposalDeadline(proposal.id)).to.equal(end);
    });

    it("extends voting by a day if a late vote takes away the proposal's majority", async () => {
      const proposal = await opened();
      const end = await f.governor.proposalDeadline(proposal.id);
      for (const [voter, support] of [
        [f.a, FOR],
        [f.b, AGAINST],
      ] as const) {
        await proposal.vote(voter, support);
      }
      await at(end - 5n);
      await proposal.vote(f.pia, AGAINST);
      expect(await f.governor.proposalDeadline(proposal.id)).to.equal(end - 5n + DAY);
    });
  });

  describe("a proposal that has passed", () => {
    it("is executed through the access manager, after its delay [GOV-4]", async () => {
      const proposal = await queued();
      expect(proposal.eta).to.equal((await now()) + 2n * DAY);
      await at(proposal.eta - 1n);
      await expect(f.governor.execute(...proposal.args)).to.be.revertedWithCustomError(
        f.governor,
        "GovernorUnmetDelay",
      );
      await expect(f.governor.execute(...proposal.args))
        .to.emit(f.delegation, "TreasurySet")
        .withArgs(toBeHex(1, 20));
      await time.increase(WEEK);
      expect(await stateOf(proposal)).to.equal("executed");
    });

    it("expires if it is not queued within a week after voting ends, or not executed within a week after its timelock ends [GOV-4]", async () => {
      const first = await passed();
      await time.increaseTo((await f.governor.proposalDeadline(first.id)) + WEEK - 1n);
      expect(await stateOf(first)).to.equal("succeeded");
      await time.increase(1);
      expect(await stateOf(first)).to.equal("expired");
      const second = await queued([setting(), callTo(f.token, "approve", f.zoe.address, 1)]);
      await time.increaseTo(second.eta + WEEK - 1n);
      expect(await stateOf(second)).to.equal("queued");
      await time.increase(1);
      expect(await stateOf(second)).to.equal("expired");
    });

    it("is canceled if one of its calls is canceled in the AccessManager, even if another proposal reschedules that call [GOV-4]", async () => {
      const calls = [callTo(f.token, "approve", f.zoe.address, 1), setting(2), setting()];
      const first = await propose(f.governor, f.b.signer, calls);
      const second = await opened();
      for (const { vote } of [first, second]) await vote(f.a, FOR);
      await second.close();
      await f.governor.queue(...first.args);
      await f.manager.connect(f.guardian.signer).cancel(f.governor, f.delegation, setting().data);
      expect(await stateOf(first)).to.equal("cancelled");
      await f.governor.queue(...second.args);
      expect([await stateOf(first), await stateOf(second)]).to.deep.equal(["cancelled", "queued"]);
      await f.manager.connect(f.guardian.signer).cancel(f.governor, f.delegation, setting().data);
      expect(await stateOf(second)).to.equal("cancelled");
    });
  });

  describe("cancel", () => {
    it("lets the guardian, but not the proposer, cancel a queued proposal", async () => {
      const proposal = await queued();
      await expect(f.governor.connect(f.a.signer).cancel(...proposal.args))
        .to.be.revertedWithCustomError(f.governor, "GovernorUnableToCancel")
        .withArgs(proposal.id, f.a.address);
      await expect(f.governor.connect(f.guardian.signer).cancel(...proposal.args)).to.emit(
        f.manager,
        "OperationCanceled",
      );
      expect(await stateOf(proposal)).to.equal("cancelled");
    });

    it("lets the proposer, but not another voter, cancel a proposal before voting starts", async () => {
      const { governor } = f;
      const { args } = await propose(governor, f.a.signer, [setting()]);
      const byOther = governor.connect(f.b.signer).cancel(...args);
      await expect(byOther).to.be.revertedWithCustomError(governor, "GovernorUnableToCancel");
      await expect(governor.connect(f.a.signer).cancel(...args)).to.emit(governor, "ProposalCanceled");
    });
  });

  describe("limits on proposers", () => {
    const proposing = (by: Account, treasury = 2) => propose(f.governor, by.signer, [setting(treasury)]);
    const isLimitedBy = async ({ id }: { id: string }) => {
      expect(await f.governor.liveProposalOf(f.a.address)).to.equal(id);
      await expect(proposing(f.a))
        .to.be.revertedWithCustomError(f.governor, "ProposerHasLiveProposal")
        .withArgs(f.a.address, id);
    };

    it("reverts with ProposerHasLiveProposal while the account's previous proposal is pending, active, succeeded or queued [GOV-7]", async () => {
      const proposal = await proposing(f.a, 1);
      await isLimitedBy(proposal);
      await proposal.open();
      await proposal.vote(f.a, FOR);
      await isLimitedBy(proposal);
      await proposal.close();
      await isLimitedBy(proposal);
      await f.governor.queue(...proposal.args);
      await isLimitedBy(proposal);
      await time.increase(2n * DAY);
      await f.governor.execute(...proposal.args);
      expect(await f.governor.liveProposalOf(f.a.address)).to.equal(0);
      await proposing(f.a);
    });

    it("allows a new proposal after the previous one is canceled, defeated or expired [GOV-7]", async () => {
      await f.governor.connect(f.a.signer).cancel(...(await proposing(f.a, 3)).args);
      await (await proposing(f.a, 4)).close();
      await passed();
      await time.increase(WEEK);
      await proposing(f.a);
    });

    it("reverts with ProposerVotesTooRecent if the proposer received its voting power after the latest daily snapshot [GOV-7]", async () => {
      const checkpoint = await nextEpochStart();
      await time.increaseTo(checkpoint - 1n);
      await f.cosPool.connect(f.pia.signer).delegate(f.zoe.address);
      await expect(proposing(f.zoe))
        .to.be.revertedWithCustomError(f.governor, "ProposerVotesTooRecent")
        .withArgs(f.zoe.address, checkpoint + DAY);
      await expect(proposing(f.pia)).to.be.revertedWithCustomError(f.governor, "GovernorInsufficientProposerVotes");
      await at(checkpoint + DAY - 1n);
      await expect(proposing(f.zoe)).to.be.revertedWithCustomError(f.governor, "ProposerVotesTooRecent");
      await proposing(f.zoe);
    });

    it("accepts a proposal from an account that staked exactly the proposal threshold one second before the daily snapshot [GOV-7]", async () => {
      const checkpoint = await nextEpochStart();
      const threshold = await f.governor.proposalThreshold();
      await at(checkpoint - 1n);
      await f.cosPool.connect(f.zoe.signer).pledge(0, threshold, 0);
      const { id } = await proposing(f.zoe);
      expect(await f.governor.liveProposalOf(f.zoe.address)).to.equal(id);
    });

    it("does not count COS that is delegated to a validator or being withdrawn toward the proposal threshold [GOV-7]", async () => {
      await f.cosPool.connect(f.pia.signer).leave(1);
      await f.delegation.connect(f.dan.signer).undelegate(f.b.address, millions(1));
      await f.delegation.connect(f.b.signer).undelegate(f.b.address, millions(5));
      for (const account of [f.eve, f.pia, f.b]) {
        await expect(proposing(account)).to.be.revertedWithCustomError(f.governor, "GovernorInsufficientProposerVotes");
      }
    });
  });

  describe("when the proposer falls below the proposal threshold", () => {
    /** Leaves validator B with the given bond. */
    async function lowerTo(bond: bigint): Promise<void> {
      await f.delegation.connect(f.b.signer).undelegate(f.b.address, (await f.delegation.bondOf(f.b.address)) - bond);
      await time.increase(1);
    }

    for (const [steps, state] of ["pending", "active", "succeeded", "queued"].entries()) {
      it(`lets anyone cancel the proposal in the ${state} state [GOV-8]`, async () => {
        await f.delegation.connect(f.dan.signer).undelegate(f.b.address, millions(1));
        const proposal = await propose(f.governor, f.b.signer, [setting()]);
        const voting = () => proposal.open().then(() => proposal.vote(f.a, FOR));
        for (const step of [voting, proposal.close, () => f.governor.queue(...proposal.args)].slice(0, steps)) {
          await step();
        }
        const canCancel = () => f.governor.canCancel(proposal.id, f.zoe.address);
        await lowerTo(millions(1));
        expect([await stateOf(proposal), await canCancel()]).to.deep.equal([state, false]);
        await lowerTo(millions(1) - 1n);
        expect(await canCancel()).to.equal(true);
        await f.governor.connect(f.zoe.signer).cancel(...proposal.args);
        expect([await stateOf(proposal), await canCancel()]).to.deep.equal(["cancelled", false]);
        const operation = await f.manager.hashOperation(f.governor, f.delegation, setting().data);
        expect(await f.manager.getSchedule(operation)).to.equal(0);
      });
    }

    it("reverts with GovernorUnableToCancel if the proposal is already defeated", async () => {
      const proposal = await propose(f.governor, f.pia.signer, [setting()]);
      await f.cosPool.connect(f.pia.signer).leave(1);
      await proposal.close();
      await expect(f.governor.connect(f.zoe.signer).cancel(...proposal.args)).to.be.revertedWithCustomError(
        f.governor,
        "GovernorUnableToCancel",
      );
    });
  });

  describe("a removed validator", () => {
    const remove = () => f.delegation.connect(f.registry.signer).close(f.a.address);

    it("has no voting power, even at a snapshot before its removal, while its delegators can still vote [GOV-9]", async () => {
      await f.cosPool.connect(f.pia.signer).delegate(f.a.address);
      await f.delegation.connect(f.a.signer).delegate(f.b.address, millions(1));
      const proposal = await opened();
      await proposal.vote(f.eve, AGAINST, f.a);
      await remove();
      await expect(proposal.vote(f.a, FOR, f.b))
        .to.be.revertedWithCustomError(f.governor, "ValidatorRemoved")
        .withArgs(f.a.address);
      const snapshot = await f.governor.proposalSnapshot(proposal.id);
      expect(await f.governor.getVotesWithParams(f.a.address, snapshot, voteParams([f.b.address]))).to.equal(0);
      await proposal.vote(f.dan, FOR, f.a);
      expect(await tallyOf(proposal)).to.deep.equal([2, 3, 0]);
    });

    it("keeps a vote cast before its removal, which its delegators can still override", async () => {
      const proposal = await opened();
      await proposal.vote(f.a, FOR);
      await remove();
      await proposal.vote(f.dan, AGAINST, f.a);
      expect(await tallyOf(proposal)).to.deep.equal([3, 7, 0]);
    });

    it("cannot propose, and anyone can cancel its proposal [GOV-9]", async () => {
      const { args } = await opened();
      await remove();
      await f.governor.connect(f.zoe.signer).cancel(...args);
      await expect(opened([setting(2)]))
        .to.be.revertedWithCustomError(f.governor, "GovernorInsufficientProposerVotes")
        .withArgs(f.a.address, 0, millions(1));
    });
  });

  describe("grant", () => {
    const granting = (seconds: bigint) =>
      executing([callTo(f.governor, "grant", f.zoe.address, 1_000, seconds, "a game")]);
    beforeEach(() => f.token.connect(f.vault.signer).transfer(f.governor, 1_000));

    it("pays a grant from the governor's own COS balance", async () => {
      const sent = await granting(0n);
      await expect(sent).to.emit(f.governor, "GrantPaid").withArgs(f.zoe.address, f.zoe.address, 1_000, 0, "a game");
      await expect(sent).to.changeTokenBalances(f.token, [f.governor, f.zoe.address], [-1_000, 1_000]);
    });

    it("pays a grant with a vesting period into a wallet that starts vesting at execution", async () => {
      const { blockNumber } = await granting(100n * DAY);
      const [paid] = await f.governor.queryFilter(f.governor.filters.GrantPaid(), blockNumber!);
      const wallet = await ethers.getContractAt("Vesting", paid!.args.wallet);
      expect(await wallet.cliff()).to.equal(await now());
      await at((await now()) + 25n * DAY);
      await expect(wallet["release(address)"](f.token)).to.changeTokenBalances(
        f.token,
        [wallet, f.zoe.address],
        [-250, 250],
      );
    });

    it("reverts with GovernorOnlyExecutor unless it is called by an executed proposal [GOV-6]", async () => {
      const sending = f.governor.connect(f.a.signer).grant(f.a.address, 1, 0, "");
      await expect(sending).to.be.revertedWithCustomError(f.governor, "GovernorOnlyExecutor");
    });
  });
});
