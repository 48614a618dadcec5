import { Interface } from "ethers";
import type { ContractName } from "../../../deploy/contracts";
import type { DeploymentParameters } from "../../../deploy/parameters";
import { EnvironmentReader } from "../../../deploy/parameters/environment";
import { LANE_LIMITS } from "../../../deploy/parameters/lanes";
import { readDelegation, readRegistry } from "../../../deploy/parameters/validators";
import { BSC_TESTNET_RULES } from "../../../devnet/bsc/endpoint";
import { LOCAL } from "../../../devnet/differences";
import { startLocalNetwork, type LocalNetwork } from "../../../devnet/network";
import type { Names } from "./requestKind";

export const VALIDATORS = 4;
/** Longer than a run, so that no batch becomes final during another phase. */
const CHALLENGE_SECONDS = 3_600;

/** Gives the home chain the mainnet's periods for liveness checks, rewards and the renewal of signer sets. */
function withLivePeriods(parameters: DeploymentParameters): DeploymentParameters {
  const { registry, delegation, multisig } = parameters;
  if (registry === undefined || delegation === undefined) return parameters;
  const defaults = new EnvironmentReader({ GENESIS_OPERATORS: registry.genesisOperators.join(",") });
  const { renewAfter, liveness } = readRegistry(defaults, multisig);
  const { epochSeconds } = readDelegation(defaults, multisig);
  return {
    ...parameters,
    registry: { ...registry, renewAfter, liveness },
    delegation: { ...delegation, epochSeconds },
  };
}

/** Starts two chains with a live network's timings, and a sequencer. The validators are registered, but do not run. */
export function startChains(directory: string): Promise<LocalNetwork> {
  return startLocalNetwork({
    directory,
    operators: VALIDATORS,
    blockTime: LOCAL.chains.blockSeconds,
    hasRelayers: false,
    layer2: true,
    challengeSeconds: CHALLENGE_SECONDS,
    laneLimits: LANE_LIMITS,
    epochs: { epochLength: BSC_TESTNET_RULES.epochLength, turnLength: BSC_TESTNET_RULES.turnLength },
    apps: [],
    adjust: withLivePeriods,
    onProgress: (line) => console.log(line),
  });
}

/** Returns the names of the deployed contracts and of their functions. */
export async function namesOf({ home, remote, artifacts }: LocalNetwork): Promise<Names> {
  const names = new Map<string, string>();
  for (const { deployment } of [home, remote]) {
    for (const [name, contract] of Object.entries(deployment.deploymentFile.contracts)) {
      names.set(contract.address.toLowerCase(), name);
      const { abi } = await artifacts(name as ContractName);
      new Interface(abi).forEachFunction((each) => names.set(each.selector, each.name));
    }
  }
  return names;
}
