import { expect } from "chai";
import { FunctionFragment } from "ethers";
import { ATTRIBUTES } from "../../../protocol/crosschain/messageAttributes";
import { deployHome } from "../../support/scenes/deployment";

describe("The attributes of a message", () => {
  it("are those that a gateway takes", async () => {
    const { gateway } = await deployHome();
    const refused: string[] = [];
    for (const { name, selector } of ATTRIBUTES.fragments.filter((each) => each instanceof FunctionFragment)) {
      if (!(await gateway.supportsAttribute(selector))) refused.push(name);
    }
    expect(refused).to.deep.equal([]);
  });
});
