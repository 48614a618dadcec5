import { expect } from "chai";
import { interfaceOf, type ContractName } from "../../../deploy/contracts";
import { ROLES } from "../../../deploy/roles/roles";
import { testArtifacts } from "../../support/scenes/deployment";

describe("PARAMETERS role", () => {
  it("can call no function that takes an address except setTokenAllowed, so it cannot redirect funds", async () => {
    const naming: string[] = [];
    const functions = ROLES.find(({ name }) => name === "PARAMETERS")?.functions ?? {};
    for (const [contract, names] of Object.entries(functions)) {
      const abi = interfaceOf((await testArtifacts(contract as ContractName)).abi);
      const signatures = names.map((name) => abi.getFunction(name)?.format() ?? name);
      naming.push(...signatures.filter((signature) => signature.includes("address")));
    }
    expect(naming).to.deep.equal(["setTokenAllowed(address,bool)"]);
  });
});
