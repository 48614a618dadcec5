import { expect } from "chai";
import type { Artifact } from "hardhat/types";
import { compile, taskArtifacts, type BuildEnvironment } from "../../tasks/artifacts";
import { temporaryFolder } from "../support/temporaryFolder";

/** Hardhat in a folder without a packed build, and the tasks that it ran. */
function environment(network: string): { readonly hre: BuildEnvironment; readonly ran: readonly string[] } {
  const ran: string[] = [];
  const hre: BuildEnvironment = {
    network: { name: network },
    config: { paths: { root: temporaryFolder("artifacts-") } },
    artifacts: { readArtifact: (name) => Promise.resolve({ contractName: name } as Artifact) },
    run: (name) => Promise.resolve(void ran.push(name)),
  };
  return { hre, ran };
}

describe("taskArtifacts (contract artifacts for Hardhat tasks)", () => {
  it("compiles once, on first use, if there is no up-to-date prebuilt bundle", async () => {
    const { hre, ran } = environment("localhost");
    const artifacts = taskArtifacts(hre, false);
    expect(ran).to.deep.equal([]);
    const both = await Promise.all([artifacts("Gateway"), artifacts("EcosystemVault")]);
    expect(both).to.deep.equal([{ contractName: "Gateway" }, { contractName: "Vault" }]);
    expect(ran).to.deep.equal(["compile"]);
  });

  it("caches artifacts for all tasks of a process, and reloads them after a compilation", async () => {
    const { hre } = environment("hardhat");
    const first = await taskArtifacts(hre, false)("Gateway");
    expect(await taskArtifacts(hre, false)("Gateway")).to.equal(first);
    await compile(hre);
    expect(await taskArtifacts(hre, false)("Gateway")).not.to.equal(first);
  });

  it("skips compilation on the in-process Hardhat network, or if the task asks to use the existing build", async () => {
    for (const [network, useBuildAsIs] of [
      ["hardhat", false],
      ["localhost", true],
    ] as const) {
      const { hre, ran } = environment(network);
      expect(await taskArtifacts(hre, useBuildAsIs)("Gateway")).to.deep.equal({ contractName: "Gateway" });
      expect(ran).to.deep.equal([]);
    }
  });
});
