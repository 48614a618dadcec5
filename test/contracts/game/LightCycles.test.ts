import { deepStrictEqual } from "node:assert";
import { expect } from "chai";
import { AbiCoder, hexlify, keccak256, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { ABSENT, MAX_TICKS, TICKS_PER_SECOND } from "../../../protocol/game/live";
import { packWords } from "../../../protocol/game/liveMessages";
import { HEADINGS, LIGHT_CYCLES, marginAt, type Cell } from "../../../sdk/games/lightCycles";
import type { LightCycles } from "../../../typechain-types";
import { ChainMatch, LightCyclesMatch, lightCyclesRules, type Placement } from "../../support/games/lightCyclesMatch";
import { LightCyclesModel } from "../../support/games/lightCyclesModel";
import { scaled } from "../../support/operationCount";
import { Random } from "../../support/random";

const { up, right, down, left } = HEADINGS;
const { size, stepTicks, resultTicks } = LIGHT_CYCLES;
const CELLS = Array.from({ length: size * size }, (_, index): Cell => [index % size, Math.floor(index / size)]);
/** A rival that rides along the bottom edge for 27 steps. */
const BYSTANDER: Placement = [0, 27, right];
const MAX_WORLD_BYTES = 350;
/** The most gas that a tick may use, and that the ticks of a match may use on average, by the number of seats. */
const GAS = { 2: { max: 16_000, mean: 4_500 }, 3: { max: 22_000, mean: 5_500 }, 4: { max: 27_000, mean: 6_500 } };

/** Plays a match with bots, replaces a percentage of their inputs with noise, and checks each step against the model. */
async function playAgainstModel(
  match: ChainMatch | LightCyclesMatch,
  random: Random,
  noisePercent: number,
  play: (inputs: readonly number[]) => Promise<void> | void,
): Promise<void> {
  const noise = (): number => random.pick([0, ABSENT, random.below(ABSENT), random.below(ABSENT)]);
  let model = new LightCyclesModel(match.view);
  while (match.view.phase !== "matchOver") {
    const before = match.view;
    match.letBotsSteer();
    const inputs = match.inputs.map((input) => (random.below(100) < noisePercent ? noise() : input));
    await play(inputs);

    const { view } = match;
    if (view.round > before.round) model = new LightCyclesModel(view);
    if (view.steps <= before.steps) continue;
    model.step(inputs);
    const riders = model.riders.map((rider) => ({ ...rider, cell: rider.trail.at(-1) }));
    // Chai is too slow to compare this many trails.
    deepStrictEqual(view.cycles, riders);
    deepStrictEqual(new Set(CELLS.filter(view.hasWall).map(String)), model.walls());
    deepStrictEqual(view.phase !== "riding", model.isOver);
    expect(match.world.length).to.be.at.most(MAX_WORLD_BYTES);
  }
  const winners = model.riders.map(({ points }) => points === match.view.pointsToWin);
  const shares = await match.shares();
  expect(shares!.map((share) => share > 0)).to.deep.equal(winners);
  expect(match.view.round).to.be.below(5);
}

describe("LightCycles (real-time game rules)", () => {
  let contract: LightCycles;

  before(async () => {
    contract = await ethers.deployContract("LightCycles");
  });

  const placed = async (placements: readonly Placement[], points?: readonly number[]): Promise<ChainMatch> =>
    (await ChainMatch.begin(contract, placements.length)).place(placements, points);
  const duel = (first: Placement, second: Placement, points?: readonly number[]) => placed([first, second], points);
  const pointsOf = ({ view }: ChainMatch): number[] => view.cycles.map(({ points }) => points);

  /** Returns the phase of a duel after the given step of a round, which the cycles take from these places. */
  async function phaseAfter(step: number, first: Placement, second: Placement): Promise<string> {
    const match = await duel(first, second);
    match.world = Uint8Array.from([...match.world, ...new Uint8Array(step - 1)]);
    return (await match.step()).phase;
  }

  describe("steering", () => {
    it("takes one turn per step if three turns are requested between two steps", async () => {
      const match = await duel([10, 10, right], BYSTANDER);
      match.turn(0, up, right, down);
      expect((await match.step(4)).cycles[0]!.trail.join(" ")).to.equal("10,10 10,9 11,9 11,10 11,11");
    });

    it("takes a held turn only once, and keeps counting turns after the sixteenth", async () => {
      const match = await duel([0, 0, right], BYSTANDER);
      for (let stair = 0; stair < 9; stair++) {
        match.turn(0, down, right);
        await match.step(2);
      }
      expect((await match.step(5)).cycles[0]).to.deep.include({ cell: [14, 9], turns: 2 });
    });

    it("keeps going on the inputs 0 and ABSENT, and takes the waiting turn when the player returns", async () => {
      const match = await duel([10, 10, right], BYSTANDER);
      match.turn(0, up);
      const [requested] = match.inputs;
      for (const input of [0, ABSENT, requested!]) {
        match.inputs[0] = input;
        await match.step();
      }
      expect(match.view.cycles[0]!.trail.join(" ")).to.equal("10,10 11,10 12,10 12,9");
    });

    it("skips a turn that would reverse the cycle, and takes the next one in the same step", async () => {
      const match = await duel([10, 10, right], BYSTANDER);
      match.inputs[0] = (2 << 8) | (left << 2) | down;
      expect((await match.step()).cycles[0]).to.deep.include({ cell: [10, 11], turns: 2 });
    });

    it("drops the turns that are still waiting when the next round begins", async () => {
      const match = await duel([27, 10, right], BYSTANDER);
      await match.step();
      match.turn(1, up, left);
      while (match.view.round === 0) await match.advance();
      const { heading } = match.view.cycles[1]!;
      expect((await match.step()).cycles[1]).to.include({ heading, turns: 2 });
    });

    it("takes each seat's count of turns when the next round begins, and ignores inputs beyond the last seat", async () => {
      const match = await duel([27, 10, right], BYSTANDER);
      await match.step();
      await match.advance([5 << 8, 6 << 8, 7 << 8]);
      expect(match.view.cycles.map(({ turns }) => turns)).to.deep.equal([5, 6]);
    });

    it("keeps a player's count of turns if the input is 0 or ABSENT when the next round begins", async () => {
      for (const input of [0, ABSENT]) {
        const match = await duel([10, 0, right], BYSTANDER);
        match.turn(0, up);
        await match.step();
        await match.advance([input, 0]);
        expect(match.view.round).to.equal(1);
        expect(match.view.cycles[0]!.turns).to.equal(1);
      }
    });
  });

  describe("crashes and points", () => {
    it("gives the point to the survivor if a cycle hits any of the four edges", async () => {
      const atEdges: Placement[] = [
        [5, 0, up],
        [27, 5, right],
        [9, 27, down],
        [0, 5, left],
      ];
      for (const placement of atEdges) {
        const match = await duel(placement, BYSTANDER);
        expect((await match.step()).phase).to.equal("roundOver");
        expect(pointsOf(match)).to.deep.equal([0, 1]);
      }
    });

    it("gives both a point if two cycles enter the same cell or would swap cells", async () => {
      for (const x of [12, 11]) {
        const match = await duel([10, 10, right], [x, 10, left]);
        expect((await match.step()).cycles.map(({ crashedAt }) => crashedAt)).to.deep.equal([1, 1]);
        expect(pointsOf(match)).to.deep.equal([1, 1]);
      }
    });

    it("lets a cycle cross a trail at its gap, but not next to it", async () => {
      const crashSteps: number[] = [];
      for (const x of [13, 14, 15, 16]) {
        const match = await duel([0, 5, right], [x, 25, up]);
        crashSteps.push((await match.step(22)).cycles[1]!.crashedAt);
      }
      expect(crashSteps).to.deep.equal([20, 0, 0, 20]);
    });

    it("crashes a cycle that enters a gap in the step in which its owner leaves it", async () => {
      const match = await duel([0, 5, right], [14, 20, up]);
      expect((await match.step(22)).cycles[1]!.crashedAt).to.equal(15);
    });

    it("goes on after the first of three cycles crashes, and gives no point to that cycle if the others tie", async () => {
      const match = await placed([
        [27, 3, right],
        [10, 10, right],
        [16, 10, left],
      ]);
      expect((await match.step()).phase).to.equal("riding");
      expect((await match.step(2)).phase).to.equal("roundOver");
      expect(pointsOf(match)).to.deep.equal([0, 1, 1]);
    });

    it("pays the whole pot for the third point of a duel, and returns the finished world unchanged", async () => {
      const match = await duel([27, 10, right], BYSTANDER, [2, 2]);
      expect(await match.shares()).to.equal(undefined);
      await match.step();
      expect(await match.shares()).to.deep.equal([0, 10_000]);
      expect(await contract.tick(match.world, packWords([0x1100, 0x1102]))).to.equal(hexlify(match.world));
    });

    it("pays only the leader if a head-on crash gives both a point", async () => {
      const match = await duel([10, 10, right], [12, 10, left], [2, 1]);
      await match.step();
      expect(await match.shares()).to.deep.equal([10_000, 0]);
    });
  });

  describe("fairness and limits", () => {
    it("starts two or four cycles on places that are rotations of each other", async () => {
      for (let seed = 0; seed < 20; seed++) {
        for (const seats of [2, 4]) {
          const { cycles } = (await ChainMatch.begin(contract, seats, seed)).view;
          for (const [seat, { cell, heading }] of cycles.entries()) {
            const [x, y] = cell;
            const rotated = seats === 2 ? [size - 1 - x, size - 1 - y] : [size - 1 - y, x];
            expect(cycles[(seat + 1) % seats]).to.deep.include({ cell: rotated, heading: (heading + 4 / seats) % 4 });
          }
        }
      }
    });

    it("picks one of five lanes from the seed and the round, and starts each round with no other walls", async () => {
      for (let seed = 0; seed < 5; seed++) {
        const match = await ChainMatch.begin(contract, 2, seed);
        const prefix = hexlify(new Random(seed).bytes(4));
        expect(toBeHex(match.view.seed, 4)).to.equal(prefix);
        for (const round of [0, 1, 2]) {
          const hash = keccak256(AbiCoder.defaultAbiCoder().encode(["bytes4", "uint256"], [prefix, round]));
          const lane = 5 + Number(BigInt(hash) % 5n);
          const { cycles, hasWall } = match.view;
          const first = (Number(prefix) + round) % 2;
          expect(match.view).to.include({ phase: "riding", round, steps: 0 });
          expect(cycles[first]).to.deep.include({ cell: [lane, lane - 1], heading: right, crashedAt: 0 });
          expect(CELLS.filter(hasWall)).to.have.deep.members(cycles.map(({ cell }) => cell));
          await match.place([[27, 10, right], BYSTANDER]).step();
          await match.advance();
        }
      }
    });

    it("gives each of three seats each starting place for some seed, and another place in the next round", async () => {
      const places = new Set<string>();
      for (let seed = 0; seed < 20; seed++) {
        const match = await ChainMatch.begin(contract, 3, seed);
        const first = match.view.cycles.map(({ heading }) => heading);
        for (const [seat, heading] of first.entries()) places.add(`${seat} ${heading}`);
        await match.place([[27, 3, right], [27, 5, right], BYSTANDER]).step();
        await match.advance();
        expect(match.view.cycles.map(({ heading }) => heading)).to.deep.equal([first[1], first[2], first[0]]);
      }
      expect(places.size).to.equal(9);
    });

    it("splits the pot within 16 seconds if nobody steers", async () => {
      const splits = [
        [5_000, 5_000],
        [3_333, 3_333, 3_334],
        [2_500, 2_500, 2_500, 2_500],
      ];
      for (const shares of splits) {
        const match = await ChainMatch.begin(contract, shares.length);
        while (match.view.phase !== "matchOver") await match.advance(shares.map(() => ABSENT));
        expect(await match.shares()).to.deep.equal(shares);
        expect(match.ticks).to.be.at.most(16 * TICKS_PER_SECOND);
      }
    });

    it("closes the outermost cells on all four sides at step 60, and the next ones at step 70", async () => {
      for (const [margin, step] of [60, 70].entries()) {
        const near = margin + 1;
        const far = size - 1 - near;
        const towardEdges: Placement[] = [
          [9, near, up],
          [far, 9, right],
          [9, far, down],
          [near, 9, left],
        ];
        for (const placement of towardEdges) {
          expect(await phaseAfter(step - 1, placement, [14, 14, left])).to.equal("riding");
          expect(await phaseAfter(step, placement, [14, 14, left])).to.equal("roundOver");
        }
      }
    });

    it("waits 10 ticks for the first step, 4 between steps, 50 after a round and 45 before a later round's first step", async () => {
      const match = await duel([26, 10, right], BYSTANDER);
      const timers = [match.view.timer];
      for (let event = 0; event < 3; event++) {
        await match.advance();
        timers.push(match.view.timer);
      }
      expect(timers).to.deep.equal([10, stepTicks, resultTicks, 45]);
    });

    it("changes only the timer until it runs out", async () => {
      const match = await duel([10, 10, right], BYSTANDER);
      const [timer = 0, ...rest] = match.world;
      for (let remaining = timer - 1; remaining > 0; remaining--) {
        await match.tick();
        expect([...match.world]).to.deep.equal([remaining, ...rest]);
      }
      await match.tick();
      expect(match.view.steps).to.equal(1);
    });

    it("closes the last cells at step 190, so that five rounds fit into the tick limit", async () => {
      expect(await phaseAfter(189, [13, 13, right], [14, 14, left])).to.equal("riding");
      expect(await phaseAfter(190, [13, 13, right], [14, 14, left])).to.equal("roundOver");
      expect(marginAt(190)).to.equal(size / 2);
      expect(5 * (2 * resultTicks + 190 * stepTicks)).to.be.below(MAX_TICKS);
    });

    it("computes the same worlds and result on a chain as in the SDK, which limits a tick's gas [gas]", async () => {
      const match = new LightCyclesMatch(await lightCyclesRules(), 3);
      expect(await contract.begin(new Random(1).bytes(32), 3)).to.equal(hexlify(match.world));
      while (match.view.phase !== "matchOver") {
        const { world, view } = match;
        match.letBotsSteer();
        match.tick();
        if (match.ticks % 25 !== 0 && match.view.phase === view.phase) continue;
        expect(await contract.tick(world, packWords(match.inputs))).to.equal(hexlify(match.world));
      }
      expect((await contract.standing(match.world)).shareBps.map(Number)).to.deep.equal(match.shares());
    });
  });

  describe("whole matches", () => {
    for (const seats of [2, 3, 4] as const) {
      it(`agrees with a model on a chain if ${seats} seats send bot and random inputs`, async () => {
        for (let seed = 0; seed < scaled(1, 4); seed++) {
          const match = await ChainMatch.begin(contract, seats, seed);
          await playAgainstModel(match, new Random(seed), 20, (inputs) => match.advance(inputs));
        }
      });

      it(`agrees with a model and stays within its gas and size limits if ${seats} seats send bot and random inputs [gas]`, async () => {
        const rules = await lightCyclesRules();
        for (let seed = 0; seed < scaled(4, 60); seed++) {
          const noisePercent = [0, 2, 10, 100][seed % 4]!;
          const match = new LightCyclesMatch(rules, seats, seed);
          const gas: number[] = [];
          await playAgainstModel(match, new Random(seed), noisePercent, (inputs) => {
            match.tick(inputs);
            gas.push(rules.gasUsed);
          });
          expect(Math.max(...gas)).to.be.at.most(GAS[seats].max);
          expect(gas.reduce((sum, used) => sum + used) / gas.length).to.be.at.most(GAS[seats].mean);
        }
      });
    }
  });
});
