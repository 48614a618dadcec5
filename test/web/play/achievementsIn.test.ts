import { expect } from "chai";
import { artifacts } from "hardhat";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import { achievementsIn } from "../../../web/src/features/play/progress/achievementsIn";
import { scripted } from "../../support/contracts/gamesFixture";

describe("Web app: expected achievements", () => {
  it("returns the bitmap that the rules give a seat, or zero if they revert", async () => {
    const { deployedBytecode } = await artifacts.readArtifact("ScriptedGameMock");
    const game = { code: deployedBytecode, callGas: MAX_CALL_GAS };
    expect(await achievementsIn(game, scripted("finish", "nothing", [3, 9_997]), 1)).to.equal("9997");
    expect(await achievementsIn(game, scripted("finish", "revert", [3, 9_997]), 1)).to.equal("0");
  });
});
