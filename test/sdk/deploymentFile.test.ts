import { expect } from "chai";
import { DeploymentFile } from "../../sdk/deploymentFile";

describe("DeploymentFile.read", () => {
  it("throws DATA_TOO_NEW if the file states a newer version, even if the rest of it is valid", () => {
    const file = { chainId: 56, contracts: {} };
    expect(DeploymentFile.read(file).chainId).to.equal(56n);
    expect(() => DeploymentFile.read({ ...file, version: 2 }))
      .to.throw()
      .with.property("code", "DATA_TOO_NEW");
  });
});
