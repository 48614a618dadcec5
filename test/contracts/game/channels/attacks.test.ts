import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat } from "ethers";
import { stateDigest } from "../../../../protocol/game/channel";
import { signDigest } from "../../../support/contracts/crosschain";
import {
  ANYONE,
  Bout,
  DEPOSIT,
  HOUR,
  MODE,
  PHASE,
  deployChannels,
  hashOf,
  newChannel,
  deposit,
  puppet,
  struct,
} from "../../../support/contracts/stateChannels";

describe("StateChannels: attacks", () => {
  it("rejects a newer signed state that an attacker withheld until a move had been played on chain", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    // The cheat withholds version 2, which the victim has signed, and disputes version 1.
    const one = bout.state();
    const withheld = bout.state({ version: 2n, balances: [2n * DEPOSIT - 100n, 100n] });
    await bout.dispute(one);
    const after = puppet(1, MODE.runs, [0, 0]);
    await bout.play(one, 0, after);
    const { deadline } = await bout.status();
    await expect(bout.respond(withheld))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(bout.id, PHASE.playing);
    // The cheat delays: the earlier move decides all the same.
    await time.setNextBlockTimestamp(deadline + 1n);
    await expect(bout.expire(bout.moved(one, after)))
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT + 100n, DEPOSIT - 100n]);
  });

  it("reverts on-chain moves with WindowOpen during the challenge period, so that a newer signed state can still be submitted", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    const free = puppet(ANYONE, MODE.runs, [0, 0]);
    const old = bout.state({ gameState: free });
    const newest = bout.state({ version: 2n, gameState: free, balances: [DEPOSIT - 500n, DEPOSIT + 500n] });
    await bout.challenge(old, 0);
    for (let move = 0; move < 3; move++) {
      await expect(bout.play(old, 0, free)).to.be.revertedWithCustomError(fixture.channels, "WindowOpen");
    }
    await bout.respond(newest);
    expect((await bout.status()).stateHash).to.equal(hashOf(newest));
  });

  it("does not extend a dispute's deadlines when an attacker responds with many slightly newer states [CHANNEL-4]", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    await bout.challenge(bout.initial);
    const { deadline, end } = await bout.status();
    for (let version = 1n; version <= 20n; version++) {
      await bout.respond(bout.state({ version }), fixture.accounts[0]!);
    }
    expect([(await bout.status()).deadline, (await bout.status()).end]).to.deep.equal([deadline, end]);
  });

  it("reverts a second challenge with WrongChannelPhase, because a channel can be disputed only once", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    await bout.challenge(bout.state());
    await expect(bout.challenge(bout.state({ version: 2n }), 1))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(bout.id, PHASE.disputed);
  });

  it("refunds the wagers after the max game duration, even if the rules let an attacker keep moving forever [CHANNEL-4]", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    const state = bout.state({ gameState: puppet(ANYONE, MODE.expireChangesNothing, [0, 0]) });
    await bout.dispute(state);
    for (let move = 0; move < 10; move++) await bout.play(state, 0, state.gameState);
    await time.setNextBlockTimestamp((await bout.status()).end + 1n);
    await expect(bout.conclude(state)).to.emit(fixture.channels, "ChannelClosed").withArgs(bout.id, [DEPOSIT, DEPOSIT]);
  });

  it("pays the winner of a finished game whose final state everyone signed, even hours after the dispute's deadline", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    const won = bout.state({ gameState: puppet(1, MODE.over, [10_000, 0]) });
    await bout.challenge(won, 1);
    await time.setNextBlockTimestamp((await bout.status()).deadline + 5n * HOUR);
    await expect(bout.expire(won)).to.be.revertedWithCustomError(fixture.channels, "NothingToPlay").withArgs(bout.id);
    await expect(bout.conclude(won))
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT + 100n, DEPOSIT - 100n]);
  });

  it("reverts with NotSignedBy if a signed state is replayed on a channel with a different nonce, timing or token", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    const state = bout.state({ balances: [2n * DEPOSIT - 100n, 100n] });
    const signatures = bout.signed(state);
    for (const changes of [
      { nonce: 10_000n },
      { challengeSeconds: HOUR - 1n },
      { lifeSeconds: 101n * HOUR },
      { token: await fixture.token.getAddress() },
    ]) {
      const other = await Bout.funded(fixture, changes);
      await expect(other.as(0).challenge(other.struct, struct(state), signatures)).to.be.revertedWithCustomError(
        fixture.channels,
        "NotSignedBy",
      );
    }
  });

  it("reverts deposits and challenges with WrongChannelPhase once a channel is closed or canceled [CHANNEL-2]", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    await bout.close([DEPOSIT, DEPOSIT]);
    const cancelled = new Bout(fixture, await newChannel(fixture));
    await deposit(fixture, cancelled.channel, 1);
    await cancelled.as(1).withdrawDeposit(cancelled.struct, 1);
    for (const [dead, phase] of [
      [bout, PHASE.closed],
      [cancelled, PHASE.cancelled],
    ] as const) {
      await expect(deposit(fixture, dead.channel, 0))
        .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
        .withArgs(dead.id, phase);
      await expect(dead.challenge(dead.state()))
        .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
        .withArgs(dead.id, phase);
    }
  });

  it("reverts with NotSignedBy if one participant's signature is repeated in place of another's", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture, {}, 3);
    const state = bout.state();
    const digest = stateDigest(state, fixture.domain);
    const [one, , three] = fixture.keys;
    const signatures = concat([one!, one!, three!].map((key) => signDigest(key, digest)));
    await expect(bout.as(0).challenge(bout.struct, struct(state), signatures))
      .to.be.revertedWithCustomError(fixture.channels, "NotSignedBy")
      .withArgs(1, fixture.keys[1]!.address, one!.address);
  });

  it("does not pay out BNB or tokens that were forcibly sent to the contract, and rejects plain BNB transfers", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, token, accounts } = fixture;
    const bout = await Bout.funded(fixture);
    await setBalance(await channels.getAddress(), 1_000_000n);
    await token.mint(channels, 1_000_000n);
    await bout.close([DEPOSIT, DEPOSIT]);
    const there = await fixture.accounts[0]!.provider!.getBalance(channels);
    expect(there).to.equal(1_000_000n - 2n * DEPOSIT);
    await expect(channels.connect(accounts[0]!).withdraw(token, accounts[0]!)).to.be.revertedWithCustomError(
      channels,
      "NothingOwed",
    );
    await expect(
      accounts[0]!.sendTransaction({ to: channels, value: 1n, gasLimit: 100_000 }),
    ).to.be.revertedWithoutReason();
  });

  it("does not let an underfunded channel pay out another channel's deposits [CHANNEL-1]", async () => {
    const fixture = await loadFixture(deployChannels);
    const rich = await Bout.funded(fixture);
    const underfunded = new Bout(fixture, await newChannel(fixture));
    await deposit(fixture, underfunded.channel, 0);
    await expect(underfunded.close([2n * DEPOSIT, 0n]))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(underfunded.id, PHASE.funding);
    await underfunded.as(0).withdrawDeposit(underfunded.struct, 0);
    await expect(rich.close([0n, 2n * DEPOSIT])).to.changeEtherBalance(fixture.channels, -2n * DEPOSIT);
  });
});
