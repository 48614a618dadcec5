import { ZeroAddress } from "ethers";
import { fileDeploymentStore, type DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { QSC } from "../../protocol/abi/qsc";
import { taskCommand } from "../../runtime/hints";
import type { Session } from "../session";
import { searchBridgeLogs } from "./listLinks";
import type { Bridge } from "./openBridge";
import { TOKEN_ROLES, roleIdOf, type GrantedRole, type TokenRole } from "./tokenRole";

/** The accounts that have the roles of a token or lockbox. */
export interface TokenMembers {
  readonly members: Readonly<Record<TokenRole, readonly string[]>>;
  /** False if the RPC endpoint lacks some logs, so that any role but the admin's may have other members too. */
  readonly isComplete: boolean;
}

/** Returns the deployment file of the connected chain. A token that is named by its address needs none. */
export async function ownDeploymentFile(session: Session): Promise<DeploymentFile | undefined> {
  const deploymentFile = await fileDeploymentStore(session.deploymentPath).load();
  return deploymentFile !== undefined && BigInt(deploymentFile.chainId) === session.chainId
    ? deploymentFile
    : undefined;
}

/** Returns the address of the connected chain's AccessManager, if there is a deployment file. */
export async function managerOf(session: Session): Promise<string | undefined> {
  return (await ownDeploymentFile(session))?.contracts.AccessManager?.address;
}

/** Returns the accounts that usually have the roles, and that can be named without logs. The admin comes first. */
export async function likelyMembers(session: Session, bridge: Bridge): Promise<readonly string[]> {
  const deploymentFile = await ownDeploymentFile(session);
  const { admin, pauser, linker } =
    deploymentFile?.lockboxes?.find(({ address }) => address === bridge.target)?.args[2] ?? {};
  const accounts = [
    await bridge.defaultAdmin(),
    ...Object.values(deploymentFile?.roleMembers ?? {}),
    admin,
    pauser,
    linker,
    deploymentFile?.contracts.AccessManager?.address,
    session.from,
  ];
  return [...new Set(accounts.filter((account) => account !== undefined))];
}

/** Returns those of the accounts that have a role. */
export async function membersAmong(
  bridge: Bridge,
  role: TokenRole,
  accounts: readonly string[],
): Promise<readonly string[]> {
  const isMember = await Promise.all(accounts.map((account) => bridge.hasRole(roleIdOf(role), account)));
  return accounts.filter((_, at) => isMember[at]);
}

/** Finds the members of every role. The contract cannot list them, so this reads all of its grants from the logs. */
export async function findMembers(session: Session, bridge: Bridge): Promise<TokenMembers> {
  const { logs, failure } = await searchBridgeLogs(session, bridge, "RoleGranted", "roles");
  const grants = logs.map((log) => QSC.decodeEventLog("RoleGranted", log));
  // The constructor grants the admin role. If that log is missing, others may be missing too.
  const isComplete = failure === undefined && grants.some(({ role }) => role === roleIdOf("admin"));
  const likely = isComplete ? [] : await likelyMembers(session, bridge);
  const membersOf = (wanted: GrantedRole): Promise<readonly string[]> => {
    const granted = grants.filter(({ role }) => role === roleIdOf(wanted)).map(({ account }) => account);
    return membersAmong(bridge, wanted, [...new Set([...granted, ...likely])]);
  };
  const admin = await bridge.defaultAdmin();
  const members = {
    admin: admin === ZeroAddress ? [] : [admin],
    banker: await membersOf("banker"),
    freezer: await membersOf("freezer"),
    linker: await membersOf("linker"),
    pauser: await membersOf("pauser"),
  };
  return { members, isComplete };
}

/** Returns the roles that an account has, apart from the admin's. */
export async function rolesOf(bridge: Bridge, account: string): Promise<readonly GrantedRole[]> {
  const isMember = await Promise.all(TOKEN_ROLES.map((role) => bridge.hasRole(roleIdOf(role), account)));
  return TOKEN_ROLES.filter((_, at) => isMember[at]);
}

/** Returns the command line that runs a task for a token or lockbox. */
export function tokenCommand({ network }: Session, task: string, bridge: Bridge): string {
  return `${taskCommand(task)} --network ${network} --token ${bridge.target as string}`;
}
