import { parseEther, parseUnits } from "ethers";
import { counted } from "../../protocol/counted";
import { DAY, HOUR, MINUTE } from "../../protocol/durations";
import type { EnvironmentReader } from "./environment";
import { readAccount, type AccountRules } from "./accounts";
import { BSC_CHAIN_ID } from "../../protocol/chains";
import type { Report } from "./problems";
import { readYearlyBps } from "./staking";

/**
 * The parameters of BNB staking. A stake is called a node, and is either a small cellular node or a large core node.
 * Core nodes serve as the validators' collateral.
 */
export interface NodeParameters {
  /** The stake of a cellular node, in wei of BNB. `corePriceOf` derives the stake of a core node from it. */
  readonly cellularPrice: bigint;
  /**
   * A share of the pool's full capacity by weight, in basis points. Rewards are computed as if at least this share were
   * staked.
   */
  readonly minTakenBps: bigint;
  /** The maximum number of cellular nodes. */
  readonly cellularCap: bigint;
  /** The maximum number of core nodes, including those of the genesis operators. */
  readonly coreCap: bigint;
  /** The total number of cellular nodes that must have been created before anyone can create a core node. */
  readonly coreOpensAt: bigint;
  /**
   * The number of seconds after which an expired node that was not renewed can be released, so that it no longer counts
   * toward the cap.
   */
  readonly idleSeconds: bigint;
}

/** The parameters of the validator registry and the validators' collateral, on the home chain. */
export interface RegistryParameters {
  readonly nodes: NodeParameters;
  /** The account that receives slashed BNB. */
  readonly treasury: string;
  /** The number of seconds after which an unchanged signer set can be published again as a new epoch. */
  readonly renewAfter: bigint;
  /** The operators that become validators at the launch without an admission vote. Their keys form epoch 1. */
  readonly genesisOperators: readonly string[];
  /** The voting period of a proposal to admit a validator, in seconds. */
  readonly votingSeconds: bigint;
  /** The share of the electorate that the votes for an admission must exceed, in basis points. */
  readonly admissionBps: bigint;
  /** The settings of the liveness checks, which sample the validators' signatures during each reward period. */
  readonly liveness: {
    /** The maximum number of liveness checks in a reward period. */
    readonly slots: bigint;
    /** The number of seconds after a reward period ends during which missing signatures can still be added. */
    readonly grace: bigint;
  };
}

/** The parameters for delegating COS to validators, on the home chain. */
export interface DelegationParameters {
  /** The account that receives slashed COS. */
  readonly treasury: string;
  /** The account that receives the part of the rewards that goes to neither validators nor delegators. */
  readonly community: string;
  /** The length of a reward period, in seconds. */
  readonly epochSeconds: bigint;
  /** The maximum yearly reward rate, in basis points of the delegated COS that is earning rewards. */
  readonly maxYearlyBps: bigint;
}

type RegistryValues = Omit<RegistryParameters, "treasury" | "genesisOperators">;

/** A cellular node costs 1 BNB. Rewards are computed as if at least a tenth of the pool's capacity were staked. */
const NODE_TERMS = { cellularPrice: parseEther("1"), minTakenBps: 1_000n };

/**
 * The lowest admission threshold that takes more than two thirds of any number of validators, in basis points. With
 * fewer votes than the gateway's quorum, a group could admit its own accounts until it can sign for all validators.
 * 6,666 would fall below the quorum for some sets of more than 5,000. This value never does, and takes one vote more
 * than the quorum when the electorate is a multiple of three.
 */
export const SAFE_ADMISSION_BPS = 6_667n;

export const LOCAL_REGISTRY: RegistryValues = {
  // The cellular cap is low, so that a developer can reach it and see core nodes open to everyone.
  nodes: { ...NODE_TERMS, cellularCap: 4n, coreCap: 40n, coreOpensAt: 4n, idleSeconds: 30n * DAY },
  // These times are long enough not to get in the way, and short enough to observe.
  renewAfter: 5n * MINUTE,
  votingSeconds: 10n * MINUTE,
  admissionBps: SAFE_ADMISSION_BPS,
  // This allows one liveness check every ten seconds.
  liveness: { slots: 6n, grace: 10n },
};

const LIVE_REGISTRY: RegistryValues = {
  // The caps allow 10,000 BNB in cellular nodes and 100,000 BNB in core nodes. An expired node that is left alone for a
  // month can be released to make room. One newcomer can open core nodes to everyone for the price of a core node.
  nodes: { ...NODE_TERMS, cellularCap: 10_000n, coreCap: 1_000n, coreOpensAt: 100n, idleSeconds: 30n * DAY },
  // This allows two renewals within the 7 days for which a signer set is valid.
  renewAfter: 3n * DAY,
  // Every validator has a week to review a candidate.
  votingSeconds: 7n * DAY,
  admissionBps: SAFE_ADMISSION_BPS,
  // This allows one liveness check per hour. An operator that was offline has an hour after each day to submit its
  // missing signatures.
  liveness: { slots: 24n, grace: HOUR },
};

/** The reward period on a local network. It lasts one minute, so that rewards appear without a long wait. */
export const LOCAL_REWARD_EPOCH = MINUTE;
/**
 * The reward period on a live network. It lasts a day, because settling the rewards of all validators costs about a
 * million gas.
 */
const LIVE_REWARD_EPOCH = DAY;

/** A sanity limit for the node caps. A larger value is probably a typo. */
const MAX_NODE_CAP = 1_000_000n;
/** The minimum price of a cellular node. A smaller value was probably entered in BNB instead of wei. */
const MIN_PRICE = parseUnits("1", "gwei");
const MIN_ADMISSION_BPS = 5_000n;
const MAX_ADMISSION_BPS = 9_999n;

/** Returns the stake of a core node, in wei of BNB. */
export function corePriceOf({ cellularPrice }: NodeParameters): bigint {
  return 100n * cellularPrice;
}

/**
 * Computes `NodeStaking.FLOOR_WEIGHT`, the minimum total weight by which rewards are divided. A cellular node has a
 * weight of 10^18, regardless of its price.
 */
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

/**
 * Reports genesis operators and node caps that could not form a first signer set, and an admission threshold that is
 * out of range. A low threshold would let a minority admit validators.
 */
export function validateRegistry(
  registry: RegistryParameters,
  minSigners: bigint,
  accounts: AccountRules,
  report: Report,
): void {
  const { nodes, admissionBps, genesisOperators } = registry;
  const count = BigInt(genesisOperators.length);
  if (count < minSigners) {
    report(
      "GENESIS_OPERATORS",
      `lists ${counted(count, "account")}, but a signer set needs at least ${minSigners} (MIN_SIGNERS). Add more operators.`,
    );
  }
  if (new Set(genesisOperators).size !== genesisOperators.length) {
    report("GENESIS_OPERATORS", "lists the same account twice. Remove the duplicate.");
  }
  for (const operator of genesisOperators) accounts.requireSecret("GENESIS_OPERATORS", operator);
  for (const [key, cap] of [
    ["CELLULAR_CAP", nodes.cellularCap],
    ["CORE_CAP", nodes.coreCap],
  ] as const) {
    if (cap > MAX_NODE_CAP) report(key, `must be at most ${MAX_NODE_CAP}, but is ${cap}.`);
  }
  if (nodes.cellularCap === 0n) report("CELLULAR_CAP", "must be at least 1.");
  if (nodes.coreOpensAt > nodes.cellularCap) {
    report("CORE_OPENS_AT", `must not exceed CELLULAR_CAP (${nodes.cellularCap}), but is ${nodes.coreOpensAt}.`, [
      "CELLULAR_CAP",
    ]);
  }
  const operators = Math.max(new Set(genesisOperators).size, Number(minSigners));
  if (nodes.coreCap < operators) {
    report("CORE_CAP", `must be at least ${operators}, one for each genesis operator, but is ${nodes.coreCap}.`);
  }
  if (admissionBps < MIN_ADMISSION_BPS || admissionBps > MAX_ADMISSION_BPS) {
    report(
      "ADMISSION_BPS",
      `must be from ${MIN_ADMISSION_BPS} to ${MAX_ADMISSION_BPS} basis points, but is ${admissionBps}.`,
    );
  }
}

/**
 * Reports a cellular node price that is out of range, which catches values that the contract would reject or that are
 * in the wrong unit. Also reports a `minTakenBps` above 100%.
 */
export function validateNodeTerms(
  { cellularPrice, minTakenBps }: NodeParameters,
  chainId: bigint,
  report: Report,
): void {
  const max = NODE_TERMS.cellularPrice;
  const min = chainId === BSC_CHAIN_ID ? max : MIN_PRICE;
  if (cellularPrice < min || cellularPrice > max) {
    const range = min === max ? `${max}` : `${min} to ${max}`;
    report("CELLULAR_PRICE", `must be ${range} wei on chain ${chainId}, but is ${cellularPrice}.`);
  }
  if (minTakenBps > 10_000n) {
    report("MIN_TAKEN_BPS", `must be at most 10000 basis points (100%), but is ${minTakenBps}.`);
  }
}

export function validateDelegation({ treasury, community }: DelegationParameters, accounts: AccountRules): void {
  accounts.require("TREASURY", treasury);
  accounts.require("COMMUNITY", community);
}
