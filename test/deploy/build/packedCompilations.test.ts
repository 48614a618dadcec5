import { createRequire } from "node:module";
import { expect } from "chai";
import { buildCompilations, fingerprintOf, type CompilationSource } from "../../../deploy/build/compilation";
import { LOCKBOX_TRIAL_CONTRACT } from "../../../deploy/build/packedArtifacts";
import { packedCompilations } from "../../../deploy/build/packedCompilations";
import { CONTRACT_NAMES } from "../../../deploy/contracts";

const noOthers: CompilationSource = (name) => Promise.reject(new Error(`${name} is not the product's`));

describe("packedCompilations", () => {
  const packed = packedCompilations(noOthers);

  it("has the code, immutables, sources and settings of the compiler's own output for every contract", async () => {
    const built = buildCompilations();
    for (const name of [...CONTRACT_NAMES, LOCKBOX_TRIAL_CONTRACT] as const) {
      const [ours, theirs] = await Promise.all([packed(name), built(name)]);
      const { qualifiedName, compiler, abi, input } = theirs;
      expect(ours, name).to.deep.include({ qualifiedName, compiler, abi });
      expect(fingerprintOf(ours), name).to.deep.equal(fingerprintOf(theirs));
      expect(ours.input, name).to.deep.equal(input);
    }
  });

  it("gives inputs that are shorter than Etherscan's limit", async () => {
    for (const name of CONTRACT_NAMES) {
      const { input } = await packed(name);
      expect(JSON.stringify(input).length, name).to.be.below(500_000);
    }
  });

  it("gives an input from which the compiler reproduces the code, as a block explorer must", async () => {
    const solc = createRequire(__filename)("solc") as { compile(input: string): string };
    const { input, qualifiedName, deployedBytecode } = await packed("Echo");
    const [source = "", contract = ""] = qualifiedName.split(":");
    const output = JSON.parse(solc.compile(JSON.stringify(input)));
    expect(`0x${output.contracts[source][contract].evm.deployedBytecode.object}`).to.equal(deployedBytecode);
  });

  it("asks the other source for a contract of the user's own", async () => {
    const asked = await packed("contracts/Greeter.sol:Greeter").catch((error: Error) => error.message);
    expect(asked).to.equal("contracts/Greeter.sol:Greeter is not the product's");
  });
});
