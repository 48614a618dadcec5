import { expect } from "chai";
import { FunctionFragment } from "ethers";
import { ATTRIBUTES } from "../../../protocol/abi/attributes";
import { deployGateway } from "../../support/contracts/crosschain";

describe("Cross-chain message attributes (ERC-7786)", () => {
  it("defines only attributes that the gateway's supportsAttribute accepts", async () => {
    const { gateway } = await deployGateway();
    const rejected: string[] = [];
    for (const { name, selector } of ATTRIBUTES.dynamic.fragments.filter((each) => each instanceof FunctionFragment)) {
      if (!(await gateway.supportsAttribute(selector))) rejected.push(name);
    }
    expect(rejected).to.deep.equal([]);
  });
});
