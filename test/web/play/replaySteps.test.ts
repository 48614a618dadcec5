import { expect } from "chai";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { hexToBytes } from "../../../protocol/hex";
import type { Position } from "../../../sdk/board/host";
import { LocalTable, type PastState } from "../../../sdk/board/localTable";
import { botMove } from "../../../sdk/bots/botMove";
import { heist } from "../../../sdk/games/heist";
import { liarsDice } from "../../../sdk/games/liarsDice";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { ANYONE } from "../../../sdk/rules/rules";
import { stepsOf } from "../../../web/src/features/play/replay/steps";

/** Lets bots play a sample game for at most `moves` moves, and returns the states at which its replay stops. */
async function stopsOf(name: keyof typeof SAMPLE_RULES, path: string, seats: number, moves: number) {
  const rules = await rulesOfCode(SAMPLE_RULES[name], SAMPLE_CALL_GAS[name]);
  let positions: readonly Position[] = [];
  const table = (await LocalTable.start(rules, Array(seats).fill(0n), (next) => {
    positions = next;
  }))!;
  for (let seat = 0; table.history.length <= moves && !positions[0]?.shares; seat = (seat + 1) % seats) {
    const move = await botMove(positions[seat]!, { path, rules, level: "medium", random: () => 0.5 });
    if (move !== undefined) await table.play(seat, move);
  }
  return stepsOf(table.history).map((index) => hexToBytes(table.history[index]!.state));
}

describe("Web app: stepsOf (game replay steps)", () => {
  it("returns two steps per round of the Heist game: one after both players commit and one after both reveal", async () => {
    const views = (await stopsOf("Heist", "heist", 2, 8)).map(heist.read);
    const chosen = views.map(({ players }) => players.filter(({ commitment }) => commitment).length);
    expect(chosen).to.deep.equal([0, 2, 0, 2, 0]);
    expect(views.map(({ players }) => players[0]?.thieves.length)).to.deep.equal([7, 7, 6, 6, 5]);
  });

  it("returns separate steps for the dice roll and the first bid in Liar's Dice", async () => {
    const views = (await stopsOf("LiarsDice", "liars-dice", 3, 7)).map(liarsDice.read);
    expect(views.map(({ phase, bid }) => `${phase} ${bid?.bidder ?? "-"}`)).to.deep.equal([
      "commit -",
      "mix -",
      "bid -",
      "bid 0",
    ]);
  });

  it("returns one step per move if the players take turns", async () => {
    expect(await stopsOf("TicTacToe", "tic-tac-toe", 2, 4)).to.have.lengthOf(5);
  });

  it("returns a separate step for a missed deadline, and no steps for an empty history", () => {
    const history: Pick<PastState, "seat" | "turn">[] = [
      { seat: undefined, turn: ANYONE },
      { seat: 0, turn: 1n },
      { seat: undefined, turn: ANYONE },
    ];
    expect([stepsOf(history), stepsOf([])]).to.deep.equal([[0, 1, 2], []]);
  });
});
