import type { Provider } from "ethers";
import { interfaceOf, type ArtifactSource, type ContractName } from "./contracts";
import { DeploymentError } from "./deploymentError";
import type { DeploymentParameters } from "./parameters";
import type { DeployedContracts } from "./deploymentFile/deployedContracts";
import { expectedMembers } from "./roles/members";
import { ADMIN_ROLE, type RoleDefinition } from "./roles/roles";
import { readWiring } from "./wiring";

/** A chain whose contracts are all deployed. The functions here encode the setup calls that it still needs. */
export interface Setup extends DeployedContracts {
  readonly parameters: DeploymentParameters;
  readonly provider: Provider;
  readonly artifacts: ArtifactSource;
}

/** Returns the calls that set up layer 2: the vault (permanent), the L1 queue gas price and the sequencer. */
export async function rollupSetup({
  accessManager: manager,
  rollup: contracts,
  parameters: { rollup: parameters },
}: Setup): Promise<readonly string[]> {
  if (parameters === undefined) return [];
  if (contracts === undefined) throw new DeploymentError("Rollup is not deployed yet. Deploy the contracts first.");
  const { rollup, vault } = contracts;
  const target = await rollup.getAddress();
  const encode = rollup.interface;
  const calls = [
    encode.encodeFunctionData("setVault", [await vault.getAddress()]),
    encode.encodeFunctionData("setL1QueueGasPrice", [parameters.l1QueueGasPrice]),
  ];
  if (parameters.sequencer !== undefined) {
    calls.push(encode.encodeFunctionData("setSequencer", [parameters.sequencer, true]));
  }
  return calls.map((data) => manager.interface.encodeFunctionData("execute", [target, data]));
}

/** Returns the calls that link contracts. A link already set to another address reverts, and stops the handover. */
export async function missingWires({
  accessManager: manager,
  deploymentFile,
  provider,
  artifacts,
}: Setup): Promise<readonly string[]> {
  return (await readWiring(deploymentFile, provider, artifacts))
    .filter(({ findings }) => findings.some(({ verdict }) => verdict !== "same"))
    .map(({ target, data }) => manager.interface.encodeFunctionData("execute", [target, data]));
}

/**
 * Returns the `AccessManager` calls that set the function roles, labels, guardians and members that are still missing
 * on chain.
 */
export async function missingGrants(
  { accessManager: manager, deploymentFile, parameters, artifacts }: Setup,
  roles: readonly RoleDefinition[],
): Promise<readonly string[]> {
  const encode = manager.interface;
  const { contracts } = deploymentFile;
  const checks = roles.map(async (role): Promise<readonly string[]> => {
    const calls: string[] = [];
    for (const [name, functions] of Object.entries(role.functions) as [ContractName, readonly string[]][]) {
      const target = contracts[name]?.address;
      if (target === undefined) continue;
      const all = await selectorsOf(artifacts, name, functions);
      const present = await Promise.all(all.map((selector) => manager.getTargetFunctionRole(target, selector)));
      const missing = all.filter((_, index) => present[index] !== role.id);
      if (missing.length > 0) {
        calls.push(encode.encodeFunctionData("setTargetFunctionRole", [target, missing, role.id]));
      }
    }
    if (role.cancelledBy !== undefined && (await manager.getRoleGuardian(role.id)) !== role.cancelledBy) {
      calls.push(encode.encodeFunctionData("setRoleGuardian", [role.id, role.cancelledBy]));
    }
    for (const { account, delay } of expectedMembers(role, parameters, contracts)) {
      const [isMember] = await manager.hasRole(role.id, account);
      if (!isMember) calls.push(encode.encodeFunctionData("grantRole", [role.id, account, delay]));
    }
    if (calls.length > 0 && role.id !== ADMIN_ROLE) {
      calls.push(encode.encodeFunctionData("labelRole", [role.id, role.name]));
    }
    return calls;
  });
  return (await Promise.all(checks)).flat();
}

async function selectorsOf(
  artifacts: ArtifactSource,
  name: ContractName,
  functions: readonly string[],
): Promise<readonly string[]> {
  const { abi } = await artifacts(name);
  const contract = interfaceOf(abi);
  return functions.map((wanted) => {
    const found = contract.getFunction(wanted);
    if (found === null) {
      throw new DeploymentError(`${name} has no function ${wanted}. Correct the entry in deploy/roles/roles.ts.`);
    }
    return found.selector;
  });
}
