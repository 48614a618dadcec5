import { equal, notEqual } from "node:assert/strict";
import { expect } from "chai";
import { hexlify } from "ethers";
import type { BotLevel } from "../../../protocol/api/bots";
import type { GameName } from "../../../protocol/api/siteNetwork";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import type { Move, Position } from "../../../sdk/board/host";
import { LocalTable } from "../../../sdk/board/localTable";
import { botMove } from "../../../sdk/bots/botMove";
import { ROCK_PAPER_SCISSORS_BOTS } from "../../../sdk/bots/sampleBots";
import { HANDS, rockPaperScissors } from "../../../sdk/games/rockPaperScissors";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import type { Rules } from "../../../sdk/rules/rules";
import { memorySecrets } from "../../support/games/boardGames";
import { operationCount, scaled } from "../../support/operationCount";
import { generator } from "../../support/random";

type Player = (position: Position) => Promise<Move | undefined>;

function randomOf(seed: number): () => number {
  const below = generator(seed);
  return () => below(2 ** 32) / 2 ** 32;
}

/** Plays a game to its end, and returns each seat's share. Fails if a move is illegal, or if nobody moves. */
async function play(rules: Rules, players: readonly Player[]): Promise<readonly number[]> {
  let positions: readonly Position[] = [];
  const table = await LocalTable.start(
    rules,
    players.map(() => 0n),
    (next) => {
      positions = next;
    },
  );
  for (;;) {
    const before = positions;
    if (before[0]?.shares) return before[0].shares;
    for (const [seat, player] of players.entries()) {
      const move = await player(positions[seat]!);
      // With Hardhat's matchers, `expect` would take longer than the move.
      if (move !== undefined) equal(await table?.play(seat, move), undefined);
    }
    notEqual(positions, before, "somebody moves");
  }
}

describe("botMove", () => {
  let random: () => number;

  beforeEach(() => {
    random = randomOf(1);
  });

  /** Returns the part of the points that a level wins against another one. A draw is half a point. */
  async function score(game: GameName, path: string, levels: readonly BotLevel[], games: number): Promise<number> {
    const rules = await rulesOfCode(SAMPLE_RULES[game]);
    const players = levels.map((level) => (position: Position) => botMove(position, { path, rules, level, random }));
    let points = 0;
    for (let count = 0; count < games; count++) {
      points += (await play(rules, count % 2 === 0 ? players : players.toReversed()))[count % 2]! / 10_000;
    }
    console.log(`      ${path}: ${levels.join(" against ")} scores ${Math.round((100 * points) / games)}% of ${games}`);
    return points / games;
  }

  // The dice and the safes depend on secrets that no seed controls. The numbers of games put each bound about five
  // standard errors below the mean.
  for (const [game, path, lower, upper] of [
    ["TicTacToe", "tic-tac-toe", 200, 200],
    ["Heist", "heist", 800, 200],
    ["LiarsDice", "liars-dice", 100, 120],
  ] as const) {
    it(`outscores the next lower difficulty level at ${path} [BOTS-1]`, async () => {
      expect(await score(game, path, ["medium", "easy"], operationCount(lower))).to.be.above(0.5);
      expect(await score(game, path, ["hard", "medium"], operationCount(upper))).to.be.above(0.5);
    });
  }

  it("outscores the next lower difficulty level at a game for which it has only the rules and no strategy [BOTS-1]", async () => {
    expect(await score("TicTacToe", "7", ["medium", "easy"], scaled(4, 50))).to.be.above(0.5);
    expect(await score("TicTacToe", "7", ["hard", "medium"], scaled(4, 50))).to.be.above(0.5);
  });

  it("is less predictable at rock, paper, scissors at each higher difficulty level [BOTS-1]", async () => {
    const view = rockPaperScissors.read(Uint8Array.of(3, 1));
    const tools = { secrets: memorySecrets(), random };
    for (const [level, expected] of [
      ["easy", 0.87],
      ["medium", 0.57],
      ["hard", 0.33],
    ] as const) {
      const hands = await Promise.all(
        Array.from({ length: 1_000 }, () => ROCK_PAPER_SCISSORS_BOTS[level](view, 0, tools)),
      );
      expect(hands.filter((hand) => hand === HANDS[1]).length / hands.length, level).to.be.closeTo(expected, 0.05);
    }
  });

  it("plays complete games of rock, paper, scissors and of six-player Liar's Dice", async () => {
    for (const [game, path, seats] of [
      ["RockPaperScissors", "rock-paper-scissors", 2],
      ["LiarsDice", "liars-dice", 6],
    ] as const) {
      const rules = await rulesOfCode(SAMPLE_RULES[game]);
      const bot: Player = (position) => botMove(position, { path, rules, level: "hard" });
      expect(await play(rules, Array<Player>(seats).fill(bot))).to.have.lengthOf(seats);
    }
  });

  it("makes the same Heist move regardless of the opponent's hidden committed choice [BOTS-2]", async () => {
    const rules = await rulesOfCode(SAMPLE_RULES.Heist);
    const thieves = new Set<string>();
    const sealed = new Set<string>();
    const thiefOf = (move: Move | undefined): string => move?.note?.slice(66, 68) ?? "none";
    for (let place = 0; place < 7; place++) {
      let positions: readonly Position[] = [];
      const table = await LocalTable.start(rules, [0n, 0n], (next) => {
        positions = next;
      });
      const first = await botMove(positions[0]!, {
        path: "heist",
        rules,
        level: "easy",
        random: () => place / 7 + 0.01,
      });
      await table?.play(0, first!);
      sealed.add(thiefOf(first));
      thieves.add(thiefOf(await botMove(positions[1]!, { path: "heist", rules, level: "hard", random: randomOf(2) })));
    }
    expect([sealed.size, thieves.size, thieves.has("none")]).to.deep.equal([7, 1, false]);
  });

  it("makes a bounded number of rules calls even if the game never ends or the rules reject every move that it tries [BOTS-4]", async () => {
    const real = await rulesOfCode(SAMPLE_RULES.TicTacToe);
    const position = { seat: 0, seats: 2, state: hexlify(new Uint8Array(3)), note: null, shares: null, canPlay: true };
    for (const [next, hasMove] of [
      [new Uint8Array(3), true],
      [undefined, false],
    ] as const) {
      let calls = 0;
      const rules: Rules = Object.assign(Object.create(real), {
        play: async () => {
          calls++;
          return next;
        },
      });
      expect((await botMove(position, { path: "7", rules, level: "hard" })) !== undefined).to.equal(hasMove);
      expect(calls).to.be.at.most(12_001);
    }
  });
});
