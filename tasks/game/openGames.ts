// eslint-disable-next-line no-restricted-imports -- A studio's ABI is not known until run time.
import { Interface, isHexString } from "ethers";
import type { Artifact, HardhatRuntimeEnvironment } from "hardhat/types";
import type { GameContracts } from "../../deploy/deploymentFile/deployedContracts";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import type { Session } from "../session";

/** Connects to the game contracts, and throws if this chain has none. */
export async function openGames(session: Session): Promise<GameContracts> {
  const { games } = await openDeployment(session);
  if (games === undefined) {
    throw new TaskError(`Games are on the home chain, not on ${session.network}. Set --network to the home chain.`);
  }
  return games;
}

/**
 * Reads the compiled artifact of a game's rules contract. Throws if it links an external library or takes constructor
 * arguments.
 */
export async function compiledRules(hre: HardhatRuntimeEnvironment, name: string): Promise<Artifact> {
  const artifact = await hre.artifacts.readArtifact(name).catch((cause: unknown) => {
    throw new TaskError(`--contract ${name}: there is no compiled contract with this name.`, cause);
  });
  if (!isHexString(artifact.bytecode)) {
    throw new TaskError(
      `--contract ${name}: game rules cannot link an external library. Make the library's functions internal.`,
    );
  }
  if (new Interface(artifact.abi).deploy.inputs.length > 0) {
    throw new TaskError(
      `--contract ${name}: this task cannot pass constructor arguments. Deploy the contract yourself, and ` +
        "pass its address as --rules.",
    );
  }
  return artifact;
}
