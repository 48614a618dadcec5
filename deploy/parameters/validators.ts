import { parseEther, parseUnits } from "ethers";
import { DeploymentError, throwInvalid } from "../deploymentError";
import type { EnvironmentReader } from "./environment";
import { readAccount, type AccountRules } from "./accounts";
import { readYearlyBps } from "./staking";
import { DAY, HOUR, MINUTE } from "./time";

/** The BNB nodes, whose core nodes are the validators' deposits. */
export interface NodeParameters {
  /** Wei of BNB of a cellular node; see `corePriceOf`. */
  readonly cellularPrice: bigint;
  /** Basis points of all places' weight: a node earns as if at least that much were taken. */
  readonly minTakenBps: bigint;
  /** Places of cellular nodes. */
  readonly cellularCap: bigint;
  /** Places of core nodes, the genesis operators' included. */
  readonly coreCap: bigint;
  /** Cellular pledges in all from which anyone can open a core node. */
  readonly coreOpensAt: bigint;
  /** Seconds after which an ended node that nobody renews may lose its place. */
  readonly idleSeconds: bigint;
}

/** The validators and their deposits, on the home chain. */
export interface RegistryParameters {
  readonly nodes: NodeParameters;
  /** Receives what is slashed. */
  readonly treasury: string;
  /** Seconds after which an unchanged set may be published again. */
  readonly renewAfter: bigint;
  /** Operators that register without a vote; their keys are epoch 1. */
  readonly genesisOperators: readonly string[];
  /** Seconds for which a proposal of admission is open. */
  readonly votingSeconds: bigint;
  /** Share of the members that an admission must exceed, in parts of 10,000. */
  readonly admissionBps: bigint;
  /** Sampling of attestations in a reward epoch. */
  readonly liveness: {
    /** Samples, at most. */
    readonly slots: bigint;
    /** Seconds after it in which missing signatures may still be added. */
    readonly grace: bigint;
  };
}

/** The validators' bonds in COS, on the home chain. */
export interface DelegationParameters {
  /** Receives what is slashed. */
  readonly treasury: string;
  /** Receives what no validator and no delegator gets of the rewards. */
  readonly community: string;
  /** Seconds of a reward epoch. */
  readonly epochSeconds: bigint;
  /** Most that is paid in a year, in basis points of the bonds that earn. */
  readonly maxYearlyBps: bigint;
}

type RegistryValues = Omit<RegistryParameters, "treasury" | "genesisOperators">;

/** The white paper's price, and a tenth of the places. */
const NODE_TERMS = { cellularPrice: parseEther("1"), minTakenBps: 1_000n };

export const LOCAL_REGISTRY: RegistryValues = {
  // Few cellular places, so that one can fill them and see core nodes open to all.
  nodes: { ...NODE_TERMS, cellularCap: 4n, coreCap: 40n, coreOpensAt: 4n, idleSeconds: 30n * DAY },
  // Long enough not to be in the way, short enough to be seen.
  renewAfter: 5n * MINUTE,
  votingSeconds: 10n * MINUTE,
  admissionBps: 5_000n,
  // A sample every ten seconds.
  liveness: { slots: 6n, grace: 10n },
};

const LIVE_REGISTRY: RegistryValues = {
  // 10,000 and 100,000 BNB in all. Whoever left an ended node alone for a month does not need its place.
  nodes: { ...NODE_TERMS, cellularCap: 10_000n, coreCap: 1_000n, coreOpensAt: 100n, idleSeconds: 30n * DAY },
  // Twice within the 7 days that a set is valid.
  renewAfter: 3n * DAY,
  // Every member has a week to look at a candidate.
  votingSeconds: 7n * DAY,
  // The white paper's half.
  admissionBps: 5_000n,
  // A sample an hour; an operator that was away has an hour after the day to show that it signed.
  liveness: { slots: 24n, grace: HOUR },
};

/** A reward a minute: one is seen before one is tired of waiting. */
export const LOCAL_REWARD_EPOCH = MINUTE;
/** Daily: a settlement for all validators costs about a million gas. */
const LIVE_REWARD_EPOCH = DAY;

/** More places are a slip. */
const MAX_NODE_CAP = 1_000_000n;
/** Less is BNB, not wei. */
const MIN_PRICE = parseUnits("1", "gwei");
const BSC_CHAIN_ID = 56n;
const [MIN_ADMISSION_BPS, MAX_ADMISSION_BPS] = [5_000n, 9_999n];

/** Wei of BNB of a core node. */
export function corePriceOf({ cellularPrice }: NodeParameters): bigint {
  return 100n * cellularPrice;
}

/** `NodeStaking.FLOOR_WEIGHT`: a cellular node weighs 10^18, whatever its price. */
export function floorWeightOf({ cellularCap, coreCap, minTakenBps }: NodeParameters): bigint {
  return ((cellularCap + 100n * coreCap) * 10n ** 18n * minTakenBps) / 10_000n;
}

export function readRegistry(read: EnvironmentReader, multisig: string): RegistryParameters {
  const { nodes, admissionBps } = LIVE_REGISTRY;
  return {
    ...LIVE_REGISTRY,
    nodes: {
      ...nodes,
      cellularPrice: read.integer("CELLULAR_PRICE", nodes.cellularPrice),
      minTakenBps: read.integer("MIN_TAKEN_BPS", nodes.minTakenBps),
      cellularCap: read.integer("CELLULAR_CAP", nodes.cellularCap),
      coreCap: read.integer("CORE_CAP", nodes.coreCap),
      coreOpensAt: read.integer("CORE_OPENS_AT", nodes.coreOpensAt),
    },
    treasury: readAccount(read, "TREASURY", multisig),
    admissionBps: read.integer("ADMISSION_BPS", admissionBps),
    genesisOperators: read.addresses("GENESIS_OPERATORS", "the accounts of the initial validators"),
  };
}

export function readDelegation(read: EnvironmentReader, multisig: string): DelegationParameters {
  return {
    treasury: readAccount(read, "TREASURY", multisig),
    community: readAccount(read, "COMMUNITY", multisig),
    epochSeconds: LIVE_REWARD_EPOCH,
    maxYearlyBps: readYearlyBps(read),
  };
}

/** Refuses a first set that could not exist, or that a few decide. */
export function validateRegistry(registry: RegistryParameters, minSigners: bigint, accounts: AccountRules): void {
  const { nodes, admissionBps, genesisOperators } = registry;
  const count = BigInt(genesisOperators.length);
  if (count < minSigners) {
    throwInvalid(
      "GENESIS_OPERATORS",
      `lists ${count} accounts, but MIN_SIGNERS requires ${minSigners}. Add more operators.`,
    );
  }
  if (new Set(genesisOperators).size !== genesisOperators.length) {
    throwInvalid("GENESIS_OPERATORS", "lists the same account twice. Remove the duplicate.");
  }
  for (const operator of genesisOperators) accounts.requireSecret("GENESIS_OPERATORS", operator);
  for (const [key, cap] of [
    ["CELLULAR_CAP", nodes.cellularCap],
    ["CORE_CAP", nodes.coreCap],
  ] as const) {
    if (cap > MAX_NODE_CAP) throwInvalid(key, `must be at most ${MAX_NODE_CAP}, but is ${cap}.`);
  }
  if (nodes.cellularCap === 0n) throwInvalid("CELLULAR_CAP", "must be at least 1.");
  if (nodes.coreOpensAt > nodes.cellularCap) {
    throwInvalid("CORE_OPENS_AT", `must not exceed CELLULAR_CAP (${nodes.cellularCap}), but is ${nodes.coreOpensAt}.`);
  }
  if (nodes.coreCap < count)
    throwInvalid("CORE_CAP", `must be at least ${count}, the number of genesis operators, but is ${nodes.coreCap}.`);
  if (admissionBps < MIN_ADMISSION_BPS || admissionBps > MAX_ADMISSION_BPS) {
    throwInvalid(
      "ADMISSION_BPS",
      `must be from ${MIN_ADMISSION_BPS} to ${MAX_ADMISSION_BPS} basis points, but is ${admissionBps}.`,
    );
  }
}

/** Refuses a price that the contract would refuse or that is in another unit, and more than all places. */
export function validateNodeTerms({ cellularPrice, minTakenBps }: NodeParameters, chainId: bigint): void {
  const max = NODE_TERMS.cellularPrice;
  const min = chainId === BSC_CHAIN_ID ? max : MIN_PRICE;
  if (cellularPrice < min || cellularPrice > max) {
    const range = min === max ? `${max}` : `${min} to ${max}`;
    throw new DeploymentError(`must be ${range} wei on chain ${chainId}, but is ${cellularPrice}.`, {
      key: "CELLULAR_PRICE",
    });
  }
  if (minTakenBps > 10_000n) {
    throw new DeploymentError(`must be at most 10000 basis points (100%), but is ${minTakenBps}.`, {
      key: "MIN_TAKEN_BPS",
    });
  }
}

export function validateDelegation({ treasury, community }: DelegationParameters, accounts: AccountRules): void {
  accounts.require("TREASURY", treasury);
  accounts.require("COMMUNITY", community);
}
