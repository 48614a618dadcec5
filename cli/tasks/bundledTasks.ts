import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { getSigners } from "@nomicfoundation/hardhat-ethers/internal/helpers";
import { BackwardsCompatibilityProviderAdapter } from "hardhat/internal/core/providers/backwards-compatibility";
import { lazyObject } from "hardhat/plugins";
import type { HardhatRuntimeEnvironment, ParamDefinition, RunSuperFunction } from "hardhat/types";
import { guardProvider } from "../../tasks/network/guardProvider";
import type { CatalogParam, CatalogTask } from "./taskCatalog";
import { registry } from "./taskRegistry";

// The interface of the tasks' bundle, which also contains every task module.

export { setHostProject } from "../../runtime/installation";

const NO_SUPER: RunSuperFunction<object> = Object.assign(() => Promise.resolve(), { isDefined: false });

function catalogParam({ type, description = "", ...param }: ParamDefinition<unknown>): CatalogParam {
  return { ...param, description, type: type.name as CatalogParam["type"] };
}

/** Describes every task, for the catalog. */
export function describeTasks(): readonly CatalogTask[] {
  return Object.values(registry.getTaskDefinitions()).map((task) => ({
    name: task.name,
    description: task.description ?? "",
    options: Object.values(task.paramDefinitions).map(catalogParam),
    positionals: task.positionalParamDefinitions.map(catalogParam),
  }));
}

/**
 * Returns a view of a Hardhat environment that has our own `ethers` and guarded provider. The project itself may have
 * another version of ethers or none, and keeps its provider.
 */
function ownEnvironment(hre: HardhatRuntimeEnvironment): HardhatRuntimeEnvironment {
  const { name } = hre.network;
  // A trial chooses its RPC URL after this point, so the guard is made at the first request.
  const guarded = lazyObject(() => guardProvider(hre.network.provider, hre.config, name));
  const provider = new BackwardsCompatibilityProviderAdapter(guarded);
  const ethers = { provider: new HardhatEthersProvider(provider, name), getSigners: () => getSigners(own) };
  const members = { network: { value: { ...hre.network, provider } }, ethers: { value: ethers } };
  const own = Object.create(hre, members) as HardhatRuntimeEnvironment;
  return own;
}

/** Runs a task of the catalog with arguments that are complete and have been parsed. */
export async function runTask(name: string, args: object, hre: HardhatRuntimeEnvironment): Promise<unknown> {
  const task = registry.getTaskDefinition(undefined, name);
  if (task === undefined) throw new TypeError(`The catalog names the task ${name}, but the bundle does not have it.`);
  return task.action(args, ownEnvironment(hre), NO_SUPER);
}
