import { APPLICATIONS } from "./applications";
import type { Addresses, ContractTable, CreationContext } from "./contractTable";
import { nameOf, type ArtifactSource, type ContractName } from "./contracts";
import { CORE_CONTRACTS } from "./coreContracts";
import type { DeploymentParameters } from "./parameters";
import type { CoreParameters } from "./parameters/coreParameters";

export interface Creation {
  readonly name: ContractName;
  /** Returns the constructor arguments, given the addresses of the contracts that come earlier. */
  readonly args: (addresses: Addresses) => readonly unknown[] | Promise<readonly unknown[]>;
}

/** Returns the contracts that a deployment with these parameters creates, in creation order. */
export function creationsOf(
  parameters: DeploymentParameters,
  deployer: string,
  artifacts: ArtifactSource,
): readonly Creation[] {
  const context: CreationContext = { deployer, bytecodeOf: async (row) => (await artifacts(nameOf(row))).bytecode };
  const plan = <Values>(table: ContractTable<Values>, values: Values): readonly Creation[] =>
    Object.values(table).flatMap((row) => {
      const { args, when } = row;
      if (args === undefined || when?.(values) === false) return [];
      return [{ name: nameOf(row), args: (addresses: Addresses) => args(addresses, values, context) }];
    });
  return [
    ...plan<CoreParameters>(CORE_CONTRACTS, parameters),
    ...APPLICATIONS.flatMap(({ name, contracts }) => {
      const values = parameters.apps[name];
      return values === undefined ? [] : plan<object>(contracts, values);
    }),
  ];
}
