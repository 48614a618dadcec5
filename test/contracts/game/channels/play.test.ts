import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { anyValue } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { expect } from "chai";
import type { ChannelState } from "../../../../protocol/game/channel";
import { mined } from "../../../../sdk/chain/mined";
import {
  ANYONE,
  Bout,
  DEPOSIT,
  GAME,
  HOUR,
  MODE,
  PHASE,
  deployChannels,
  hashOf,
  puppet,
  struct,
  type ChannelFixture,
} from "../../../support/contracts/stateChannels";

const NEXT = puppet(1, MODE.runs, [0, 0]);
const WON = puppet(0, MODE.over, [10_000, 0]);

/** A dispute over version 1, in the first second in which moves are accepted. */
async function playable(
  changes: Partial<ChannelState> = {},
): Promise<{ fixture: ChannelFixture; bout: Bout; state: ChannelState }> {
  const fixture = await loadFixture(deployChannels);
  const bout = await Bout.funded(fixture);
  const state = bout.state(changes);
  await bout.dispute(state);
  return { fixture, bout, state };
}

describe("StateChannels: play, which makes a move on chain during a dispute", () => {
  it("reverts with WindowOpen through the last second of the challenge period, and accepts a move afterward", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    await bout.challenge(bout.state());
    const { deadline } = await bout.status();
    await time.setNextBlockTimestamp(deadline);
    await expect(bout.play(bout.state(), 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "WindowOpen")
      .withArgs(deadline, deadline);
    await time.setNextBlockTimestamp(deadline + 1n);
    await bout.play(bout.state(), 0, NEXT);
    expect(await bout.phase()).to.equal(PHASE.playing);
  });

  it("reverts with WrongChannelPhase if the channel is not in a dispute or is closed", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    await expect(bout.play(bout.state(), 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(bout.id, PHASE.open);
    await bout.close([DEPOSIT, DEPOSIT]);
    await expect(bout.play(bout.state(), 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(bout.id, PHASE.closed);
  });

  it("reverts with NotTheDisputedState if the given state differs from the channel's disputed state", async () => {
    const { fixture, bout, state } = await playable();
    const other = await Bout.funded(fixture);
    for (const given of [
      { ...state, version: 2n },
      { ...state, stake: 99n },
      { ...state, balances: [DEPOSIT + 1n, DEPOSIT - 1n] },
      { ...state, gameState: NEXT },
    ]) {
      await expect(bout.play(given, 0, NEXT))
        .to.be.revertedWithCustomError(fixture.channels, "NotTheDisputedState")
        .withArgs(hashOf(given), hashOf(state));
    }
    await other.dispute(other.state({ version: 3n }));
    await expect(other.play(state, 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "NotTheDisputedState")
      .withArgs(hashOf({ ...state, channelId: other.id }), hashOf(other.state({ version: 3n })));
  });

  it("reverts with NothingToPlay if the disputed state has no game in progress or a finished one", async () => {
    for (const changes of [{ stake: 0n, gameState: "0x" }, { gameState: WON }]) {
      const { fixture, bout, state } = await playable(changes);
      await expect(bout.play(state, 0, NEXT))
        .to.be.revertedWithCustomError(fixture.channels, "NothingToPlay")
        .withArgs(bout.id);
    }
  });

  it("reverts if the caller moves for another participant, gives an unknown participant index or is not a participant", async () => {
    const { fixture, bout, state } = await playable({ gameState: puppet(ANYONE, MODE.runs, [0, 0]) });
    await expect(bout.as(1).play(bout.struct, struct(state), 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "NotTheParticipant")
      .withArgs(bout.channel.participants[1]!.account, 0);
    await expect(bout.as(0).play(bout.struct, struct(state), 2, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "UnknownParticipant")
      .withArgs(2, 2);
    await expect(fixture.channels.connect(fixture.outsider).play(bout.struct, struct(state), 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "NotTheParticipant")
      .withArgs(await fixture.outsider.getAddress(), 0);
  });

  it("reverts with ChannelMoveRejected for a move out of turn", async () => {
    const { fixture, bout, state } = await playable();
    await expect(bout.play(state, 1, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "ChannelMoveRejected")
      .withArgs(1);
  });

  for (const [title, move] of [
    ["is illegal", "0x"],
    ["is too long", `0x${"00".repeat(257)}`],
    ["makes the rules burn all gas", puppet(0, MODE.playBurnsGas, [])],
    ["makes the rules return malformed data", puppet(0, MODE.playIsMalformed, [])],
    ["makes the rules return an oversized state", puppet(0, MODE.playIsTooLong, [])],
  ] as const) {
    it(`reverts with ChannelMoveRejected and keeps the disputed state if the move ${title}`, async () => {
      const { fixture, bout, state } = await playable();
      await expect(bout.play(state, 0, move))
        .to.be.revertedWithCustomError(fixture.channels, "ChannelMoveRejected")
        .withArgs(0);
      expect((await bout.status()).stateHash).to.equal(hashOf(state));
    });
  }

  it("reverts with NotTheDisputedState if a move is replayed", async () => {
    const { fixture, bout, state } = await playable({ gameState: puppet(ANYONE, MODE.runs, [0, 0]) });
    await bout.play(state, 0, NEXT);
    await expect(bout.play(state, 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "NotTheDisputedState")
      .withArgs(hashOf(state), hashOf(bout.moved(state, NEXT)));
  });

  it("reverts with NotEnoughGas if the transaction has too little gas to call the game's rules", async () => {
    const { fixture, bout, state } = await playable();
    await expect(
      bout.as(0).play(bout.struct, struct(state), 0, NEXT, { gasLimit: 1_000_000 }),
    ).to.be.revertedWithCustomError(fixture.channels, "NotEnoughGas");
  });

  it("does not time out the first on-chain move at its deadline, and reverts that move with ChannelMoveTooLate one second later", async () => {
    const { fixture, bout, state } = await playable();
    const deadline = (await bout.status()).deadline + HOUR;
    await time.setNextBlockTimestamp(deadline);
    await expect(bout.expire(state))
      .to.be.revertedWithCustomError(fixture.channels, "MoveStillPossible")
      .withArgs(deadline, deadline);
    await time.setNextBlockTimestamp(deadline + 1n);
    await expect(bout.play(state, 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "ChannelMoveTooLate")
      .withArgs(deadline + 1n, deadline);
    await time.setNextBlockTimestamp(deadline + 2n);
    await bout.expire(state);
    expect(await bout.phase()).to.equal(PHASE.closed);
  });

  it("accepts the second on-chain move exactly at its deadline, and reverts the third with ChannelMoveTooLate if it is one second late", async () => {
    const { fixture, bout, state } = await playable();
    await bout.play(state, 0, NEXT);
    const { deadline } = await bout.status();
    expect(deadline).to.equal(BigInt(await time.latest()) + HOUR);
    const second = bout.moved(state, NEXT);
    await time.setNextBlockTimestamp(deadline);
    await bout.play(second, 1, state.gameState);
    const after = await bout.status();
    expect(after.deadline).to.equal(deadline + HOUR);
    await time.setNextBlockTimestamp(after.deadline + 1n);
    await expect(bout.play(state, 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "ChannelMoveTooLate")
      .withArgs(after.deadline + 1n, after.deadline);
  });

  it("accepts a move in the last second of the max game duration, and reverts with LifeOver afterward", async () => {
    const { fixture, bout, state } = await playable({ gameState: puppet(ANYONE, MODE.runs, [0, 0]) });
    const { end } = await bout.status();
    let now = (await bout.status()).deadline;
    let current = state;
    for (; now + HOUR < end; now += HOUR) {
      await time.setNextBlockTimestamp(now + HOUR);
      await bout.play(current, 0, current.gameState);
    }
    await time.setNextBlockTimestamp(end);
    const gameState = puppet(ANYONE, MODE.runs, [1, 1]);
    await bout.play(current, 1, gameState);
    current = bout.moved(current, gameState);
    await time.setNextBlockTimestamp(end + 1n);
    await expect(bout.play(current, 0, NEXT))
      .to.be.revertedWithCustomError(fixture.channels, "LifeOver")
      .withArgs(end + 1n, end);
    expect((await bout.status()).deadline).to.be.greaterThan(end);
  });

  it("accepts a move that is sent from the participant's session key", async () => {
    const { fixture, bout, state } = await playable();
    const key = fixture.keys[0]!;
    await mined(fixture.accounts[0]!.sendTransaction({ to: key.address, value: 10n ** 18n }));
    await expect(fixture.channels.connect(key).play(bout.struct, struct(state), 0, NEXT, { gasLimit: 8_000_000 }))
      .to.emit(fixture.channels, "MovePlayed")
      .withArgs(bout.id, 0, NEXT, anyValue, NEXT);
    const { deadline, stateHash, phase } = await bout.status();
    expect([phase, deadline]).to.deep.equal([BigInt(PHASE.playing), BigInt(await time.latest()) + HOUR]);
    expect(stateHash).to.equal(hashOf(bout.moved(state, NEXT)));
  });

  it("closes the channel when a move ends the game, and redistributes only the wagers by the outcome", async () => {
    const { fixture, bout, state } = await playable({ balances: [DEPOSIT - 300n, DEPOSIT + 300n] });
    const played = bout.play(state, 0, WON);
    await expect(played).to.emit(fixture.channels, "MovePlayed").withArgs(bout.id, 0, WON, 0, WON);
    await expect(played)
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT - 200n, DEPOSIT + 200n]);
    await expect(played).to.changeEtherBalance(fixture.accounts[1]!, DEPOSIT + 200n);
    expect(await bout.phase()).to.equal(PHASE.closed);
  });

  it("accepts a move even if the game was retired after the channel opened", async () => {
    const { fixture, bout, state } = await playable();
    await fixture.registry.retire(GAME);
    await bout.play(state, 0, WON);
    expect(await bout.phase()).to.equal(PHASE.closed);
  });

  for (const [title, gameState] of [
    ["an outcome that pays more than the pot", puppet(1, MODE.over, [10_000, 1])],
    ["an outcome that pays less than the pot", puppet(1, MODE.over, [9_998, 1])],
    ["an outcome for too many players", puppet(1, MODE.over, [5_000, 4_000, 1_000])],
    ["an outcome for too few players", puppet(1, MODE.over, [10_000])],
    ["a state for which the rules' outcome function reverts", puppet(1, MODE.outcomeReverts, [0, 0])],
    ["a state for which the rules' outcome function burns all gas", puppet(1, MODE.outcomeBurnsGas, [0, 0])],
    ["a malformed outcome", puppet(1, MODE.outcomeIsMalformed, [0, 0])],
    ["an outcome of 256 KiB", puppet(1, MODE.outcomeIsHuge, [0, 0])],
  ] as const) {
    it(`refunds the wagers and closes the channel if a move leads to ${title}`, async () => {
      const { fixture, bout, state } = await playable({ balances: [DEPOSIT - 300n, DEPOSIT + 300n] });
      await expect(bout.play(state, 0, gameState))
        .to.emit(fixture.channels, "MovePlayed")
        .withArgs(bout.id, 0, gameState, 0, gameState)
        .and.to.emit(fixture.channels, "ChannelClosed")
        .withArgs(bout.id, [DEPOSIT - 300n, DEPOSIT + 300n]);
      expect(await bout.phase()).to.equal(PHASE.closed);
    });
  }
});

describe("StateChannels: expire, which handles a missed move deadline in a dispute", () => {
  /** A dispute in the first second after its first move's deadline. */
  async function late(changes: Partial<ChannelState> = {}): ReturnType<typeof playable> {
    const made = await playable(changes);
    await time.setNextBlockTimestamp((await made.bout.status()).deadline + HOUR + 1n);
    return made;
  }

  it("reverts with NotTheDisputedState if the given state is not the disputed one", async () => {
    const { fixture, bout, state } = await late();
    await expect(bout.expire({ ...state, version: 2n }))
      .to.be.revertedWithCustomError(fixture.channels, "NotTheDisputedState")
      .withArgs(hashOf({ ...state, version: 2n }), hashOf(state));
  });

  it("reverts with NothingToPlay if no game is in progress or it is finished, so that waiting cannot undo a win", async () => {
    for (const changes of [{ stake: 0n, gameState: "0x" }, { gameState: WON }]) {
      const { fixture, bout, state } = await late(changes);
      await expect(bout.expire(state))
        .to.be.revertedWithCustomError(fixture.channels, "NothingToPlay")
        .withArgs(bout.id);
    }
  });

  it("closes the channel with a loss for the player who missed the move deadline", async () => {
    const { fixture, bout, state } = await late();
    const expired = bout.expire(state);
    await expect(expired)
      .to.emit(fixture.channels, "MoveExpired")
      .withArgs(bout.id, 0, puppet(1, MODE.over, [0, 10_000]));
    await expect(expired)
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT - 100n, DEPOSIT + 100n]);
  });

  it("continues with a full new move deadline if the rules pass the turn instead of ending the game", async () => {
    const gameState = puppet(0, MODE.expirePasses, [0, 0]);
    const { fixture, bout, state } = await late({ gameState });
    const next = puppet(1, MODE.expirePasses, [0, 0]);
    await expect(bout.expire(state)).to.emit(fixture.channels, "MoveExpired").withArgs(bout.id, anyValue, next);
    const { phase, deadline, stateHash } = await bout.status();
    expect([phase, deadline]).to.deep.equal([BigInt(PHASE.playing), BigInt(await time.latest()) + HOUR]);
    expect(stateHash).to.equal(hashOf(bout.moved(state, next)));
  });

  for (const [title, mode] of [
    ["revert", MODE.expireReverts],
    ["change nothing", MODE.expireChangesNothing],
    ["burn all gas", MODE.expireBurnsGas],
  ] as const) {
    it(`refunds the wagers if the game's rules ${title} on a missed move`, async () => {
      const { fixture, bout, state } = await late({ gameState: puppet(0, mode, [0, 0]) });
      await expect(bout.expire(state)).to.emit(fixture.channels, "ChannelClosed").withArgs(bout.id, [DEPOSIT, DEPOSIT]);
    });
  }

  it("reverts with LifeOver after the max game duration", async () => {
    const { fixture, bout, state } = await playable();
    const { end } = await bout.status();
    await time.setNextBlockTimestamp(end + 1n);
    await expect(bout.expire(state))
      .to.be.revertedWithCustomError(fixture.channels, "LifeOver")
      .withArgs(end + 1n, end);
  });

  it("still closes the channel if it is called in the last second of the max game duration", async () => {
    const { bout, state } = await playable();
    await time.setNextBlockTimestamp((await bout.status()).end);
    await bout.expire(state);
    expect(await bout.phase()).to.equal(PHASE.closed);
  });
});

describe("StateChannels: conclude, which ends a dispute and pays out", () => {
  it("reverts if the channel is not in a dispute, is still in the challenge period or is already closed", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    await expect(bout.conclude(bout.initial))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(bout.id, PHASE.open);
    await bout.challenge(bout.initial);
    const { deadline } = await bout.status();
    await time.setNextBlockTimestamp(deadline);
    await expect(bout.conclude(bout.initial))
      .to.be.revertedWithCustomError(fixture.channels, "WindowOpen")
      .withArgs(deadline, deadline);
    await time.setNextBlockTimestamp(deadline + 1n);
    await bout.conclude(bout.initial);
    await expect(bout.conclude(bout.initial))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(bout.id, PHASE.closed);
  });

  it("reverts with NotTheDisputedState if the given state is not the disputed one", async () => {
    const { fixture, bout, state } = await playable({ stake: 0n, gameState: "0x" });
    const other = { ...state, balances: [0n, 2n * DEPOSIT] };
    await expect(bout.conclude(other))
      .to.be.revertedWithCustomError(fixture.channels, "NotTheDisputedState")
      .withArgs(hashOf(other), hashOf(state));
  });

  it("reverts with RoundRuns for an unfinished game until its max duration has passed", async () => {
    // The shares of a running round mean nothing, and may exceed the pot.
    const { fixture, bout, state } = await playable({ gameState: puppet(0, MODE.runs, [20_000, 0]) });
    const { end } = await bout.status();
    await time.setNextBlockTimestamp(end);
    await expect(bout.conclude(state)).to.be.revertedWithCustomError(fixture.channels, "RoundRuns").withArgs(end, end);
    await time.setNextBlockTimestamp(end + 1n);
    await bout.conclude(state);
    expect(await bout.phase()).to.equal(PHASE.closed);
  });

  it("settles the game as a loss for a player who missed the first on-chain move, even after the max game duration [CHANNEL-5]", async () => {
    const { fixture, bout, state } = await playable();
    await time.setNextBlockTimestamp((await bout.status()).end + 1n);
    const concluded = bout.conclude(state);
    await expect(concluded)
      .to.emit(fixture.channels, "MoveExpired")
      .withArgs(bout.id, 0, puppet(1, MODE.over, [0, 10_000]));
    await expect(concluded)
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT - 100n, DEPOSIT + 100n]);
  });

  it("settles the game as a loss for a player who missed the second on-chain move, even after the max game duration", async () => {
    const { fixture, bout, state } = await playable();
    await bout.play(state, 0, NEXT);
    await time.setNextBlockTimestamp((await bout.status()).end + 1n);
    await expect(bout.conclude(bout.moved(state, NEXT)))
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT + 100n, DEPOSIT - 100n]);
  });

  for (const [title, mode] of [
    ["only pass the turn to the next player", MODE.expirePasses],
    ["revert", MODE.expireReverts],
    ["burn all gas", MODE.expireBurnsGas],
  ] as const) {
    it(`refunds the wagers if a move was missed and the game's rules ${title}`, async () => {
      const { fixture, bout, state } = await playable({ gameState: puppet(0, mode, [0, 0]) });
      await time.setNextBlockTimestamp((await bout.status()).end + 1n);
      const concluded = bout.conclude(state);
      await expect(concluded).to.emit(fixture.channels, "ChannelClosed").withArgs(bout.id, [DEPOSIT, DEPOSIT]);
      if (mode !== MODE.expirePasses) await expect(concluded).not.to.emit(fixture.channels, "MoveExpired");
    });
  }

  it("refunds the wagers after the max game duration if the rules keep accepting moves without ending the game", async () => {
    const { fixture, bout, state } = await playable({ gameState: puppet(ANYONE, MODE.runs, [0, 0]) });
    const { deadline, end } = await bout.status();
    for (let now = deadline + HOUR; now < end; now += HOUR) {
      await time.setNextBlockTimestamp(now);
      await bout.play(state, 0, state.gameState);
    }
    await expect(bout.conclude(state)).to.be.revertedWithCustomError(fixture.channels, "RoundRuns");
    expect((await bout.status()).deadline).to.equal(end);
    await time.setNextBlockTimestamp(end + 1n);
    await expect(bout.conclude(state)).to.emit(fixture.channels, "ChannelClosed").withArgs(bout.id, [DEPOSIT, DEPOSIT]);
  });

  it("pays out the signed balances if no game is in progress", async () => {
    const { fixture, bout, state } = await playable({
      stake: 0n,
      gameState: "0x",
      balances: [DEPOSIT - 1n, DEPOSIT + 1n],
    });
    await expect(bout.conclude(state)).to.changeEtherBalances(
      [fixture.accounts[0]!, fixture.accounts[1]!],
      [DEPOSIT - 1n, DEPOSIT + 1n],
    );
  });

  it("pays out by the outcome of a finished, signed game, even after the max game duration", async () => {
    const { fixture, bout, state } = await playable({ gameState: WON });
    await time.setNextBlockTimestamp((await bout.status()).end + 100n);
    await expect(bout.conclude(state))
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT + 100n, DEPOSIT - 100n]);
  });

  it("gives the rounding remainder of a three-player pot to the last player", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture, {}, 3);
    const state = bout.state({ stake: 1n, gameState: puppet(0, MODE.over, [3_333, 3_333, 3_334]) });
    await bout.dispute(state);
    await expect(bout.conclude(state))
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [DEPOSIT - 1n, DEPOSIT - 1n, DEPOSIT + 2n]);
  });

  for (const [title, gameState] of [
    ["pays out more than the pot", puppet(0, MODE.over, [10_000, 10_000])],
    ["makes the outcome function revert", puppet(0, MODE.outcomeReverts, [0, 0])],
    ["the game's rules cannot decode", "0xff"],
  ] as const) {
    it(`refunds the wagers, and allows no move or expiry, for a signed game state that ${title}`, async () => {
      const { fixture, bout, state } = await playable({ gameState });
      const rejected = (call: Promise<unknown>) =>
        expect(call).to.be.revertedWithCustomError(fixture.channels, "NothingToPlay").withArgs(bout.id);
      await rejected(bout.play(state, 0, WON));
      await time.setNextBlockTimestamp((await bout.status()).deadline + HOUR + 1n);
      await rejected(bout.expire(state));
      await expect(bout.conclude(state))
        .to.emit(fixture.channels, "ChannelClosed")
        .withArgs(bout.id, [DEPOSIT, DEPOSIT]);
    });
  }
});
