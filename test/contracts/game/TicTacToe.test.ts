import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { ethers } from "hardhat";
import { GameErrors__factory, type TicTacToe } from "../../../typechain-types";
import { EMPTY, LINES, mover, move, encode, type Position } from "./ticTacToeModel";

async function deployed(): Promise<TicTacToe> {
  return ethers.deployContract("TicTacToe");
}

/** Returns the position in which each player has marked the listed cells. */
function positionOf(first: readonly number[], second: readonly number[]): Position {
  const cells = [...EMPTY.cells];
  for (const cell of first) cells[cell] = 0;
  for (const cell of second) cells[cell] = 1;
  return { cells };
}

const ERRORS = { interface: GameErrors__factory.createInterface() };

describe("TicTacToe (game rules)", () => {
  describe("start", () => {
    it("begins with an empty board", async () => {
      const rules = await loadFixture(deployed);
      expect(await rules.start("0x", 2)).to.equal("0x000000");
    });

    it("reverts for a non-empty setup, or unless there are exactly two players", async () => {
      const rules = await loadFixture(deployed);
      await expect(rules.start("0x00", 2)).to.be.revertedWithCustomError(ERRORS, "IllegalSetup").withArgs("0x00");
      for (const players of [0, 1, 3]) {
        await expect(rules.start("0x", players))
          .to.be.revertedWithCustomError(ERRORS, "PlayersOutOfRange")
          .withArgs(players, 2, 2);
      }
    });
  });

  describe("play", () => {
    it("reverts once the game is over", async () => {
      const rules = await loadFixture(deployed);
      for (const cells of [
        [0, 0, 0, 1, 1],
        [0, 0, undefined, 1, 1, 1, 0],
      ] as const) {
        const position: Position = { cells: Array.from({ length: 9 }, (_, at) => cells[at]) };
        await expect(rules.play(encode(position), mover(position), "0x08")).to.be.revertedWithCustomError(
          ERRORS,
          "GameIsOver",
        );
      }
      const late = encode({ ...EMPTY, late: 0 });
      await expect(rules.play(late, 0, "0x00")).to.be.revertedWithCustomError(ERRORS, "GameIsOver");
    });

    it("lets either player resign with an empty move, and reverts with NotYourTurn for a non-player", async () => {
      const rules = await loadFixture(deployed);
      for (const late of [0, 1] as const) {
        expect(await rules.play("0x000000", late, "0x")).to.equal(encode({ ...EMPTY, late }));
      }
      await expect(rules.play("0x000000", 2, "0x"))
        .to.be.revertedWithCustomError(ERRORS, "NotYourTurn")
        .withArgs(2, 0);
    });

    it("reverts with NotYourTurn for a move out of turn", async () => {
      const rules = await loadFixture(deployed);
      for (const player of [1n, 2n, (1n << 256n) - 1n]) {
        await expect(rules.play("0x000000", player, "0x00"))
          .to.be.revertedWithCustomError(ERRORS, "NotYourTurn")
          .withArgs(player, 0);
      }
    });

    it("reverts with IllegalMove if the cell is taken or off the board, or the move is longer than one byte", async () => {
      const rules = await loadFixture(deployed);
      const state = await rules.play("0x000000", 0, "0x04");
      for (const bad of ["0x04", "0x09", "0xff", "0x0004", `0x${"00".repeat(32)}`]) {
        await expect(rules.play(state, 1, bad))
          .to.be.revertedWithCustomError(ERRORS, "IllegalMove")
          .withArgs(bad);
      }
    });

    it("reverts with IllegalState for a malformed or unreachable board", async () => {
      const rules = await loadFixture(deployed);
      // Wrong length; a cell taken twice; out of turn; both late; two lines; a move after a line; late after a line.
      for (const bad of ["0x", "0x0000", "0x00000000", "0x000201", "0x000200", "0x0c0000", "0x007007", "0x003807"]) {
        await expect(rules.play(bad, 0, "0x08"))
          .to.be.revertedWithCustomError(ERRORS, "IllegalState")
          .withArgs(bad);
      }
    });

    it("reverts with IllegalState if a move or a timeout follows the end of the game", async () => {
      const rules = await loadFixture(deployed);
      const positions: readonly Position[] = [
        // A player has moved after the opponent's line.
        positionOf([0, 1, 2], [3, 4, 8]),
        positionOf([0, 1, 6, 8], [3, 4, 5]),
        // A player is late after a line, or after a draw.
        { ...positionOf([0, 1, 2], [3, 4]), late: 1 },
        { ...positionOf([0, 1, 8], [3, 4, 5]), late: 0 },
        { ...positionOf([1, 3, 4, 6, 8], [0, 2, 5, 7]), late: 1 },
      ];
      for (const bad of positions.map(encode)) {
        await expect(rules.play(bad, 0, "0x"))
          .to.be.revertedWithCustomError(ERRORS, "IllegalState")
          .withArgs(bad);
      }
    });
  });

  it("alternates turns through a full game, and splits the pot after a draw", async () => {
    const rules = await loadFixture(deployed);
    let state = await rules.start("0x", 2);
    let position = EMPTY;
    for (const [turn, cell] of [4, 0, 8, 2, 1, 7, 3, 5, 6].entries()) {
      expect(await rules.turn(state)).to.equal(turn % 2);
      expect(await rules.outcome(state)).to.deep.equal([false, [5_000n, 5_000n]]);
      state = await rules.play(state, turn % 2, toBeHex(cell, 1));
      position = move(position, turn % 2, cell) ?? EMPTY;
      expect(state).to.equal(encode(position));
    }
    expect(await rules.outcome(state)).to.deep.equal([true, [5_000n, 5_000n]]);
    await expect(rules.expire(state)).to.be.revertedWithCustomError(ERRORS, "GameIsOver");
  });

  for (const [title, cells, shareBps] of [
    ["first", [0, 3, 1, 4, 2], [10_000n, 0n]],
    ["second", [0, 3, 1, 4, 8, 5], [0n, 10_000n]],
  ] as const) {
    it(`gives the pot to the ${title} player for three in a row`, async () => {
      const rules = await loadFixture(deployed);
      let state = await rules.start("0x", 2);
      for (const [turn, cell] of cells.entries()) state = await rules.play(state, turn % 2, toBeHex(cell, 1));
      expect(await rules.outcome(state)).to.deep.equal([true, shareBps]);
      await expect(rules.play(state, cells.length % 2, "0x06")).to.be.revertedWithCustomError(ERRORS, "GameIsOver");
    });
  }

  it("ends the game for each row, column and diagonal", async () => {
    const rules = await loadFixture(deployed);
    for (const line of LINES) {
      const others = [...EMPTY.cells.keys()].filter((cell) => !line.includes(cell));
      const state = encode(positionOf(line, others.slice(0, 2)));
      expect(await rules.outcome(state), `cells ${line.join()}`).to.deep.equal([true, [10_000n, 0n]]);
    }
  });

  it("gives the pot to the opponent if a player times out", async () => {
    const rules = await loadFixture(deployed);
    const first = await rules.expire("0x000000");
    expect(await rules.outcome(first)).to.deep.equal([true, [0n, 10_000n]]);
    const second = await rules.expire(await rules.play("0x000000", 0, "0x04"));
    expect(await rules.outcome(second)).to.deep.equal([true, [10_000n, 0n]]);
  });
});
