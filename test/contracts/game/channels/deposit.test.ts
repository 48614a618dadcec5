import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { anyValue } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import type { Channel, Participant } from "../../../../protocol/game/channel";
import { MAX_DEPOSITS, channelFault, type ChannelFault } from "../../../../protocol/game/channelFault";
import { channelId } from "../../../../protocol/game/channel";
import {
  Bout,
  DEPOSIT,
  GAME,
  HOUR,
  PHASE,
  deployChannels,
  deposit,
  fund,
  given,
  newChannel,
} from "../../../support/contracts/stateChannels";

describe("StateChannels: deposits", () => {
  describe("validation of the channel's parameters", () => {
    /** Invalid channels with the error's arguments, and the fault that TypeScript reports. */
    const replaced = (channel: Channel, at: number, change: Partial<Participant>): Partial<Channel> => ({
      participants: channel.participants.map((each, index) => (index === at ? { ...each, ...change } : each)),
    });
    const cases: readonly (readonly [
      title: string,
      change: (channel: Channel) => Partial<Channel>,
      error: ChannelFault,
      args: readonly unknown[],
    ])[] = [
      ["one participant", ({ participants: [one] }) => ({ participants: [one!] }), "ParticipantCount", [1, 2, 16]],
      [
        "17 participants",
        ({ participants: [one] }) => ({ participants: Array.from({ length: 17 }, () => one!) }),
        "ParticipantCount",
        [17, 2, 16],
      ],
      [
        "a participant whose account is the zero address",
        (channel) => replaced(channel, 1, { account: ZeroAddress }),
        "ParticipantMissing",
        [1],
      ],
      [
        "a participant whose signer is the zero address",
        (channel) => replaced(channel, 1, { signer: ZeroAddress }),
        "ParticipantMissing",
        [1],
      ],
      [
        "a participant whose deposit is zero",
        (channel) => replaced(channel, 1, { deposit: 0n }),
        "DepositMissing",
        [1],
      ],
      [
        "a single deposit above the max",
        (channel) => replaced(channel, 1, { deposit: MAX_DEPOSITS + 1n }),
        "DepositsTooLarge",
        [MAX_DEPOSITS + 1n, MAX_DEPOSITS],
      ],
      [
        "deposits whose total exceeds the max",
        (channel) => replaced(channel, 1, { deposit: MAX_DEPOSITS - DEPOSIT + 1n }),
        "DepositsTooLarge",
        [MAX_DEPOSITS + 1n, MAX_DEPOSITS],
      ],
      [
        "a deposit of the max total plus a second deposit",
        (channel) => replaced(channel, 1, { deposit: MAX_DEPOSITS }),
        "DepositsTooLarge",
        [MAX_DEPOSITS + DEPOSIT, MAX_DEPOSITS],
      ],
      [
        "a challenge period below the min",
        () => ({ challengeSeconds: 299n }),
        "ChallengeTimeOutOfRange",
        [299, 300, 259_200],
      ],
      [
        "a challenge period above the max",
        () => ({ challengeSeconds: 259_201n }),
        "ChallengeTimeOutOfRange",
        [259_201, 300, 259_200],
      ],
      [
        "a game duration limit shorter than 100 challenge periods",
        () => ({ lifeSeconds: 100n * HOUR - 1n }),
        "LifeOutOfRange",
        [100n * HOUR - 1n, 100n * HOUR, 31_536_000],
      ],
      [
        "a game duration limit longer than one year",
        () => ({ lifeSeconds: 31_536_001n }),
        "LifeOutOfRange",
        [31_536_001, 100n * HOUR, 31_536_000],
      ],
    ];
    for (const [title, change, error, args] of cases) {
      it(`reverts for a channel with ${title}, with the same error as the TypeScript check`, async () => {
        const fixture = await loadFixture(deployChannels);
        const usual = await newChannel(fixture);
        const channel = { ...usual, ...change(usual) };
        await expect(deposit(fixture, channel, 0))
          .to.be.revertedWithCustomError(fixture.channels, error)
          .withArgs(...args);
        expect(channelFault(channel)).to.equal(error);
      });
    }

    it("accepts the boundary values of the challenge period, game duration and total deposits, as the TypeScript check does", async () => {
      const fixture = await loadFixture(deployChannels);
      for (const challengeSeconds of [300n, 259_200n]) {
        const longest = await newChannel(fixture, { challengeSeconds, lifeSeconds: 31_536_000n });
        const channel = { ...longest, ...replaced(longest, 1, { deposit: MAX_DEPOSITS - DEPOSIT }) };
        await expect(deposit(fixture, channel, 0)).to.emit(fixture.channels, "ChannelOpened");
        expect(channelFault(channel)).to.equal(undefined);
      }
    });

    it("reverts when the game is unknown", async () => {
      const fixture = await loadFixture(deployChannels);
      const channel = await newChannel(fixture, { gameId: 7n });
      await expect(deposit(fixture, channel, 0))
        .to.be.revertedWithCustomError(fixture.registry, "UnknownGame")
        .withArgs(7);
    });

    it("reverts when the game is retired", async () => {
      const fixture = await loadFixture(deployChannels);
      await fixture.registry.retire(GAME);
      await expect(deposit(fixture, await newChannel(fixture), 0))
        .to.be.revertedWithCustomError(fixture.registry, "GameIsRetired")
        .withArgs(GAME);
    });

    it("reverts with NotTheRules if the channel's rules contract is not the game's registered one", async () => {
      const fixture = await loadFixture(deployChannels);
      const rules = await fixture.token.getAddress();
      await expect(deposit(fixture, await newChannel(fixture, { rules }), 0))
        .to.be.revertedWithCustomError(fixture.channels, "NotTheRules")
        .withArgs(rules, await fixture.rules.getAddress());
    });
  });

  describe("deposit", () => {
    it("reverts with NotTheAccount unless the caller is the participant's own account", async () => {
      const fixture = await loadFixture(deployChannels);
      const channel = await newChannel(fixture);
      const { account } = channel.participants[1]!;
      for (const caller of [fixture.accounts[0]!, fixture.outsider]) {
        await expect(fixture.channels.connect(caller).deposit(given(channel), 1, { value: DEPOSIT }))
          .to.be.revertedWithCustomError(fixture.channels, "NotTheAccount")
          .withArgs(await caller.getAddress(), account);
      }
    });

    it("reverts with UnknownParticipant if the participant index is out of range", async () => {
      const fixture = await loadFixture(deployChannels);
      await expect(fixture.channels.deposit(given(await newChannel(fixture)), 2, { value: DEPOSIT }))
        .to.be.revertedWithCustomError(fixture.channels, "UnknownParticipant")
        .withArgs(2, 2);
    });

    it("reverts with DepositPaidAlready if a participant deposits twice", async () => {
      const fixture = await loadFixture(deployChannels);
      const channel = await newChannel(fixture);
      await deposit(fixture, channel, 0);
      await expect(deposit(fixture, channel, 0))
        .to.be.revertedWithCustomError(fixture.channels, "DepositPaidAlready")
        .withArgs(0);
    });

    it("reverts with WrongDepositValue if the BNB sent differs from the deposit, or is sent with a token deposit", async () => {
      const fixture = await loadFixture(deployChannels);
      const channel = await newChannel(fixture);
      const inToken = await newChannel(fixture, { token: await fixture.token.getAddress() });
      for (const [struct, value, required] of [
        [given(channel), DEPOSIT - 1n, DEPOSIT],
        [given(channel), DEPOSIT + 1n, DEPOSIT],
        [given(inToken), 1n, 0n],
      ] as const) {
        await expect(fixture.channels.deposit(struct, 0, { value }))
          .to.be.revertedWithCustomError(fixture.channels, "WrongDepositValue")
          .withArgs(value, required);
      }
    });

    it("reverts with WrongDepositReceived if the token charges a transfer fee", async () => {
      const fixture = await loadFixture(deployChannels);
      await fixture.token.setFee(100);
      const channel = await newChannel(fixture, { token: await fixture.token.getAddress() });
      await expect(deposit(fixture, channel, 0))
        .to.be.revertedWithCustomError(fixture.channels, "WrongDepositReceived")
        .withArgs(990, DEPOSIT);
    });

    it("reverts with SafeERC20FailedOperation if the token's transfer returns false", async () => {
      const fixture = await loadFixture(deployChannels);
      await fixture.token.setReturnsFalse(true);
      const channel = await newChannel(fixture, { token: await fixture.token.getAddress() });
      await expect(deposit(fixture, channel, 0))
        .to.be.revertedWithCustomError(fixture.channels, "SafeERC20FailedOperation")
        .withArgs(channel.token);
    });

    it("blocks a token from reentering deposit to open another channel", async () => {
      const fixture = await loadFixture(deployChannels);
      const { channels, token } = fixture;
      const channel = await newChannel(fixture, { token: await token.getAddress() });
      const other = await newChannel(fixture);
      await token.setReaction(channels, channels.interface.encodeFunctionData("deposit", [given(other), 0]));
      await deposit(fixture, channel, 0);
      expect(await token.reacted()).to.equal(false);
      expect(await token.returnData()).to.equal(channels.interface.getError("ReentrancyGuardReentrantCall")!.selector);
      expect((await channels.statusOf(channelId(other, fixture.venue))).phase).to.equal(PHASE.none);
    });

    it("opens the channel on any participant's first deposit, and emits ChannelFunded on the last", async () => {
      const fixture = await loadFixture(deployChannels);
      const { channels } = fixture;
      const channel = await newChannel(fixture, {}, 3);
      const bout = new Bout(fixture, channel);
      const first = deposit(fixture, channel, 1);
      await expect(first).to.emit(channels, "ChannelOpened").withArgs(bout.id, GAME, anyValue);
      await expect(first).to.emit(channels, "DepositPaid").withArgs(bout.id, 1);
      await expect(first).not.to.emit(channels, "ChannelFunded");
      await expect(first).to.changeEtherBalance(channels, DEPOSIT);
      expect(await bout.status()).to.deep.equal([PHASE.funding, 2, 0, 0, 0, `0x${"00".repeat(32)}`]);

      await deposit(fixture, channel, 0);
      expect((await bout.status()).funded).to.equal(3);
      const last = deposit(fixture, channel, 2);
      await expect(last).not.to.emit(channels, "ChannelOpened");
      await expect(last).to.emit(channels, "ChannelFunded").withArgs(bout.id);
      expect(await bout.phase()).to.equal(PHASE.open);
      expect(await channels.channelIdOf(given(channel))).to.equal(bout.id);
    });

    it("emits all of the channel's parameters in ChannelOpened", async () => {
      const fixture = await loadFixture(deployChannels);
      const channel = await newChannel(fixture);
      await deposit(fixture, channel, 0);
      const [event] = await fixture.channels.queryFilter(
        fixture.channels.filters.ChannelOpened(channelId(channel, fixture.venue)),
      );
      const { gameId, rules, callGas, token, participants, challengeSeconds, lifeSeconds, nonce } = event!.args.channel;
      const told = {
        gameId,
        rules,
        callGas,
        token,
        challengeSeconds,
        lifeSeconds,
        nonce,
        participants: participants.map(({ account, signer, deposit: amount }) => ({
          account,
          signer,
          deposit: amount,
        })),
      };
      expect(told).to.deep.equal(channel);
    });

    it("collects the full token deposits of 16 participants", async () => {
      const fixture = await loadFixture(deployChannels);
      const channel = await newChannel(fixture, { token: await fixture.token.getAddress() }, 16);
      const before = await fixture.token.balanceOf(fixture.channels);
      await fund(fixture, channel);
      expect(await fixture.token.balanceOf(fixture.channels)).to.equal(before + 16n * DEPOSIT);
      expect(await new Bout(fixture, channel).phase()).to.equal(PHASE.open);
    });

    it("accepts the remaining deposits of a channel that was opened before its game was retired", async () => {
      const fixture = await loadFixture(deployChannels);
      const channel = await newChannel(fixture);
      await deposit(fixture, channel, 0);
      await fixture.registry.retire(GAME);
      await deposit(fixture, channel, 1);
      expect(await new Bout(fixture, channel).phase()).to.equal(PHASE.open);
    });

    it("reverts with WrongChannelPhase once the channel is fully funded", async () => {
      const fixture = await loadFixture(deployChannels);
      const bout = await Bout.funded(fixture);
      await expect(deposit(fixture, bout.channel, 0))
        .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
        .withArgs(bout.id, PHASE.open);
    });
  });

  describe("withdrawDeposit", () => {
    it("reverts with WrongChannelPhase if the channel is fully funded or was never opened", async () => {
      const fixture = await loadFixture(deployChannels);
      const bout = await Bout.funded(fixture);
      await expect(bout.as(0).withdrawDeposit(bout.struct, 0))
        .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
        .withArgs(bout.id, PHASE.open);
      const unknown = new Bout(fixture, await newChannel(fixture));
      await expect(unknown.as(0).withdrawDeposit(unknown.struct, 0))
        .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
        .withArgs(unknown.id, PHASE.none);
    });

    it("reverts for another participant's deposit, an unpaid deposit, or a second withdrawal", async () => {
      const fixture = await loadFixture(deployChannels);
      const bout = new Bout(fixture, await newChannel(fixture));
      await deposit(fixture, bout.channel, 0);
      await expect(bout.as(1).withdrawDeposit(bout.struct, 0))
        .to.be.revertedWithCustomError(fixture.channels, "NotTheAccount")
        .withArgs(bout.channel.participants[1]!.account, bout.channel.participants[0]!.account);
      await expect(bout.as(1).withdrawDeposit(bout.struct, 1))
        .to.be.revertedWithCustomError(fixture.channels, "NoDeposit")
        .withArgs(1);
      await bout.as(0).withdrawDeposit(bout.struct, 0);
      await expect(bout.as(0).withdrawDeposit(bout.struct, 0))
        .to.be.revertedWithCustomError(fixture.channels, "NoDeposit")
        .withArgs(0);
    });

    it("refunds the deposit and cancels the channel permanently, while other participants can still withdraw theirs", async () => {
      const fixture = await loadFixture(deployChannels);
      const bout = new Bout(fixture, await newChannel(fixture, {}, 3));
      await deposit(fixture, bout.channel, 0);
      await deposit(fixture, bout.channel, 1);
      const withdrawn = bout.as(1).withdrawDeposit(bout.struct, 1);
      await expect(withdrawn).to.emit(fixture.channels, "DepositWithdrawn").withArgs(bout.id, 1);
      await expect(withdrawn).to.changeEtherBalances([fixture.accounts[1]!, fixture.channels], [DEPOSIT, -DEPOSIT]);
      for (const participant of [1, 2]) {
        await expect(deposit(fixture, bout.channel, participant))
          .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
          .withArgs(bout.id, PHASE.cancelled);
      }
      await expect(bout.as(0).withdrawDeposit(bout.struct, 0)).to.changeEtherBalance(fixture.accounts[0]!, DEPOSIT);
      expect((await bout.status()).funded).to.equal(0);
      await expect(deposit(fixture, bout.channel, 0)).to.be.revertedWithCustomError(
        fixture.channels,
        "WrongChannelPhase",
      );
    });

    it("refunds a token deposit, even after the game is retired", async () => {
      const fixture = await loadFixture(deployChannels);
      const bout = new Bout(fixture, await newChannel(fixture, { token: await fixture.token.getAddress() }));
      await deposit(fixture, bout.channel, 0);
      await fixture.registry.retire(GAME);
      await expect(bout.as(0).withdrawDeposit(bout.struct, 0)).to.changeTokenBalances(
        fixture.token,
        [fixture.accounts[0]!, fixture.channels],
        [DEPOSIT, -DEPOSIT],
      );
    });
  });
});
