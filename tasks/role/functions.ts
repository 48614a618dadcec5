// eslint-disable-next-line no-restricted-imports -- The user names the function on the command line.
import { Interface, type FunctionFragment, type ParamType, type Result } from "ethers";
import { interfaceOf, type ArtifactSource, type ContractName } from "../../deploy/contracts";
import type { DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { ADMIN_ROLE, CONTRACT_ROLES, MANAGER_FUNCTIONS, ROLES, type RoleDefinition } from "../../deploy/roles/roles";
import type { Call } from "../transactions/submit";
import { TaskError } from "../taskError";
import { oneLine } from "../../sdk/printable";
import { ArgumentError, parseArguments } from "./parseArguments";

/** A contract function that is restricted to a role. Roles that only contracts can hold are excluded. */
export interface RestrictedFunction {
  readonly contract: ContractName;
  readonly address: string;
  readonly fragment: FunctionFragment;
  readonly role: RoleDefinition;
}

/** Lists the restricted functions of the deployed contracts, in the order of `deploy/roles/roles.ts`. */
export async function restrictedFunctions(
  deploymentFile: DeploymentFile,
  artifacts: ArtifactSource,
): Promise<readonly RestrictedFunction[]> {
  const found: RestrictedFunction[] = [];
  for (const role of ROLES) {
    if (CONTRACT_ROLES.includes(role)) continue;
    const own = role.id === ADMIN_ROLE ? { AccessManager: MANAGER_FUNCTIONS, ...role.functions } : role.functions;
    for (const [contract, names] of Object.entries(own) as [ContractName, readonly string[]][]) {
      const address = deploymentFile.contracts[contract]?.address;
      if (address === undefined) continue;
      const abi = interfaceOf((await artifacts(contract)).abi);
      for (const name of names) {
        const fragment = abi.getFunction(name);
        if (fragment !== null) found.push({ contract, address, fragment, role });
      }
    }
  }
  return found;
}

/**
 * Formats a function's signature with its parameter names, such as `setLimits(uint64 chainId, (uint16 headerInterval,
 * uint32 maxGas, uint24 maxBytes) limits)`.
 */
export function signatureOf({ name, inputs }: FunctionFragment): string {
  return `${name}(${inputs.map(formatParamType).join(", ")})`;
}

function formatParamType({ name, type, components, arrayChildren }: ParamType): string {
  const fields = (components ?? arrayChildren?.components)?.map(formatParamType).join(", ");
  const shown = fields === undefined ? type : `(${fields})${type.slice(type.lastIndexOf(")") + 1)}`;
  return name === "" ? shown : `${shown} ${name}`;
}

/** Encodes a call from comma-separated command-line arguments, such as `56,[4,1000000,1000]`. */
export function callOf({ address, fragment }: Pick<RestrictedFunction, "address" | "fragment">, args: string): Call {
  try {
    const values = parseArguments(fragment.inputs, args);
    return { to: address, data: new Interface([fragment]).encodeFunctionData(fragment, values) };
  } catch (cause) {
    if (!(cause instanceof ArgumentError)) throw cause;
    throw new TaskError(
      `Invalid --args ${args}: ${cause.message} The function's signature is ${signatureOf(fragment)}.`,
    );
  }
}

/** Decodes a call and formats it for display, such as `Gateway.pauseLane(chainId 56)`. */
export function formatCall(
  { contract, fragment }: Omit<RestrictedFunction, "role">,
  { data }: Pick<Call, "data">,
): string {
  const args = new Interface([fragment]).decodeFunctionData(fragment, data);
  return oneLine(`${contract}.${fragment.name}(${formatArgs(fragment.inputs, args)})`);
}

function formatArgs(inputs: readonly ParamType[], args: Result): string {
  return inputs.map((input, index) => `${input.name} ${formatValue(input, args[index])}`).join(", ");
}

function formatValue(input: ParamType, value: unknown): string {
  if (input.isTuple()) return `[${formatArgs(input.components, value as Result)}]`;
  if (input.isArray()) return `[${(value as Result).map((each) => formatValue(input.arrayChildren, each)).join(", ")}]`;
  return String(value);
}

/** Formats a call's arguments in the syntax that {@link callOf} parses. */
export function argsOf({ fragment }: RestrictedFunction, { data }: Call): string {
  const written = (value: unknown): string =>
    Array.isArray(value)
      ? `[${value.map(written).join(",")}]`
      : typeof value === "string" && !/^[\w.:-]+$/.test(value)
        ? JSON.stringify(value)
        : String(value);
  return new Interface([fragment]).decodeFunctionData(fragment, data).toArray(true).map(written).join(",");
}
