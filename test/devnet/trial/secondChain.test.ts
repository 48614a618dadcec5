import { expect } from "chai";
import { DeploymentError } from "../../../deploy/deploymentError";
import { unusedChainId } from "../../../devnet/trial/secondChain";
import { isLocalChain } from "../../../protocol/chains";

describe("unusedChainId", () => {
  it("returns 60 different local chain IDs, and then throws with the advice to end the trial", () => {
    const lanes = [204n];
    for (let count = 0; count < 60; count++) lanes.push(unusedChainId(lanes));
    expect(new Set(lanes.filter(isLocalChain)).size).to.equal(60);
    expect(() => unusedChainId(lanes)).to.throw(DeploymentError, "end --to");
  });
});
