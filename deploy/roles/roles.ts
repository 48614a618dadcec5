import type { CouncilAccessManagerAbi } from "../../protocol/abi/councilAccessManager";
import type { FunctionName } from "../../protocol/contractAbi";
import type { DeployedAbis } from "../../protocol/deployedAbis";
import { APPLICATIONS } from "../applications";
import type { ContractName } from "../contracts";

/**
 * Identifies a role member, which is either an account from the deployment parameters or a contract on the home chain.
 */
export type RoleMemberName =
  | "multisig"
  | "guardian"
  | "registry"
  | "gameRevenue"
  | "gameEngine"
  | "marketplace"
  | "rollupVault";

/**
 * Maps the role members that are contracts to their contract names. A contract has its roles only on the chain where it
 * is deployed.
 */
export const MEMBER_CONTRACTS: Readonly<Partial<Record<RoleMemberName, ContractName>>> = {
  registry: "ValidatorRegistry",
  gameRevenue: "GameRevenue",
  gameEngine: "GameEngine",
  marketplace: "Marketplace",
  rollupVault: "RollupVault",
};

/** Delay between scheduling a call and executing it, by its name in the parameters. */
export type DelayName = "none" | "admin" | "lanes" | "timelock";

export interface RoleDefinition {
  readonly id: bigint;
  readonly name: string;
  readonly purpose: string;
  /** The restricted functions that the role can call. Each function belongs to only one role. */
  readonly functions: { readonly [Name in ContractName]?: readonly FunctionName<DeployedAbis[Name]>[] };
  readonly members: readonly { readonly member: RoleMemberName; readonly delay: DelayName }[];
  /** The role that can cancel this role's scheduled calls. */
  readonly cancelledBy?: bigint;
}

/** The built-in admin role of `AccessManager`, which manages roles, their members and their delays. */
export const ADMIN_ROLE = 0n;
export const LANE_ADMIN_ROLE = 1n;
export const GUARDIAN_ROLE = 2n;
export const PAUSER_ROLE = 3n;
export const PARAMETERS_ROLE = 4n;
export const TREASURER_ROLE = 8n;

/**
 * The core roles. The deployment applies this table, `verify:state` checks the chain against it, and
 * docs/specification/deployment.md#roles describes it.
 */
const CORE_ROLES: readonly RoleDefinition[] = [
  {
    id: ADMIN_ROLE,
    name: "ADMIN",
    purpose:
      "manages roles and their delays, appoints the security council, admits validators in a recovery, and links the contracts once",
    functions: {
      Rollup: ["setVault"],
      Gateway: ["setRegistry"],
      NodeStaking: ["setRegistry"],
      Delegation: ["setRegistry", "setLiveness"],
      ValidatorRegistry: ["setSlashers", "setLiveness", "admitByRecovery"],
    },
    members: [{ member: "multisig", delay: "admin" }],
  },
  {
    id: LANE_ADMIN_ROLE,
    name: "LANE_ADMIN",
    purpose: "opens lanes, sets their limits and fees, and links and configures the applications' bridges",
    functions: { Gateway: ["addLane", "setLimits", "setMinGas", "setFees"] },
    members: [{ member: "multisig", delay: "lanes" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: GUARDIAN_ROLE,
    name: "GUARDIAN",
    purpose: "pauses a lane, stops deposits or retires a game without a delay, and cancels scheduled calls",
    functions: { Gateway: ["pauseLane"], RollupVault: ["stopDeposits"], GameRegistry: ["retireUnsafe"] },
    members: [{ member: "guardian", delay: "none" }],
  },
  {
    id: PAUSER_ROLE,
    name: "PAUSER",
    purpose: "pauses all lanes without a delay",
    functions: { Gateway: ["pauseAll"] },
    members: [
      { member: "guardian", delay: "none" },
      { member: "registry", delay: "none" },
    ],
  },
  {
    id: PARAMETERS_ROLE,
    name: "PARAMETERS",
    purpose: "sets the marketplace fee, revenue shares and future issuance within its budget, but not recipients",
    functions: {
      RevenueSplitter: ["setTokenAllowed", "setNodeShare"],
      GameRegistry: ["setShares"],
      Marketplace: ["setFee"],
      ReleaseSchedule: ["setPhase"],
    },
    members: [{ member: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: 5n,
    name: "RECOVERY",
    purpose:
      "resumes lanes and deposits, restores or invalidates epochs, reinstates games and replaces a revoked guardian",
    functions: {
      Gateway: ["unpauseLane", "raiseFloor", "restoreEpoch"],
      RollupVault: ["resumeDeposits"],
      GameRegistry: ["reinstate"],
      AccessManager: ["replaceGuardian"],
    },
    members: [{ member: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: 6n,
    name: "CERTIFIER",
    purpose: "certifies token issuers",
    functions: { QSCFactory: ["certify", "revoke"] },
    members: [{ member: "multisig", delay: "none" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: TREASURER_ROLE,
    name: "TREASURER",
    purpose: "spends from the vaults, opens airdrop rounds, and sets the recipients of platform revenue",
    functions: {
      EcosystemVault: ["approve", "fund", "transfer"],
      AirdropVault: ["approve", "fund", "transfer"],
      MerkleAirdrop: ["openRound", "topUp"],
      ReleaseSchedule: ["setRecipient"],
      NodeStaking: ["setTreasury"],
      Delegation: ["setTreasury", "setCommunity"],
      RevenueSplitter: ["setTreasury"],
    },
    members: [{ member: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: 10n,
    name: "CREDITOR",
    purpose: "credits revenue according to the game's revenue shares",
    functions: { RevenueSplitter: ["credit"] },
    members: [{ member: "gameRevenue", delay: "none" }],
  },
  {
    id: 11n,
    name: "GAME_CREDITOR",
    purpose: "forwards revenue for any game (held by contracts such as the marketplace and the rollup)",
    functions: { GameRevenue: ["credit"] },
    members: [
      { member: "gameEngine", delay: "none" },
      { member: "marketplace", delay: "none" },
      { member: "rollupVault", delay: "none" },
    ],
  },
  {
    id: 12n,
    name: "ROLLUP_ADMIN",
    purpose:
      "admits sequencers, sets and collects L1 queue fees, lists assets, caps deposits and posting repayments, and halts moves",
    functions: {
      Rollup: ["setSequencer", "setL1QueueGasPrice", "withdrawL1QueueFees", "setMovesHalt"],
      RollupVault: ["listAsset", "setDepositCap", "setPostingRepayment"],
    },
    members: [{ member: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
];

/** Every role: the core's, with the functions that applications add to them, followed by the applications' own. */
export const ROLES: readonly RoleDefinition[] = [
  ...CORE_ROLES.map((role) => ({
    ...role,
    functions: APPLICATIONS.reduce<RoleDefinition["functions"]>(
      (functions, app) => ({ ...functions, ...app.coreRoleFunctions?.[role.name] }),
      role.functions,
    ),
  })),
  ...APPLICATIONS.flatMap(({ roles = [] }) => roles).map((role): RoleDefinition => ({
    ...role,
    members: [{ member: "multisig", delay: "none" }],
    cancelledBy: GUARDIAN_ROLE,
  })),
];

/** Functions of AccessManager itself that ADMIN may call. */
export const MANAGER_FUNCTIONS = [
  "grantRole",
  "revokeRole",
  "setRoleAdmin",
  "setRoleGuardian",
  "setGrantDelay",
  "setTargetFunctionRole",
  "setTargetClosed",
  "setTargetAdminDelay",
  "updateAuthority",
  "appointCouncil",
] as const satisfies FunctionName<CouncilAccessManagerAbi>[];

/** The built-in public role of `AccessManager`, which every account has. */
export const PUBLIC_ROLE = 2n ** 64n - 1n;

export function roleName(id: bigint): string {
  if (id === PUBLIC_ROLE) return "PUBLIC";
  return ROLES.find((role) => role.id === id)?.name ?? `role ${id}`;
}

/**
 * The roles whose members are all contracts. Only these are granted before the handover, so that a mistaken account in
 * the parameters can still be corrected until then.
 */
export const CONTRACT_ROLES: readonly RoleDefinition[] = ROLES.filter(({ members }) =>
  members.every(({ member }) => MEMBER_CONTRACTS[member] !== undefined),
);
