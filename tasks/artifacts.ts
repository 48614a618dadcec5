import { HARDHAT_NETWORK_NAME } from "hardhat/plugins";
import type { Artifacts } from "hardhat/types";
import { compiledName, type ArtifactSource, type ContractArtifact } from "../deploy/contracts";
import { presentArtifacts } from "../deploy/build/packedArtifacts";

/** The subset of the Hardhat runtime environment that is needed to compile contracts and read their artifacts. */
export interface BuildEnvironment {
  readonly artifacts: Pick<Artifacts, "readArtifact">;
  readonly config: { readonly paths: { readonly root: string } };
  readonly network: { readonly name: string };
  run(task: string, args: object): Promise<unknown>;
}

/**
 * Returns the source of contract artifacts for a task. It uses the prebuilt (packed) artifacts if they are up to date,
 * so that a task that only needs ABIs does not trigger a compilation. Otherwise, it compiles once and uses the build
 * output.
 */
export function taskArtifacts(hre: BuildEnvironment, useBuildAsIs: boolean): ArtifactSource {
  const build: ArtifactSource = (name) => hre.artifacts.readArtifact(compiledName(name)) as Promise<ContractArtifact>;
  // The in-process chain runs this process's build, which differs from the sources during coverage or mutation testing.
  if (useBuildAsIs || hre.network.name === HARDHAT_NETWORK_NAME) return build;
  let present: Promise<ArtifactSource> | undefined;
  return async (name) => {
    present ??= presentArtifacts(build, () => hre.run("compile", { quiet: true }), hre.config.paths.root);
    return (await present)(name);
  };
}
