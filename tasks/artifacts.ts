import { HARDHAT_NETWORK_NAME } from "hardhat/plugins";
import type { Artifacts } from "hardhat/types";
import { compiledName, type ArtifactSource, type ContractArtifact } from "../deploy/contracts";
import { presentArtifacts } from "../deploy/build/packedArtifacts";

/** The part of Hardhat that finds compiled contracts. */
export interface BuildEnvironment {
  readonly artifacts: Pick<Artifacts, "readArtifact">;
  readonly config: { readonly paths: { readonly root: string } };
  readonly network: { readonly name: string };
  run(task: string, args: object): Promise<unknown>;
}

/**
 * The contracts that a task talks to: packed ones where they are current, so that nothing is compiled for a task that only
 * needs interfaces; else the build, brought up to date once.
 */
export function taskArtifacts(hre: BuildEnvironment, useBuildAsIs: boolean): ArtifactSource {
  const build: ArtifactSource = (name) => hre.artifacts.readArtifact(compiledName(name)) as Promise<ContractArtifact>;
  // The in-process chain has what this process built: under coverage, or in a mutation, that is not what the sources say.
  if (useBuildAsIs || hre.network.name === HARDHAT_NETWORK_NAME) return build;
  let present: Promise<ArtifactSource> | undefined;
  return async (name) => {
    present ??= presentArtifacts(build, () => hre.run("compile", { quiet: true }), hre.config.paths.root);
    return (await present)(name);
  };
}
