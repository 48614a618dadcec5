import type { AccessManagerAbi } from "../../protocol/abi/accessManager";
import type { FunctionName } from "../../protocol/contractAbi";
import type { DeployedAbis } from "../../protocol/deployedAbis";
import type { ContractName } from "../contracts";

/** Holder of a role: an account of the parameters, or a contract of the home chain. */
export type Holder =
  | "multisig"
  | "guardian"
  | "registry"
  | "gameRevenue"
  | "gameEngine"
  | "marketplace"
  | "rollupVault";

/** The contracts that hold roles, on the chain where they are. */
export const HOLDER_CONTRACTS: Readonly<Partial<Record<Holder, ContractName>>> = {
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
  /** Restricted functions that it may call. A function belongs to one role. */
  readonly functions: { readonly [Name in ContractName]?: readonly FunctionName<DeployedAbis[Name]>[] };
  readonly holders: readonly { readonly holder: Holder; readonly delay: DelayName }[];
  /** Role that may cancel what this one has scheduled. */
  readonly cancelledBy?: bigint;
}

/** AccessManager's own: it changes roles, delays and members. */
export const ADMIN_ROLE = 0n;
export const LANE_ADMIN_ROLE = 1n;
export const GUARDIAN_ROLE = 2n;
export const PARAMETERS_ROLE = 4n;
export const TREASURER_ROLE = 8n;
export const ARBITER_ROLE = 13n;

/** The table of roles: the deployment applies it, `verify:state` checks it, DESIGN.md prints it. */
export const ROLES: readonly RoleDefinition[] = [
  {
    id: ADMIN_ROLE,
    name: "ADMIN",
    purpose: "changes roles, delays and members; connects the contracts in the deployment, once",
    functions: {
      Rollup: ["setVault"],
      Gateway: ["setRegistry"],
      NodeStaking: ["setRegistry"],
      Delegation: ["setRegistry", "setLiveness"],
      ValidatorRegistry: ["setSlashers", "setLiveness"],
    },
    holders: [{ holder: "multisig", delay: "admin" }],
  },
  {
    id: LANE_ADMIN_ROLE,
    name: "LANE_ADMIN",
    purpose: "opens lanes and sets their limits and fees; links a chain for items and raises their limits",
    functions: {
      Gateway: ["addLane", "setLimits", "setFees"],
      ItemLockbox: ["link", "raiseLimit"],
      BridgedItems: ["raiseLimit"],
    },
    holders: [{ holder: "multisig", delay: "lanes" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: GUARDIAN_ROLE,
    name: "GUARDIAN",
    purpose: "stops a lane, a validator or a game at once; cancels what others have scheduled",
    functions: { Gateway: ["pauseLane"], ValidatorRegistry: ["jail"], GameRegistry: ["retireUnsafe"] },
    holders: [{ holder: "guardian", delay: "none" }],
  },
  {
    id: 3n,
    name: "PAUSER",
    purpose: "stops all lanes at once",
    functions: { Gateway: ["pauseAll"] },
    holders: [
      { holder: "guardian", delay: "none" },
      { holder: "registry", delay: "none" },
    ],
  },
  {
    id: PARAMETERS_ROLE,
    name: "PARAMETERS",
    purpose: "sets the marketplace fee, revenue shares and future issuance within its budget; cannot name a recipient",
    functions: {
      RevenueSplitter: ["setTokenAllowed", "setNodeShare"],
      GameRegistry: ["setShares"],
      Marketplace: ["setFee"],
      ReleaseSchedule: ["setPhase"],
    },
    holders: [{ holder: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: 5n,
    name: "RECOVERY",
    purpose: "resumes a lane, voids old epochs, restores an expired one",
    functions: { Gateway: ["unpauseLane", "raiseFloor", "restoreEpoch"] },
    holders: [{ holder: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: 6n,
    name: "CERTIFIER",
    purpose: "certifies issuers of tokens",
    functions: { QSCFactory: ["certify", "revoke"] },
    holders: [{ holder: "multisig", delay: "none" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: TREASURER_ROLE,
    name: "TREASURER",
    purpose: "spends from the vaults, opens airdrop rounds, and names the receivers of the platform's income",
    functions: {
      EcosystemVault: ["approve", "fund", "transfer"],
      AirdropVault: ["approve", "fund", "transfer"],
      MerkleAirdrop: ["openRound", "topUp"],
      ReleaseSchedule: ["setRecipient"],
      NodeStaking: ["setTreasury"],
      Delegation: ["setTreasury", "setCommunity"],
      RevenueSplitter: ["setTreasury"],
    },
    holders: [{ holder: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: 10n,
    name: "CREDITOR",
    purpose: "credits revenue by the shares of its game",
    functions: { RevenueSplitter: ["credit"] },
    holders: [{ holder: "gameRevenue", delay: "none" }],
  },
  {
    id: 11n,
    name: "GAME_CREDITOR",
    purpose: "passes on what any game has earned: a venue, a marketplace, a rollup",
    functions: { GameRevenue: ["credit"] },
    holders: [
      { holder: "gameEngine", delay: "none" },
      { holder: "marketplace", delay: "none" },
      { holder: "rollupVault", delay: "none" },
    ],
  },
  {
    id: 12n,
    name: "ROLLUP_ADMIN",
    purpose:
      "admits sequencers, prices entries and takes what they paid, lists assets, caps what posting is repaid, halts moves",
    functions: {
      Rollup: ["setSequencer", "setEntryPrice", "withdrawEntryFees", "setMovesHalt"],
      RollupVault: ["listAsset", "setPostingRepayment"],
    },
    holders: [{ holder: "multisig", delay: "timelock" }],
    cancelledBy: GUARDIAN_ROLE,
  },
  {
    id: ARBITER_ROLE,
    name: "ARBITER",
    purpose: "rules on complaints about files, parcels and works",
    functions: { Files: ["rule"] },
    // The contract itself waits seven days for answers.
    holders: [{ holder: "multisig", delay: "none" }],
    cancelledBy: GUARDIAN_ROLE,
  },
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
] as const satisfies FunctionName<AccessManagerAbi>[];

/** AccessManager's role that everybody has. */
export const PUBLIC_ROLE = 2n ** 64n - 1n;

export function roleName(id: bigint): string {
  if (id === PUBLIC_ROLE) return "PUBLIC";
  return ROLES.find((role) => role.id === id)?.name ?? `role ${id}`;
}

/** Those that contracts alone hold. Only these are given before the hand-over: a parameter may still be corrected until then. */
export const CONTRACT_ROLES: readonly RoleDefinition[] = ROLES.filter(({ holders }) =>
  holders.every(({ holder }) => HOLDER_CONTRACTS[holder] !== undefined),
);
