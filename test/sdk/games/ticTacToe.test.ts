import { expect } from "chai";
import { getBytes } from "ethers";
import { ticTacToe, type TicTacToeView } from "../../../sdk/games/ticTacToe";
import { memorySecrets } from "../../support/games/boardGames";

const read = (state: string): TicTacToeView => ticTacToe.read(getBytes(state));
/** Player 0 in the middle and a corner, player 1 beside it. */
const RUNNING = "0x000411";
const NONE = undefined;

describe("ticTacToe", () => {
  it("decodes the cells row by row from the game state", () => {
    const cells = [0, 1, NONE, NONE, 0, NONE, NONE, NONE, NONE];
    expect(read(RUNNING)).to.deep.equal({ cells, line: undefined, late: undefined });
    expect(ticTacToe.result(read(RUNNING))).to.equal(undefined);
  });

  it("offers the free cells to the player whose turn it is, and to no other", async () => {
    const view = read(RUNNING);
    expect(ticTacToe.waitingFor(view)).to.deep.equal([1]);
    expect([0, 1, 2].map((player) => ticTacToe.choices(view, player))).to.deep.equal([[], [2, 3, 5, 6, 7, 8], []]);
    expect(await ticTacToe.move(view, 1, 8, memorySecrets())).to.deep.equal(Uint8Array.of(8));
  });

  for (const { title, state, line, late, result } of [
    { title: "a completed row", state: "0x003007", line: [0, 1, 2], late: NONE, result: [10_000, 0] },
    { title: "a completed diagonal", state: "0x00a80b", line: [2, 4, 6], late: NONE, result: [0, 10_000] },
    { title: "two lines completed by one move", state: "0x015555", line: [0, 4, 8], late: NONE, result: [10_000, 0] },
    { title: "a draw", state: "0x00e58d", line: NONE, late: NONE, result: [5_000, 5_000] },
    { title: "a deadline missed by player 0", state: "0x040000", line: NONE, late: 0, result: [0, 10_000] },
    { title: "a deadline missed by player 1", state: "0x080001", line: NONE, late: 1, result: [10_000, 0] },
  ]) {
    it(`returns the winning line, timed-out player and payout shares of a game that ended with ${title}`, () => {
      const view = read(state);
      expect([view.line, view.late, ticTacToe.result(view)]).to.deep.equal([line, late, result]);
      expect(ticTacToe.waitingFor(view)).to.deep.equal([]);
    });
  }
});
