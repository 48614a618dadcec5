import { expect } from "chai";
import { explainContractError } from "../../../sdk/chain/contractErrors";
import { IGameEngine__factory, IRollupVault__factory, IStateChannels__factory } from "../../../typechain-types";

describe("explainContractError", () => {
  for (const [name, contract] of [
    ["StateChannels", IStateChannels__factory.createInterface()],
    ["GameEngine", IGameEngine__factory.createInterface()],
    ["RollupVault", IRollupVault__factory.createInterface()],
  ] as const) {
    it(`has a readable explanation for every custom error of ${name}`, () => {
      contract.forEachError(({ name: error }) => expect(explainContractError(error), error).not.to.equal(undefined));
    });
  }
});
