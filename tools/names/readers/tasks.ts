import { config, tasks } from "hardhat";
import type { TaskDefinition } from "hardhat/types";
import { flagOf } from "../../reference/commands";
import type { DeclaredName } from "../publicName";

function namesOfTask({ name, paramDefinitions, positionalParamDefinitions }: TaskDefinition): readonly DeclaredName[] {
  const flags = Object.values(paramDefinitions).map((flag) => ({
    text: `${name} ${flagOf(flag.name)}`,
    isRequired: !flag.isOptional,
  }));
  const positionals = positionalParamDefinitions.map((argument, index) => ({
    text: `${name} <${argument.name}>`,
    isRequired: !argument.isOptional,
    position: index + 1,
  }));
  return [{ text: name }, ...flags, ...positionals];
}

/** Reads the tasks and the networks from Hardhat. */
export function taskNames(): readonly DeclaredName[] {
  const own = Object.values(tasks).filter(({ isSubtask }) => !isSubtask);
  // The network `custom` exists only while CUSTOM_RPC is set.
  const networks = Object.keys(config.networks).filter((network) => network !== "custom");
  return [...own.flatMap(namesOfTask), ...networks.map((network) => ({ text: `--network=${network}` }))];
}
