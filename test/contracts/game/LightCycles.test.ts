import { deepStrictEqual } from "node:assert";
import { expect } from "chai";
import { hexlify } from "ethers";
import { ethers } from "hardhat";
import { ABSENT, MAX_TICKS, TICKS_PER_SECOND } from "../../../protocol/game/live";
import { packWords } from "../../../protocol/game/liveMessages";
import { HEADINGS, LIGHT_CYCLES, marginAt, type Cell } from "../../../sdk/games/lightCycles";
import type { LiveRules } from "../../../sdk/live/liveRules";
import { LightCyclesMatch, lightCyclesRules, type Placement } from "../../support/games/lightCyclesMatch";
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

describe("LightCycles (real-time game rules)", () => {
  let rules: LiveRules;

  before(async () => {
    rules = await lightCyclesRules();
  });

  const placed = (placements: readonly Placement[], points?: readonly number[]): LightCyclesMatch =>
    new LightCyclesMatch(rules, placements.length).place(placements, points);
  const duel = (first: Placement, second: Placement, points?: readonly number[]) => placed([first, second], points);
  const pointsOf = ({ view }: LightCyclesMatch): number[] => view.cycles.map(({ points }) => points);

  describe("steering", () => {
    it("takes one turn per step if three turns are requested between two steps", () => {
      const match = duel([10, 10, right], BYSTANDER);
      match.turn(0, up, right, down);
      expect(match.step(4).cycles[0]!.trail.join(" ")).to.equal("10,10 10,9 11,9 11,10 11,11");
    });

    it("takes a held turn only once, and keeps counting turns after the sixteenth", () => {
      const match = duel([0, 0, right], BYSTANDER);
      for (let stair = 0; stair < 9; stair++) {
        match.turn(0, down, right);
        match.step(2);
      }
      expect(match.step(5).cycles[0]).to.deep.include({ cell: [14, 9], turns: 2 });
    });

    it("keeps going on the inputs 0 and ABSENT, and takes the waiting turn when the player returns", () => {
      const match = duel([10, 10, right], BYSTANDER);
      match.turn(0, up);
      const [requested] = match.inputs;
      for (const input of [0, ABSENT, requested!]) {
        match.inputs[0] = input;
        match.step();
      }
      expect(match.view.cycles[0]!.trail.join(" ")).to.equal("10,10 11,10 12,10 12,9");
    });

    it("skips a turn that would reverse the cycle, and takes the next one in the same step", () => {
      const match = duel([10, 10, right], BYSTANDER);
      match.inputs[0] = (2 << 8) | (left << 2) | down;
      expect(match.step().cycles[0]).to.deep.include({ cell: [10, 11], turns: 2 });
    });

    it("drops the turns that are still waiting when the next round begins", () => {
      const match = duel([27, 10, right], BYSTANDER);
      match.step();
      match.turn(1, up, left);
      while (match.view.round === 0) match.tick();
      const { heading } = match.view.cycles[1]!;
      expect(match.step().cycles[1]).to.include({ heading, turns: 2 });
    });
  });

  describe("crashes and points", () => {
    it("gives the point to the survivor if a cycle hits any of the four edges", () => {
      const atEdges: Placement[] = [
        [5, 0, up],
        [27, 5, right],
        [9, 27, down],
        [0, 5, left],
      ];
      for (const placement of atEdges) {
        const match = duel(placement, BYSTANDER);
        expect(match.step().phase).to.equal("roundOver");
        expect(pointsOf(match)).to.deep.equal([0, 1]);
      }
    });

    it("gives both a point if two cycles enter the same cell or would swap cells", () => {
      for (const x of [12, 11]) {
        const match = duel([10, 10, right], [x, 10, left]);
        expect(match.step().cycles.map(({ crashedAt }) => crashedAt)).to.deep.equal([1, 1]);
        expect(pointsOf(match)).to.deep.equal([1, 1]);
      }
    });

    it("lets a cycle cross a trail at its gap, but not next to it", () => {
      const crashSteps = [13, 14, 15, 16].map((x) => duel([0, 5, right], [x, 25, up]).step(22).cycles[1]!.crashedAt);
      expect(crashSteps).to.deep.equal([20, 0, 0, 20]);
    });

    it("crashes a cycle that enters a gap in the step in which its owner leaves it", () => {
      expect(duel([0, 5, right], [14, 20, up]).step(22).cycles[1]!.crashedAt).to.equal(15);
    });

    it("goes on after the first of three cycles crashes, and gives no point to that cycle if the others tie", () => {
      const match = placed([
        [27, 3, right],
        [10, 10, right],
        [16, 10, left],
      ]);
      expect(match.step().phase).to.equal("riding");
      expect(match.step(2).phase).to.equal("roundOver");
      expect(pointsOf(match)).to.deep.equal([0, 1, 1]);
    });

    it("pays the whole pot for the third point of a duel, and returns the finished world unchanged", () => {
      const match = duel([27, 10, right], BYSTANDER, [2, 2]);
      expect(match.shares()).to.equal(undefined);
      match.step();
      expect(match.shares()).to.deep.equal([0, 10_000]);
      expect(rules.tick(match.world, [0x1100, 0x1102])).to.deep.equal(match.world);
    });

    it("pays only the leader if a head-on crash gives both a point", () => {
      const match = duel([10, 10, right], [12, 10, left], [2, 1]);
      match.step();
      expect(match.shares()).to.deep.equal([10_000, 0]);
    });
  });

  describe("fairness and limits", () => {
    it("starts two or four cycles on places that are rotations of each other", () => {
      for (let seed = 0; seed < 20; seed++) {
        for (const seats of [2, 4]) {
          const { cycles } = new LightCyclesMatch(rules, seats, seed).view;
          for (const [seat, { cell, heading }] of cycles.entries()) {
            const [x, y] = cell;
            const rotated = seats === 2 ? [size - 1 - x, size - 1 - y] : [size - 1 - y, x];
            expect(cycles[(seat + 1) % seats]).to.deep.include({ cell: rotated, heading: (heading + 4 / seats) % 4 });
          }
        }
      }
    });

    it("gives each of three seats each starting place for some seed, and another place in the next round", () => {
      const places = new Set<string>();
      for (let seed = 0; seed < 20; seed++) {
        const match = new LightCyclesMatch(rules, 3, seed);
        const first = match.view.cycles.map(({ heading }) => heading);
        for (const [seat, heading] of first.entries()) places.add(`${seat} ${heading}`);
        while (match.view.round === 0) match.tick();
        expect(match.view.cycles.map(({ heading }) => heading)).to.deep.equal([first[1], first[2], first[0]]);
      }
      expect(places.size).to.equal(9);
    });

    it("splits the pot within 16 seconds if nobody steers", () => {
      const splits = [
        [5_000, 5_000],
        [3_333, 3_333, 3_334],
        [2_500, 2_500, 2_500, 2_500],
      ];
      for (const shares of splits) {
        const match = new LightCyclesMatch(rules, shares.length);
        while (match.view.phase !== "matchOver") match.tick(shares.map(() => ABSENT));
        expect(match.shares()).to.deep.equal(shares);
        expect(match.ticks).to.be.at.most(16 * TICKS_PER_SECOND);
      }
    });

    it("closes the last cells at step 190, so that five rounds fit into the tick limit", () => {
      const phaseAfter = (step: number): string => {
        const match = duel([13, 13, right], [14, 14, left]);
        match.world = Uint8Array.from([1, ...match.world.subarray(1), ...new Uint8Array(step - 1)]);
        match.tick();
        return match.view.phase;
      };
      expect([phaseAfter(189), phaseAfter(190)]).to.deep.equal(["riding", "roundOver"]);
      expect(marginAt(190)).to.equal(size / 2);
      expect(5 * (2 * resultTicks + 190 * stepTicks)).to.be.below(MAX_TICKS);
    });

    it("computes the same worlds and result on a chain as in the SDK", async () => {
      const contract = await ethers.deployContract("LightCycles");
      const match = new LightCyclesMatch(rules, 3);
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

  for (const seats of [2, 3, 4] as const) {
    it(`agrees with a model and stays within its gas and size limits if ${seats} seats send bot and random inputs`, () => {
      for (let seed = 0; seed < scaled(4, 60); seed++) {
        const random = new Random(seed);
        const noisePercent = [0, 2, 10, 100][seed % 4]!;
        const match = new LightCyclesMatch(rules, seats, seed);
        let model = new LightCyclesModel(match.view);
        const gas: number[] = [];
        while (match.view.phase !== "matchOver") {
          const before = match.view;
          match.letBotsSteer();
          const noise = (): number => random.pick([0, ABSENT, random.below(ABSENT), random.below(ABSENT)]);
          const inputs = match.inputs.map((input) => (random.below(100) < noisePercent ? noise() : input));
          match.tick(inputs);
          gas.push(rules.gasUsed);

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
        expect(match.shares()!.map((share) => share > 0)).to.deep.equal(winners);
        expect(match.view.round).to.be.below(5);
        expect(Math.max(...gas)).to.be.at.most(GAS[seats].max);
        expect(gas.reduce((sum, used) => sum + used) / gas.length).to.be.at.most(GAS[seats].mean);
      }
    });
  }
});
