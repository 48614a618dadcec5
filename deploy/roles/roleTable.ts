import { Interface, type FunctionFragment, type Provider } from "ethers";
import { buildArtifacts, interfaceOf, type ArtifactSource, type ContractName } from "../contracts";
import { connectContracts, type DeployedContracts } from "../deploymentFile/deployedContracts";
import type { LogHistory } from "../../runtime/chain/logs/logHistory";
import { logHistoryOf } from "../logHistory";
import { AdminTxReader, memberChanges, roleHierarchyChanges } from "./adminTxs";
import { expectedMembers } from "./members";
import { grantsOf } from "./grants";
import type { DeploymentParameters } from "../parameters";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";
import { ADMIN_ROLE, PUBLIC_ROLE, ROLES, roleName } from "./roles";

/** A row of the role table: one combination of role, function and role member, with the member's execution delay. */
export interface RoleRow {
  readonly role: string;
  /** The function, as `Contract.function`. For `AccessManager` itself, this describes what the role controls there. */
  readonly ability: string;
  /**
   * The role member's address. `member` has the same address, followed by its name if known. If the role has no
   * members, this is empty and `member` is "nobody".
   */
  readonly account: string;
  readonly member: string;
  readonly delay: string;
  /**
   * How the chain compares with `roles.ts`:
   * - `same`: They match.
   * - `extra`: The row is on chain, but not in `roles.ts`.
   * - `missing`: The row is in `roles.ts`, but not on chain.
   * - `differs`: The row is in both, with different delays.
   */
  readonly verdict: "same" | "extra" | "missing" | "differs";
}

export interface RoleTable {
  readonly rows: readonly RoleRow[];
  /**
   * True if the RPC endpoint served the access manager's logs. Without them, an unknown account that has a role cannot
   * be detected.
   */
  readonly complete: boolean;
}

export interface RoleTableOptions {
  readonly provider: Provider;
  readonly parameters: DeploymentParameters;
  readonly deploymentFile: DeploymentFile;
  readonly artifacts?: ArtifactSource;
  /** Reads the logs of `provider`. */
  readonly history?: LogHistory;
}

const NOBODY = "nobody";
const ADMINISTRATION = "AccessManager: roles, delays, members";

/** The functions that each role can call, and each role's members with their formatted delays. */
interface RoleView {
  readonly abilities: Map<bigint, Set<string>>;
  readonly members: Map<bigint, Map<string, string>>;
}

/** Reads roles from the access manager, and compares them with the table that the deployment applies. */
export async function readRoleTable(options: RoleTableOptions): Promise<RoleTable> {
  const { provider, parameters, deploymentFile } = options;
  const artifacts = options.artifacts ?? buildArtifacts();
  const contracts = await connectContracts(deploymentFile, provider, artifacts);
  const { grants, isComplete } = await grantsOf(deploymentFile, options.history ?? logHistoryOf(provider));
  const expected = expectedView(parameters, deploymentFile);
  decide(expected, deploymentFile, await AdminTxReader.over(deploymentFile, artifacts));
  const ids = [...new Set([...ROLES.map(({ id }) => id), ...grants.map(([role]) => role)])];
  const abilities = await foundAbilities(contracts, ids, artifacts);
  const candidates = new Map<bigint, Set<string>>();
  const suspect = (role: bigint, account: string): void => {
    candidates.getOrInsert(role, new Set()).add(account);
  };
  for (const [role, account] of grants) suspect(role, account);
  for (const [role, members] of expected.members) for (const account of members.keys()) suspect(role, account);
  for (const role of ids) suspect(role, deploymentFile.deployer);
  const found: RoleView = { abilities, members: await foundMembers(contracts, candidates) };
  if (abilities.has(PUBLIC_ROLE)) found.members.set(PUBLIC_ROLE, new Map([["anyone", seconds(0n)]]));

  const names = accountNames(parameters, deploymentFile);
  const roles = [...new Set([...ids, ...abilities.keys()])].sort((one, other) => (one < other ? -1 : 1));
  return { rows: roles.flatMap((role) => rowsOf(role, expected, found, names)), complete: isComplete };
}

/**
 * Returns the functions and members that `roles.ts` assigns to each role, for the contracts that are deployed on this
 * chain.
 */
function expectedView(parameters: DeploymentParameters, deploymentFile: DeploymentFile): RoleView {
  const view: RoleView = { abilities: new Map(), members: new Map() };
  add(view.abilities, ADMIN_ROLE, ADMINISTRATION);
  for (const role of ROLES) {
    for (const [name, functions] of Object.entries(role.functions) as [ContractName, readonly string[]][]) {
      if (deploymentFile.contracts[name] === undefined) continue;
      for (const wanted of functions) add(view.abilities, role.id, `${name}.${wanted}`);
    }
    if (role.cancelledBy !== undefined) add(view.abilities, role.cancelledBy, cancelling(role.id));
    const members = expectedMembers(role, parameters, deploymentFile.contracts);
    view.members.set(role.id, new Map(members.map(({ account, delay }) => [account, seconds(delay)])));
  }
  return view;
}

/** Updates the expected roles with the changes made by the admin transactions in the deployment file. */
function decide({ abilities, members }: RoleView, deploymentFile: DeploymentFile, adminTxs: AdminTxReader): void {
  const move = (ability: string, role: bigint): void => {
    for (const own of abilities.values()) own.delete(ability);
    // Anything that is not assigned to another role belongs to ADMIN by default.
    if (role !== ADMIN_ROLE) add(abilities, role, ability);
  };
  for (const [ability, role] of adminTxs.functionRoles()) move(ability, role);
  for (const [role, guardian] of roleHierarchyChanges(deploymentFile, "guardian")) move(cancelling(role), guardian);
  for (const [role, admin] of roleHierarchyChanges(deploymentFile, "admin")) move(membersOf(role), admin);
  for (const { role, account, delay } of memberChanges(deploymentFile)) {
    const ofRole = members.get(role) ?? new Map<string, string>();
    if (delay === undefined) ofRole.delete(account);
    else ofRole.set(account, seconds(delay));
    members.set(role, ofRole);
  }
}

async function foundAbilities(
  { accessManager, deploymentFile }: DeployedContracts,
  roles: readonly bigint[],
  artifacts: ArtifactSource,
): Promise<Map<bigint, Set<string>>> {
  const found = new Map<bigint, Set<string>>();
  add(found, ADMIN_ROLE, ADMINISTRATION);
  // Unassigned functions default to ADMIN even if they are unrestricted, so list only those that `ROLES` gives to
  // ADMIN.
  const administered = new Set(
    Object.entries(ROLES.find(({ id }) => id === ADMIN_ROLE)?.functions ?? {}).flatMap(([name, functions]) =>
      functions.map((wanted) => `${name}.${wanted}`),
    ),
  );
  for (const [name, contract] of Object.entries(deploymentFile.contracts) as [
    ContractName,
    { readonly address: string },
  ][]) {
    const functions = changing(interfaceOf((await artifacts(name)).abi));
    const members = await Promise.all(
      functions.map(({ selector }) => accessManager.getTargetFunctionRole(contract.address, selector)),
    );
    for (const [index, fragment] of functions.entries()) {
      const role = members[index] ?? ADMIN_ROLE;
      const ability = `${name}.${fragment.name}`;
      if (role !== ADMIN_ROLE || administered.has(ability)) add(found, role, ability);
    }
  }
  for (const role of roles) {
    if (role === ADMIN_ROLE) continue;
    const guardian = await accessManager.getRoleGuardian(role);
    const admin = await accessManager.getRoleAdmin(role);
    if (guardian !== ADMIN_ROLE) add(found, guardian, cancelling(role));
    if (admin !== ADMIN_ROLE) add(found, admin, membersOf(role));
  }
  return found;
}

async function foundMembers(
  { accessManager }: DeployedContracts,
  candidates: ReadonlyMap<bigint, ReadonlySet<string>>,
): Promise<Map<bigint, Map<string, string>>> {
  const found = new Map<bigint, Map<string, string>>();
  for (const [role, accounts] of candidates) {
    const members = new Map<string, string>();
    for (const account of accounts) {
      const { since, currentDelay, pendingDelay, effect } = await accessManager.getAccess(role, account);
      if (since === 0n) continue;
      const [isMember] = await accessManager.hasRole(role, account);
      const change = effect === 0n ? "" : `, ${pendingDelay} s from ${instant(effect)}`;
      members.set(account, `${seconds(currentDelay)}${change}${isMember ? "" : `, member from ${instant(since)}`}`);
    }
    found.set(role, members);
  }
  return found;
}

function rowsOf(
  role: bigint,
  expected: RoleView,
  found: RoleView,
  names: ReadonlyMap<string, string>,
): readonly RoleRow[] {
  const wanted = expected.abilities.get(role) ?? new Set<string>();
  const present = found.abilities.get(role) ?? new Set<string>();
  const meant = expected.members.get(role) ?? new Map<string, string>();
  const held = found.members.get(role) ?? new Map<string, string>();
  const rows: RoleRow[] = [];
  for (const ability of [...new Set([...wanted, ...present])].sort()) {
    const row = { role: roleName(role), ability };
    const isWanted = wanted.has(ability);
    const isPresent = present.has(ability);
    const verdict = isWanted ? (isPresent ? "same" : "missing") : "extra";
    if (meant.size === 0 && held.size === 0) rows.push({ ...row, account: "", member: NOBODY, delay: "", verdict });
    for (const account of new Set([...meant.keys(), ...held.keys()])) {
      const delay = meant.get(account);
      const actual = held.get(account);
      const member = names.has(account) ? `${account} ${names.get(account)}` : account;
      const line = { ...row, account, member, delay: actual ?? delay ?? "" };
      if (isPresent && actual !== undefined) {
        if (!isWanted || delay === undefined) rows.push({ ...line, verdict: "extra" });
        else if (actual === delay) rows.push({ ...line, verdict: "same" });
        else rows.push({ ...line, delay: `${actual}, not ${delay}`, verdict: "differs" });
      } else if (isWanted && delay !== undefined) {
        rows.push({ ...line, delay, verdict: "missing" });
      }
    }
  }
  return rows;
}

/** Returns a contract's state-changing functions. */
function changing(contract: Interface): readonly FunctionFragment[] {
  const found: FunctionFragment[] = [];
  contract.forEachFunction((fragment) => {
    if (!fragment.constant) found.push(fragment);
  });
  return found;
}

function accountNames(parameters: DeploymentParameters, deploymentFile: DeploymentFile): ReadonlyMap<string, string> {
  const contracts = Object.entries(deploymentFile.contracts).map(([name, { address }]) => [address, name] as const);
  const { multisig, guardian } = parameters;
  return new Map([...contracts, [deploymentFile.deployer, "deployer"], [guardian, "guardian"], [multisig, "multisig"]]);
}

function add(abilities: Map<bigint, Set<string>>, role: bigint, ability: string): void {
  abilities.getOrInsert(role, new Set()).add(ability);
}

function cancelling(role: bigint): string {
  return `AccessManager.cancel, what ${roleName(role)} scheduled`;
}

function membersOf(role: bigint): string {
  return `AccessManager: members of ${roleName(role)}`;
}

function seconds(delay: bigint): string {
  return delay === 0n ? "at once" : `${delay} s`;
}

function instant(time: bigint): string {
  return new Date(Number(time) * 1_000).toISOString();
}
