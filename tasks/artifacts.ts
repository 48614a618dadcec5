import { HARDHAT_NETWORK_NAME } from "hardhat/plugins";
import type { Artifacts, HardhatRuntimeEnvironment } from "hardhat/types";
import { compiledName, type ArtifactSource, type ContractArtifact, type ContractName } from "../deploy/contracts";
import { presentArtifacts } from "../deploy/build/packedArtifacts";
import { buildCompilations, type CompilationSource } from "../deploy/build/compilation";
import { packedCompilations } from "../deploy/build/packedCompilations";
import { IS_PACKAGE, hostProject } from "../runtime/installation";
import { TaskError } from "./taskError";
import type { BuildArgs, CommonArgs } from "./taskParams";
import { waitForOf } from "./waitFor";

/** The subset of the Hardhat runtime environment that is needed to compile contracts and read their artifacts. */
export interface BuildEnvironment {
  readonly artifacts: Pick<Artifacts, "readArtifact">;
  readonly config: { readonly paths: { readonly root: string } };
  readonly network: { readonly name: string };
  run(task: string, args: object): Promise<unknown>;
}

/** Caches the artifacts of each build. Every task reads dozens of them, and one process can run many tasks. */
const caches = new WeakMap<BuildEnvironment["artifacts"], Map<ContractName, ContractArtifact>>();

/** Returns the source of the artifacts that Hardhat has compiled. Each one is read once, until the cache is cleared. */
export function hardhatArtifacts(artifacts: BuildEnvironment["artifacts"]): ArtifactSource {
  return async (name) => {
    const cache = caches.getOrInsert(artifacts, new Map());
    const artifact = cache.get(name) ?? (await artifacts.readArtifact(compiledName(name)));
    cache.set(name, artifact);
    return artifact;
  };
}

/** Makes {@link hardhatArtifacts} read the artifacts again. Call this when the build has changed. */
export function clearArtifactCache(artifacts: BuildEnvironment["artifacts"]): void {
  caches.delete(artifacts);
}

/** Compiles the project's contracts, and clears the cached artifacts of the previous build. */
export async function compile(hre: BuildEnvironment, args: CommonArgs = {}): Promise<void> {
  await waitForOf(args)("the contracts to compile", hre.run("compile", { quiet: true }));
  clearArtifactCache(hre.artifacts);
}

/** Brings the build of the product's contracts up to date. The npm package contains one that always is. */
export async function compileProduct(hre: BuildEnvironment, args: BuildArgs): Promise<void> {
  if (!IS_PACKAGE && args.noCompile !== true) await compile(hre, args);
}

/**
 * Brings the build of the user's own contracts up to date.
 * @param subject Starts the error message if the task does not run in a Hardhat project.
 */
export async function compileProject(hre: BuildEnvironment, args: BuildArgs, subject: string): Promise<void> {
  if (IS_PACKAGE && hostProject() === undefined) {
    throw new TaskError(
      `${subject}: only your Hardhat project can compile its contracts. Add require("cos-gamenet/hardhat") to its ` +
        "configuration, and run this task with Hardhat.",
    );
  }
  if (args.noCompile !== true) await compile(hre, args);
}

/** Returns the compilations of the product's contracts and of the user's. */
export function compilationsOf({ config }: Pick<HardhatRuntimeEnvironment, "config">): CompilationSource {
  const built = buildCompilations(config.paths.artifacts);
  return IS_PACKAGE ? packedCompilations(built) : built;
}

/**
 * Returns the source of contract artifacts for a task. It uses the prebuilt (packed) artifacts if they are up to date,
 * so that a task that only needs ABIs does not trigger a compilation. Otherwise, it compiles once and uses the build
 * output.
 */
export function taskArtifacts(hre: BuildEnvironment, useBuildAsIs: boolean, args: CommonArgs = {}): ArtifactSource {
  const build = hardhatArtifacts(hre.artifacts);
  // The in-process chain runs this process's build, which differs from the sources during coverage or mutation testing.
  const isBuilt = useBuildAsIs || hre.network.name === HARDHAT_NETWORK_NAME;
  if (isBuilt && !IS_PACKAGE) return build;
  let present: Promise<ArtifactSource> | undefined;
  return async (name) => {
    present ??= presentArtifacts(build, () => compile(hre, args), hre.config.paths.root);
    return (await present)(name);
  };
}
