import { expect } from "chai";
import { getBytes, hexlify } from "ethers";
import type { GameBoard, Secrets, SimplePlayer } from "../../../sdk/games/gameBoard";
import { heist } from "../../../sdk/games/heist";
import { liarsDice } from "../../../sdk/games/liarsDice";
import { rockPaperScissors } from "../../../sdk/games/rockPaperScissors";
import {
  simpleHeist,
  simpleLiarsDice,
  simpleRockPaperScissors,
  simpleTicTacToe,
} from "../../../sdk/games/simplePlayers";
import { ticTacToe } from "../../../sdk/games/ticTacToe";
import { ANYONE, type Rules } from "../../../sdk/rules/rules";
import { expectDeepEqual } from "../../support/expectDeepEqual";
import { repeatOperations } from "../../support/operationCount";
import { Random } from "../../support/random";
import { memorySecrets, rulesOf } from "../../support/games/boardGames";

/** Plays a sample game with simple players on all seats. */
class SampleGame<View, Choice> {
  private readonly random = new Random(11);
  private secrets: readonly Secrets[] = [];

  constructor(
    private readonly rules: Rules,
    private readonly board: GameBoard<View, Choice>,
    private readonly simplePlayer: SimplePlayer<View, Choice>,
  ) {}

  /** Plays one game to its end, compares board and rules in each state, and returns the shares. */
  async play(players: number, setup: string): Promise<readonly number[]> {
    this.secrets = Array.from({ length: players }, memorySecrets);
    let state = await this.rules.start(getBytes(setup), BigInt(players));
    for (;;) {
      if (state === undefined) throw new Error("the rules refuse");
      const result = await this.compare(state);
      const expired = await this.rules.expire(state);
      expect(expired === undefined, hexlify(state)).to.equal(result !== undefined);
      if (expired === undefined) return result ?? [];
      await this.compare(expired);
      if (players === 2) await this.resignEach(state);
      state = await this.moveOfOne(state);
    }
  }

  /** Checks that either player may resign, and loses by it. */
  private async resignEach(state: Uint8Array): Promise<void> {
    for (const player of [0, 1]) {
      const resigned = await this.rules.play(state, BigInt(player), new Uint8Array());
      expect(resigned && (await this.compareResult(resigned))?.[player], hexlify(state)).to.equal(0);
    }
  }

  private async moveOfOne(state: Uint8Array): Promise<Uint8Array | undefined> {
    const view = this.board.read(state);
    const player = this.random.pick(this.board.waitingFor(view));
    const secrets = this.secretsOf(player);
    const choices = this.board.choices(view, player);
    if (choices.length === 0) {
      const move = await this.board.followUp(view, player, secrets);
      return move && this.rules.play(state, BigInt(player), move);
    }
    const random = (): number => this.random.below(2 ** 32) / 2 ** 32;
    const choice = await this.simplePlayer(view, player, { secrets, random });
    expect(choices).to.deep.include(choice);
    return this.rules.play(state, BigInt(player), await this.board.move(view, player, choice, secrets));
  }

  private async compare(state: Uint8Array): Promise<readonly number[] | undefined> {
    await this.compareMoves(state);
    return this.compareResult(state);
  }

  /** Checks the players who may move, also among strangers, and that all their moves are legal. */
  private async compareMoves(state: Uint8Array): Promise<void> {
    const view = this.board.read(state);
    const waiting = this.board.waitingFor(view);
    const moves: Uint8Array[] = [];
    for (const player of waiting) {
      const own = await this.movesOf(view, player);
      expect(own.length, hexlify(state)).to.be.above(0);
      for (const move of own) {
        const next = await this.rules.play(state, BigInt(player), move);
        // With Hardhat's matchers, `expect` would take longer than the move.
        if (next === undefined) expect.fail(`${hexlify(state)}: ${player} cannot play ${hexlify(move)}`);
      }
      moves.push(...own.slice(0, 1));
    }
    for (let other = 0; other <= this.secrets.length; ++other) {
      if (waiting.includes(other)) continue;
      expectDeepEqual(await this.movesOf(view, other), [], hexlify(state));
      for (const move of moves) expect(await this.rules.play(state, BigInt(other), move)).to.equal(undefined);
    }
  }

  private async movesOf(view: View, player: number): Promise<readonly Uint8Array[]> {
    const secrets = this.secretsOf(player);
    const choices = this.board.choices(view, player);
    const followUp = await this.board.followUp(view, player, secrets);
    const chosen = await Promise.all(choices.map((choice) => this.board.move(view, player, choice, secrets)));
    return followUp === undefined ? chosen : [...chosen, followUp];
  }

  private async compareResult(state: Uint8Array): Promise<readonly number[] | undefined> {
    const view = this.board.read(state);
    const result = this.board.result(view);
    const waiting = this.board.waitingFor(view);
    const outcome = await this.rules.outcome(state, BigInt(this.secrets.length));
    expect(result !== undefined, hexlify(state)).to.equal(outcome?.over);
    if (result === undefined) {
      const [first = 0] = waiting;
      expect(await this.rules.turn(state), hexlify(state)).to.equal(waiting.length === 1 ? BigInt(first) : ANYONE);
    } else {
      expectDeepEqual(result.map(BigInt), outcome?.shareBps, hexlify(state));
      expectDeepEqual(waiting, [], hexlify(state));
    }
    return result;
  }

  /** Returns a player's secrets; empty for a player without a seat. */
  private secretsOf(player: number): Secrets {
    return this.secrets[player] ?? memorySecrets();
  }
}

describe("Sample games: client-side game logic", () => {
  it("matches the rules contract's legal moves and results throughout full games of tic-tac-toe", async () => {
    const game = new SampleGame(await rulesOf("TicTacToe"), ticTacToe, simpleTicTacToe);
    const results = new Set<string>();
    for (let count = 0; count < 8; ++count) results.add((await game.play(2, "0x")).join());
    expect([...results]).to.include.members(["10000,0", "5000,5000"]);
  });

  it("matches the rules contract's legal moves and results throughout full games of rock, paper, scissors", async () => {
    const game = new SampleGame(await rulesOf("RockPaperScissors"), rockPaperScissors, simpleRockPaperScissors);
    const results = new Set<string>();
    const setups = ["0x", "0x01", "0x02"];
    for (const setup of [...setups, ...setups, ...setups]) results.add((await game.play(2, setup)).join());
    expect([...results]).to.have.members(["10000,0", "0,10000", "5000,5000"]);
  });

  it("matches the rules contract's legal moves and results throughout full games of Heist", async () => {
    const game = new SampleGame(await rulesOf("Heist"), heist, simpleHeist);
    const results = new Set<string>();
    const wins = ["10000,0", "0,10000"];
    await repeatOperations(
      12,
      async () => void results.add((await game.play(2, "0x")).join()),
      () => wins.every((win) => results.has(win)),
    );
    expect([...results]).to.include.members(wins);
  });

  for (const [players, setup] of [
    [2, "0x03"],
    [3, "0x01"],
    [4, "0x01"],
  ] as const) {
    it(`matches the rules contract's legal moves and results throughout a game of Liar's Dice with ${players} players`, async () => {
      const game = new SampleGame(await rulesOf("LiarsDice"), liarsDice, simpleLiarsDice);
      expect((await game.play(players, setup)).filter((share) => share > 0)).to.deep.equal([10_000]);
    });
  }
});
