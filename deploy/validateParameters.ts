import { throwInvalid } from "./deploymentError";
import { isLocalChain, type DeploymentParameters } from "./parameters";
import { AccountRules } from "./parameters/accounts";
import { requireFollowable } from "./parameters/followerShare";
import { validateGames } from "./parameters/games";
import { validateRollup } from "./parameters/layer2";
import { validateRevenue } from "./parameters/staking";
import { validateToken } from "./parameters/token";
import { validateRegistry, validateNodeTerms, validateDelegation } from "./parameters/validators";

const MIN_LIVE_SIGNERS = 4n;

/** Refuses what would make a deployment worthless or, on a live network, anybody's. */
export function validateParameters(parameters: DeploymentParameters, deployer: string): void {
  const { live, multisig, guardian, minSigners, genesis, registry, token, delegation, revenue, games, rollup } =
    parameters;
  const accounts = new AccountRules(deployer, live);
  accounts.requireSecretDeployer();
  accounts.require("MULTISIG", multisig);
  accounts.require("GUARDIAN", guardian);
  if (live && minSigners < MIN_LIVE_SIGNERS) {
    throwInvalid("MIN_SIGNERS", `is ${minSigners}: fewer than ${MIN_LIVE_SIGNERS} signers tolerate no fault`);
  }
  if (registry === undefined) {
    if (genesis.epoch === 0n)
      throwInvalid("GENESIS_EPOCH", "is 0: a business chain starts with an epoch of the home chain");
    const size = BigInt(genesis.signers.length);
    if (size < minSigners) {
      throwInvalid(
        "GENESIS_SIGNERS",
        `names ${size} signers, MIN_SIGNERS asks for ${minSigners}: take the home chain's set`,
      );
    }
    for (const signer of genesis.signers) accounts.requireSecret("GENESIS_SIGNERS", signer);
  } else {
    if (genesis.epoch !== 0n) {
      throwInvalid("GENESIS_EPOCH", "is set on the home chain, whose registry makes epoch 1: remove it");
    }
    validateRegistry(registry, minSigners, accounts);
    validateNodeTerms(registry.nodes, parameters.chainId);
  }
  if ((token === undefined) !== (registry === undefined))
    throwInvalid("HOME_CHAIN", "has COS and the registry, or neither");
  if ((delegation === undefined) !== (registry === undefined))
    throwInvalid("HOME_CHAIN", "has bonds and COS, or neither");
  if ((revenue === undefined) !== (token === undefined))
    throwInvalid("HOME_CHAIN", "divides revenue and has COS, or neither");
  if ((games === undefined) !== (revenue === undefined))
    throwInvalid("HOME_CHAIN", "has games and divides revenue, or neither");
  if ((rollup === undefined) !== (games === undefined))
    throwInvalid("HOME_CHAIN", "has a rollup and games, or neither");
  if ((parameters.world === undefined) !== (games === undefined))
    throwInvalid("HOME_CHAIN", "has land and games, or neither");
  if (parameters.people !== undefined && token === undefined) throwInvalid("HOME_CHAIN", "has names only with COS");
  if (parameters.governance !== undefined && token === undefined)
    throwInvalid("HOME_CHAIN", "has a governor only with COS");
  if (delegation !== undefined) validateDelegation(delegation, accounts);
  if (token !== undefined) validateToken(token, accounts);
  if (games !== undefined) validateGames(games, live);
  if (revenue !== undefined) validateRevenue(revenue);
  if (rollup !== undefined) validateRollup(rollup, accounts);
  if (rollup !== undefined && !isLocalChain(parameters.chainId)) requireFollowable(rollup.rates);
  if (parameters.commerce.itemLockbox !== undefined && !parameters.commerce.parts.includes("items"))
    throwInvalid("ITEM_LOCKBOX", "is set, but COMMERCE lacks items: add that part, or remove this value");
  const reached = new Set<bigint>();
  for (const { chainId } of parameters.lanes) {
    if (chainId === parameters.chainId) throwInvalid("LANES", `leads from chain ${chainId} to itself`);
    if (reached.has(chainId))
      throwInvalid("LANES", `names chain ${chainId} twice: a lane leads to one gateway, for good`);
    reached.add(chainId);
  }
}

/** Warnings about a live deployment: settings that may be intended, but that the deployer should know of. */
export function cautionsOf(parameters: DeploymentParameters): readonly string[] {
  const { live, multisig, guardian, registry, minSigners } = parameters;
  if (!live) return [];
  const cautions: string[] = [];
  if (guardian === multisig) {
    cautions.push(
      `GUARDIAN is the same account as MULTISIG, ${multisig}: nobody else can cancel what it schedules. Name another account.`,
    );
  }
  const count = registry?.genesisOperators.length ?? 0;
  if (registry !== undefined && BigInt(count) <= minSigners) cautions.push(noSpareOperator(count));
  return cautions;
}

function noSpareOperator(count: number): string {
  return (
    `GENESIS_OPERATORS names ${count} accounts, as many as the smallest set has: while one of them has left, or is jailed ` +
    "or slashed, no further epoch can be published, and 7 days after the last one all lanes stand still. Nobody else can " +
    "take its place before core nodes open (CORE_OPENS_AT). Name spare accounts: they may register at any time."
  );
}
