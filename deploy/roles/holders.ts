import type { DeploymentParameters } from "../parameters";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";
import { HOLDER_CONTRACTS, type DelayName, type Holder, type RoleDefinition } from "./roles";

/** Accounts that hold `role` under `parameters`, with their delays in seconds. */
export function expectedHolders(
  role: RoleDefinition,
  parameters: DeploymentParameters,
  contracts: DeploymentFile["contracts"],
): readonly { readonly account: string; readonly delay: bigint }[] {
  const account = (holder: Holder): string | undefined => {
    if (holder === "multisig" || holder === "guardian") return parameters[holder];
    const name = HOLDER_CONTRACTS[holder];
    return name === undefined ? undefined : contracts[name]?.address;
  };
  const delay: Readonly<Record<DelayName, bigint>> = { none: 0n, ...parameters.delays };
  return role.holders.flatMap((entry) => {
    const holder = account(entry.holder);
    return holder === undefined ? [] : [{ account: holder, delay: delay[entry.delay] }];
  });
}
