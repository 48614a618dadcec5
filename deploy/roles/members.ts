import type { DeploymentParameters } from "../parameters";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";
import { MEMBER_CONTRACTS, type DelayName, type RoleMemberName, type RoleDefinition } from "./roles";

/** Accounts that hold `role` under `parameters`, with their delays in seconds. */
export function expectedMembers(
  role: RoleDefinition,
  parameters: DeploymentParameters,
  contracts: DeploymentFile["contracts"],
): readonly { readonly account: string; readonly delay: bigint }[] {
  const account = (member: RoleMemberName): string | undefined => {
    if (member === "multisig" || member === "guardian") return parameters[member];
    const name = MEMBER_CONTRACTS[member];
    return name === undefined ? undefined : contracts[name]?.address;
  };
  const delay: Readonly<Record<DelayName, bigint>> = { none: 0n, ...parameters.delays };
  return role.members.flatMap((entry) => {
    const member = account(entry.member);
    return member === undefined ? [] : [{ account: member, delay: delay[entry.delay] }];
  });
}
