import type { Provider } from "ethers";
import { interfaceOf, type ArtifactSource, type ContractName } from "../contracts";
import type { Deployment } from "../deployment";
import type { DeployedContracts } from "../deploymentFile/deployedContracts";
import { finding, shown, withoutLogs, type Finding } from "../finding";
import { SECURITY_COUNCIL, memberChanges } from "../roles/adminTxs";
import type { Grants } from "../roles/grants";
import { expectedMembers } from "../roles/members";
import { MANAGER_FUNCTIONS, ROLES, roleName, ADMIN_ROLE } from "../roles/roles";
import { readSuspensions } from "../roles/suspensions";

const NO_MEMBER = "no member";

/** Compares the role of each function, and the guardian and admin of each role, with `ROLES`. */
export async function verifyFunctions(deployment: Deployment, artifacts: ArtifactSource): Promise<readonly Finding[]> {
  const { accessManager, deploymentFile } = deployment;
  const findings: Finding[] = [];
  for (const role of ROLES) {
    for (const [name, functions] of Object.entries(role.functions) as [ContractName, readonly string[]][]) {
      const target = deploymentFile.contracts[name]?.address;
      if (target === undefined) continue;
      const contract = interfaceOf((await artifacts(name)).abi);
      for (const wanted of functions) {
        const selector = contract.getFunction(wanted)?.selector ?? "0x00000000";
        const found = await accessManager.getTargetFunctionRole(target, selector);
        findings.push(finding(`${name}.${wanted} role`, role.name, roleName(found)));
      }
    }
    if (role.cancelledBy !== undefined) {
      const found = await accessManager.getRoleGuardian(role.id);
      findings.push(finding(`${role.name} cancelled by`, roleName(role.cancelledBy), roleName(found)));
    }
    if (role.id !== ADMIN_ROLE) {
      findings.push(finding(`${role.name} admin`, "ADMIN", roleName(await accessManager.getRoleAdmin(role.id))));
    }
  }
  for (const [name, contract] of Object.entries(deploymentFile.contracts)) {
    if (name === "AccessManager") continue;
    findings.push(finding(`${name} closed`, false, await accessManager.isTargetClosed(contract.address)));
  }
  return findings;
}

/**
 * Checks that the access manager's own functions belong to ADMIN, and that the manager is not closed. If they had
 * another role, the guardian could cancel ADMIN's scheduled calls.
 */
export async function managerFindings({ accessManager: manager }: DeployedContracts): Promise<readonly Finding[]> {
  const roles = MANAGER_FUNCTIONS.map(async (name) => {
    const role = await manager.getTargetFunctionRole(manager, manager.interface.getFunction(name).selector);
    return finding(`AccessManager.${name} role`, "ADMIN", roleName(role));
  });
  const closed = manager.isTargetClosed(manager).then((isClosed) => finding("AccessManager closed", false, isClosed));
  return Promise.all([...roles, closed]);
}

/**
 * Compares the security council with the parameters, and shows when its term ends and which role members it has
 * suspended.
 */
export async function verifyCouncil(deployment: Deployment, provider: Provider): Promise<readonly Finding[]> {
  const { accessManager: manager, parameters, deploymentFile } = deployment;
  const council = await manager.council();
  const end = isoTime(await manager.councilExpiresAt());
  const term = (await manager.isActiveCouncil(council)) ? `ends at ${end}` : `ENDED at ${end}`;
  const members = [parameters.multisig, ...memberChanges(deploymentFile).map(({ account }) => account)];
  const suspensions = await readSuspensions(manager, provider, members);
  return [
    finding(SECURITY_COUNCIL, parameters.council, council),
    shown(`${SECURITY_COUNCIL} term`, term),
    ...suspensions.map(({ account, until }) => shown(`scheduling by ${account}`, `SUSPENDED until ${isoTime(until)}`)),
  ];
}

function isoTime(seconds: bigint): string {
  return new Date(Number(seconds) * 1_000).toISOString();
}

/** Compares the members of each role with the parameters, and reports the other accounts in `grants` that still have a role. */
export async function verifyMembers(
  deployment: Deployment,
  { grants, isComplete }: Grants,
): Promise<readonly Finding[]> {
  const { accessManager, parameters, deploymentFile } = deployment;
  const seen = new Map<string, Finding>();
  const look = async (role: bigint, account: string, expected = NO_MEMBER): Promise<void> => {
    const subject = `${roleName(role)} of ${account}`;
    if (seen.has(subject)) return;
    seen.set(subject, finding(subject, expected, membership(await accessManager.getAccess(role, account))));
  };
  for (const role of ROLES) {
    for (const { account, delay } of expectedMembers(role, parameters, deploymentFile.contracts)) {
      await look(role.id, account, `member, delay ${delay} s`);
    }
    await look(role.id, deploymentFile.deployer);
  }
  for (const { role, account } of memberChanges(deploymentFile)) await look(role, account);
  const findings = [...seen.values()];

  for (const [role, account] of grants) await look(role, account);
  const others = [...seen.values()].slice(findings.length).filter(({ verdict }) => verdict === "different");
  if (!isComplete) return [...findings, ...others, withoutLogs("other members")];
  return [...findings, ...(others.length > 0 ? others : [finding("other members", "none", "none")])];
}

/** Formats an account's role membership with its most recently set delay, even if that has not taken effect yet. */
function membership(access: {
  readonly since: bigint;
  readonly currentDelay: bigint;
  readonly pendingDelay: bigint;
  readonly effect: bigint;
}): string {
  if (access.since === 0n) return NO_MEMBER;
  return `member, delay ${access.effect === 0n ? access.currentDelay : access.pendingDelay} s`;
}
