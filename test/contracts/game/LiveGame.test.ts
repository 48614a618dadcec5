import { expect } from "chai";
import { MaxUint256, concat, getBytes, hexlify, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { LIVE_CALL_GAS, LOCK_BYTES, TOTAL_PERCENT } from "../../../protocol/game/live";
import { Lock } from "../../../sdk/live/lock";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import type { GasMeter, Rules } from "../../../sdk/rules/rules";
import type { LiveGameMock } from "../../../typechain-types";
import { deployPureRules } from "../../support/games/pureRules";
import { forgeriesOf, hashOnce } from "../../support/live/forgedVerdicts";
import { operationCount } from "../../support/operationCount";
import { Random } from "../../support/random";

const SEAT_COUNTS = [2, 3, 4] as const;

const noItems = (seats: number): bigint[] => Array<bigint>(seats).fill(0n);
const sharesOf = (percents: readonly number[]): bigint[] => percents.map((percent) => 100n * BigInt(percent));

/** Returns a random division of the pot in whole percents. */
function randomPercents(random: Random, seats: number): number[] {
  const cuts = Array.from({ length: seats - 1 }, () => random.below(TOTAL_PERCENT + 1));
  const bounds = [0, ...cuts.sort((a, b) => a - b), TOTAL_PERCENT];
  return bounds.slice(1).map((bound, seat) => bound - bounds[seat]!);
}

/** Changes a verdict in one of the ways that need no preimage. */
function tamper(random: Random, verdict: Uint8Array, seats: number): Uint8Array {
  const changed = verdict.slice();
  const seat = random.below(seats);
  const other = (seat + 1 + random.below(seats - 1)) % seats;
  const chainAt = (index: number): number => seats + index * LOCK_BYTES;
  const chainOf = (index: number): Uint8Array => verdict.slice(chainAt(index), chainAt(index + 1));
  const flipBit = (): void => {
    changed[random.below(changed.length)]! ^= 1 << random.below(8);
  };
  // Anyone can lower a percentage by hashing its chain forward.
  const lowerShare = (): void => {
    changed[seat]!--;
    changed.set(hashOnce(chainOf(seat)), chainAt(seat));
  };
  const moveShare = (): void => {
    lowerShare();
    changed[other]!++;
  };
  const swapSeats = (): void => {
    changed[seat] = verdict[other]!;
    changed[other] = verdict[seat]!;
    changed.set(chainOf(other), chainAt(seat));
    changed.set(chainOf(seat), chainAt(other));
  };
  random.pick([flipBit, lowerShare, moveShare, swapSeats])();
  return changed;
}

describe("LiveGame (base contract of real-time games)", () => {
  let game: LiveGameMock;
  /** The same contract in the SDK's embedded EVM, with the gas limit of a registered game. */
  let embedded: Rules;

  before(async () => {
    game = await ethers.deployContract("LiveGameMock");
    embedded = await rulesOfCode(await ethers.provider.getCode(await deployPureRules("LiveGameMock")), LIVE_CALL_GAS);
  });

  const start = (lock: Lock): Promise<string> => game.startWithItems(lock.setup, noItems(lock.seats));

  it("is recognized as a real-time game, unlike a turn-based game", async () => {
    const turnBased = await rulesOfCode(await ethers.provider.getCode(await deployPureRules("TicTacToe")));
    expect([await game.isLive(), await embedded.isLive(), await turnBased.isLive()]).to.deep.equal([true, true, false]);
  });

  it("reverts start with OnlyOnLayer2, even with a valid lock", async () => {
    await expect(game.start(new Lock(2).setup, 2)).to.be.revertedWithCustomError(game, "OnlyOnLayer2");
  });

  it("reverts startWithItems with PlayersOutOfRange for fewer than two or more than four players", async () => {
    for (const seats of [0, 1, 5, 258]) {
      await expect(game.startWithItems(new Lock(2).setup, noItems(seats)))
        .to.be.revertedWithCustomError(game, "PlayersOutOfRange")
        .withArgs(seats, 2, 4);
    }
  });

  it("reverts startWithItems with IllegalSetup unless the setup is 32 bytes long", async () => {
    for (const length of [0, 31, 33]) {
      const setup = new Uint8Array(length);
      await expect(game.startWithItems(setup, noItems(2)))
        .to.be.revertedWithCustomError(game, "IllegalSetup")
        .withArgs(hexlify(setup));
    }
  });

  it("starts undecided whatever items the players bring, lets anyone move, and stays unchanged by a timeout", async () => {
    for (const seats of SEAT_COUNTS) {
      const { setup } = new Lock(seats);
      const state = await game.startWithItems(setup, Array<bigint>(seats).fill(7n));
      expect(state).to.equal(concat([setup, toBeHex(seats, 1)]));
      expect(await game.outcome(state)).to.deep.equal([false, noItems(seats)]);
      expect(await game.turn(state)).to.equal(MaxUint256);
      expect(await game.expire(state)).to.equal(state);
    }
  });

  it("accepts the verdict from any seat, and then reverts every move with GameIsOver [LIVE-2]", async () => {
    const lock = new Lock(3);
    const state = await start(lock);
    const verdict = lock.verdict([3_333n, 3_334n, 3_333n]);
    for (const seat of [0, 1, 2]) {
      const decided = await game.play(state, seat, verdict);
      expect(await game.outcome(decided)).to.deep.equal([true, [3_300n, 3_400n, 3_300n]]);
      expect(await game.expire(decided)).to.equal(decided);
      await expect(game.play(decided, seat, verdict)).to.be.revertedWithCustomError(game, "GameIsOver");
      await expect(game.play(decided, seat, "0x")).to.be.revertedWithCustomError(game, "GameIsOver");
    }
  });

  it("reverts with IllegalMove for the forgeries that a loser can build from the verdict [LIVE-2]", async () => {
    const lock = new Lock(2);
    const state = await start(lock);
    for (const [name, move] of forgeriesOf(lock.verdict([10_000n, 0n]))) {
      await expect(game.play(state, 1, move), name)
        .to.be.revertedWithCustomError(game, "IllegalMove")
        .withArgs(hexlify(move));
    }
  });

  it("reverts with IllegalMove if the percentages exceed 100, even if every chain matches the lock", async () => {
    const secrets = [new Uint8Array(LOCK_BYTES).fill(1), new Uint8Array(LOCK_BYTES).fill(2)];
    const hashed = (value: Uint8Array, times: number): Uint8Array =>
      times === 0 ? value : hashed(hashOnce(value), times - 1);
    const lock = hashOnce(getBytes(concat(secrets.map((secret) => hashed(secret, TOTAL_PERCENT)))));
    const state = await game.startWithItems(lock, noItems(2));
    const signed = (percents: readonly number[]): string =>
      concat([Uint8Array.from(percents), ...secrets.map((secret, at) => hashed(secret, 100 - percents[at]!))]);
    expect(await game.outcome(await game.play(state, 0, signed([50, 50])))).to.deep.equal([true, [5_000n, 5_000n]]);
    for (const percents of [
      [50, 51],
      [100, 100],
    ]) {
      await expect(game.play(state, 0, signed(percents))).to.be.revertedWithCustomError(game, "IllegalMove");
    }
  });

  it("reverts with IllegalMove before it hashes more than 100 times, instead of running out of gas", async () => {
    const state = await start(new Lock(4));
    const move = new Uint8Array(4 * (1 + LOCK_BYTES)).fill(255);
    await expect(game.play(state, 0, move, { gasLimit: 50_000 })).to.be.revertedWithCustomError(game, "IllegalMove");
  });

  it("gives each player's two bytes of input to that player", async () => {
    const world = await game.tick(await game.begin(ethers.ZeroHash, 4), "0x0001000200030004");
    // The mock's world ends with each player's points, which are the sum of their inputs.
    expect(ethers.dataSlice(world, 4 * 32)).to.equal(concat([1, 2, 3, 4].map((points) => toBeHex(points, 32))));
  });

  it("accepts random verdicts of the SDK's Lock and rejects tampered ones, on chain and in the embedded EVM alike [LIVE-2]", async () => {
    const random = new Random(1);
    for (let round = 0; round < operationCount(150); round++) {
      const seats = random.pick(SEAT_COUNTS);
      const lock = new Lock(seats);
      const state = await start(lock);
      const shareBps = sharesOf(randomPercents(random, seats));
      const verdict = lock.verdict(shareBps);
      const decided = await game.play(state, 0, verdict);
      expect(await game.outcome(decided)).to.deep.equal([true, shareBps]);
      expect(await embedded.play(getBytes(state), 0n, verdict)).to.deep.equal(getBytes(decided));

      for (let attempt = 0; attempt < 4; attempt++) {
        const move = tamper(random, verdict, seats);
        await expect(game.play(state, 0, move), hexlify(move)).to.be.revertedWithCustomError(game, "IllegalMove");
        expect(await embedded.play(getBytes(state), 0n, move)).to.equal(undefined);
      }
    }
  });

  it("needs at most two thirds of LIVE_CALL_GAS for any successful call at a table of four", async () => {
    const gasOf = async (call: (meter: GasMeter) => Promise<unknown>): Promise<number> => {
      const meter = { used: 0n };
      expect(await call(meter)).not.to.equal(undefined);
      return Number(meter.used);
    };
    // Every verdict takes 100 hashes, so these cover its extremes.
    for (const percents of [
      [100, 0, 0, 0],
      [0, 0, 0, 100],
      [25, 25, 25, 25],
    ]) {
      const lock = new Lock(4);
      const state = getBytes(await start(lock));
      const verdict = lock.verdict(sharesOf(percents));
      const decided = getBytes(await game.play(state, 0, verdict));
      const used = [
        await gasOf((meter) => embedded.startWithItems(lock.setup, noItems(4), meter)),
        await gasOf((meter) => embedded.play(state, 3n, verdict, meter)),
        await gasOf((meter) => embedded.outcome(decided, 4n, meter)),
        await gasOf((meter) => embedded.expire(state, meter)),
      ];
      expect(1.5 * Math.max(...used)).to.be.at.most(LIVE_CALL_GAS);
    }
  });
});
