import { readFileSync, writeFileSync } from "node:fs";
import { expect } from "chai";
import { readDeploymentFile } from "../../../relayer/config/deploymentFile";
import { writeDeploymentFile } from "../../support/deploymentFile";

describe("readDeploymentFile", () => {
  it("throws DATA_TOO_NEW if the file states a newer version, even if the rest of it is valid", () => {
    const path = writeDeploymentFile(56);
    expect(readDeploymentFile(path, "deployment").chainId).to.equal(56);
    writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), version: 2 }));
    expect(() => readDeploymentFile(path, "deployment"))
      .to.throw()
      .with.property("code", "DATA_TOO_NEW");
  });
});
