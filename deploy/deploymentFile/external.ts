import { dataLength, dataSlice, isError, type Provider } from "ethers";
import type { ExternalContract, ExternalParameters } from "../application";
import { APPLICATIONS, type AppParameters, type ExternalName } from "../applications";
import { throwInvalid } from "../deploymentError";
import { finding, type Finding } from "../finding";
import type { Report } from "../parameters/problems";
import type { DeploymentFile } from "./deploymentFile";

/** Lists the applications' external contracts. The address is undefined if the application is left out. */
function externalsOf(apps: AppParameters) {
  return APPLICATIONS.flatMap(({ name, external }) => {
    if (external === undefined) return [];
    const address = (apps[name] as ExternalParameters | undefined)?.address;
    return [{ ...external, name: external.name as ExternalName, address }];
  });
}

/**
 * Returns true if the address `to` behaves like the expected kind of external contract. This catches mistakes, such as
 * an address from another chain, but not a deliberate imitation.
 */
async function isOfKind(provider: Provider, { views }: ExternalContract, to: string): Promise<boolean> {
  for (const data of views()) {
    const word = await provider.call({ to, data }).catch((error: unknown) => {
      if (isError(error, "CALL_EXCEPTION") || /revert/i.test(String(error))) return "0x";
      throw error;
    });
    if (dataLength(word) !== 32 || (await provider.getCode(dataSlice(word, 12))) === "0x") return false;
  }
  return true;
}

/** Reports each configured address that is not a contract of the expected kind. */
export async function validateExternal(provider: Provider, apps: AppParameters, report: Report): Promise<void> {
  for (const external of externalsOf(apps)) {
    const { key, address, description } = external;
    if (address === undefined || (await isOfKind(provider, external, address))) continue;
    report(key, `${address} is not a valid ${description} on this chain. Correct the address, or leave it empty.`);
  }
}

/**
 * Checks the external contracts that the parameters specify, and returns the `external` section of the deployment file.
 * @param recorded The entries from an earlier run. A contract whose address is unchanged keeps its block number.
 * @throws DeploymentError if an address is not a contract of the expected kind.
 */
export async function checkExternal(
  provider: Provider,
  apps: AppParameters,
  recorded: DeploymentFile["external"] = {},
): Promise<NonNullable<DeploymentFile["external"]>> {
  await validateExternal(provider, apps, throwInvalid);
  const entries = [];
  for (const external of externalsOf(apps)) {
    const { name, address } = external;
    if (address === undefined) continue;
    const known = recorded[name];
    entries.push([
      name,
      known?.address === address ? known : { address, block: await provider.getBlockNumber() },
    ] as const);
  }
  return Object.fromEntries(entries);
}

/**
 * Compares the external contract addresses in a deployment file, which are the ones that a site uses, with those in the
 * parameters.
 */
export const verifyExternal = ({ external }: DeploymentFile, apps: AppParameters): readonly Finding[] =>
  externalsOf(apps).flatMap(({ name, address: named }) => {
    const recorded = external?.[name]?.address;
    return (named ?? recorded) ? [finding(`${name} in the record`, named ?? "none", recorded ?? "none")] : [];
  });
