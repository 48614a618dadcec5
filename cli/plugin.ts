import { extendConfig, task, types } from "hardhat/config";
import { HardhatContext } from "hardhat/internal/context";
import { defaultHttpNetworkParams } from "hardhat/internal/core/config/default-config";
import type { ActionType, HardhatConfig, HardhatUserConfig, HttpNetworkConfig } from "hardhat/types";
import { remoteNetworks } from "../tasks/network/productNetworks";
import { loadBundledTasks, readCatalog, type CatalogTask } from "./tasks/taskCatalog";
import { expectJsonOutput } from "../runtime/jsonOutput";
import { hardhatPositionals } from "../tasks/hardhatPositionals";

// The Hardhat 2 plugin, `cos-gamenet/hardhat`. It only adds to a project: the tasks, and the networks that they expect.

/** Starts the name of a task whose usual name the project has already taken. */
const CLASH_PREFIX = "gamenet:";

function defineTask(
  name: string,
  { description, options, positionals }: CatalogTask,
  action: ActionType<object>,
): void {
  const definition = task(name, description, action);
  for (const { name, description, defaultValue, type, isOptional, isFlag } of options) {
    if (isFlag) definition.addFlag(name, description);
    else definition.addParam<unknown>(name, description, defaultValue, types[type], isOptional);
  }
  for (const { name, description, defaultValue, type, isOptional, isVariadic } of positionals) {
    const declaration = [name, description, defaultValue as unknown[] | undefined, types[type], isOptional] as const;
    if (isVariadic) definition.addVariadicPositionalParam<unknown>(...declaration);
    else definition.addPositionalParam<unknown>(...declaration);
  }
}

function addTasks(root: string): void {
  const { tasksDSL } = HardhatContext.getHardhatContext();
  const taken = new Set(Object.keys({ ...tasksDSL.getTaskDefinitions(), ...tasksDSL.getScopesDefinitions() }));
  const taskName = (name: string): string => (taken.has(name) ? taskName(`${CLASH_PREFIX}${name}`) : name);
  const [requested] = hardhatPositionals();
  for (const entry of readCatalog()) {
    if (requested === taskName(entry.name)) expectJsonOutput();
    defineTask(taskName(entry.name), entry, async (args, hre) => {
      // The project's own tasks may run on an older version of Node.js.
      await import("../tools/build/requireNode.cjs");
      const { runTask, setHostProject } = await loadBundledTasks();
      await import("../tasks/blockingOutput");
      setHostProject({ root, taskName });
      return runTask(entry.name, args, hre);
    });
  }
}

function addNetworks(config: HardhatConfig, userConfig: HardhatUserConfig): void {
  for (const [name, network] of Object.entries(remoteNetworks(process.env))) {
    if (userConfig.networks?.[name] !== undefined) continue;
    // Hardhat has already added `localhost`, with settings of its own.
    const defaults = config.networks[name] ?? defaultHttpNetworkParams;
    config.networks[name] = { ...defaults, ...network } as HttpNetworkConfig;
  }
}

// Hardhat calls this after it has loaded the whole configuration, so the order of the project's plugins does not matter.
extendConfig((config, userConfig) => {
  addNetworks(config, userConfig);
  addTasks(config.paths.root);
});
