import { readFileSync } from "node:fs";
import { expect } from "chai";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";

describe("The list of commands", () => {
  it("has the gas that the sample games are registered with", () => {
    const text = readFileSync("tasks/COMMANDS.md", "utf8");
    for (const [game, gas] of Object.entries(SAMPLE_CALL_GAS)) expect(text).to.contain(`${game} ${gas}`);
    expect(text).to.contain(`--contract TicTacToe --call-gas ${SAMPLE_CALL_GAS.TicTacToe}\``);
  });
});
