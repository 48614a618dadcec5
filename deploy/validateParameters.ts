import { validateApplications } from "./applications";
import { throwInvalid } from "./deploymentError";
import { isLocalChain, type DeploymentParameters } from "./parameters";
import { AccountRules } from "./parameters/accounts";
import { requireFollowable } from "./parameters/followerShare";
import { BSC_CHAIN_ID } from "./parameters/localChain";
import { validateGames } from "./parameters/games";
import { validateRollup } from "./parameters/layer2";
import { validateRevenue } from "./parameters/staking";
import { validateToken } from "./parameters/token";
import { SAFE_ADMISSION_BPS, validateRegistry, validateNodeTerms, validateDelegation } from "./parameters/validators";

const MIN_LIVE_SIGNERS = 4n;

/** Throws if the parameters would make the deployment unusable or, on a live network, insecure. */
export function validateParameters(parameters: DeploymentParameters, deployer: string): void {
  const { live, multisig, guardian, minSigners, genesis, registry, token, delegation, revenue, games, rollup } =
    parameters;
  const accounts = new AccountRules(deployer, live);
  accounts.requireSecretDeployer();
  accounts.require("MULTISIG", multisig);
  accounts.require("GUARDIAN", guardian);
  accounts.require("SECURITY_COUNCIL", parameters.council);
  requireSeparatePowers(parameters);
  if (live && minSigners < MIN_LIVE_SIGNERS) {
    throwInvalid(
      "MIN_SIGNERS",
      `must be at least ${MIN_LIVE_SIGNERS} to tolerate one faulty signer, but is ${minSigners}.`,
    );
  }
  if (registry === undefined) {
    if (genesis.epoch === 0n) {
      throwInvalid("GENESIS_EPOCH", "must not be 0 on a remote chain. Set it to the home chain's current epoch.");
    }
    const size = BigInt(genesis.signers.length);
    if (size < minSigners) {
      throwInvalid(
        "GENESIS_SIGNERS",
        `lists ${size} signers, but MIN_SIGNERS requires ${minSigners}. Use the home chain's current signer set.`,
      );
    }
    for (const signer of genesis.signers) accounts.requireSecret("GENESIS_SIGNERS", signer);
  } else {
    if (genesis.epoch !== 0n) {
      throwInvalid("GENESIS_EPOCH", "must not be set on the home chain, where the validator registry creates epoch 1.");
    }
    validateRegistry(registry, minSigners, accounts);
    validateNodeTerms(registry.nodes, parameters.chainId);
  }
  if ((token === undefined) !== (registry === undefined)) {
    throwInvalid("HOME_CHAIN", "COS and the validator registry must be deployed together.");
  }
  if ((delegation === undefined) !== (registry === undefined)) {
    throwInvalid("HOME_CHAIN", "delegation and COS must be deployed together.");
  }
  if ((revenue === undefined) !== (token === undefined)) {
    throwInvalid("HOME_CHAIN", "revenue sharing and COS must be deployed together.");
  }
  if ((games === undefined) !== (revenue === undefined)) {
    throwInvalid("HOME_CHAIN", "games and revenue sharing must be deployed together.");
  }
  if ((rollup === undefined) !== (games === undefined)) {
    throwInvalid("HOME_CHAIN", "the rollup and games must be deployed together.");
  }
  validateApplications(Object.keys(parameters.apps), registry !== undefined);
  if (delegation !== undefined) validateDelegation(delegation, accounts);
  if (token !== undefined) validateToken(token, accounts);
  if (games !== undefined) validateGames(games, live);
  if (revenue !== undefined) validateRevenue(revenue);
  if (rollup !== undefined) validateRollup(rollup, accounts);
  if (rollup !== undefined && !isLocalChain(parameters.chainId)) requireFollowable(rollup.rates);
  const reached = new Set<bigint>();
  for (const { chainId } of parameters.lanes) {
    if (chainId === parameters.chainId) {
      throwInvalid("LANES", `cannot include chain ${chainId}, because that is the chain being deployed.`);
    }
    if (reached.has(chainId)) throwInvalid("LANES", `lists chain ${chainId} twice. Each chain can have only one lane.`);
    reached.add(chainId);
  }
}

/**
 * Returns the accounts that are meant to check each other but are the same, each as the setting to change and the
 * consequence.
 */
function sharedPowers({ multisig, guardian, council }: DeploymentParameters): readonly (readonly [string, string])[] {
  const sameAs = (key: string, account: string, consequence: string): string =>
    `is the same account as ${key}, ${account}, so ${consequence}. Use a separate account.`;
  const pairs = [
    [
      "GUARDIAN",
      guardian,
      "MULTISIG",
      multisig,
      "no independent account can cancel the multisig's calls in an emergency",
    ],
    ["SECURITY_COUNCIL", council, "MULTISIG", multisig, "nobody can stop a stolen multisig"],
    ["SECURITY_COUNCIL", council, "GUARDIAN", guardian, "its thief can keep the lanes paused for two years"],
  ] as const;
  return pairs
    .filter(([, account, , other]) => account === other)
    .map(([key, account, otherKey, , consequence]) => [key, sameAs(otherKey, account, consequence)] as const);
}

/** On BSC's mainnet, rejects the shortcuts that a test network may take with the administrators' accounts. */
function requireSeparatePowers(parameters: DeploymentParameters): void {
  if (parameters.chainId !== BSC_CHAIN_ID) return;
  if (parameters.allowEoaMultisig) {
    throwInvalid("ALLOW_EOA_MULTISIG", "must be false on BSC's mainnet, where no single key may hold the roles.");
  }
  for (const [key, problem] of sharedPowers(parameters)) throwInvalid(key, problem);
}

/** Returns warnings for a live deployment, about settings that may be intentional but are risky. */
export function cautionsOf(parameters: DeploymentParameters): readonly string[] {
  const { live, registry, minSigners } = parameters;
  if (!live) return [];
  const cautions = sharedPowers(parameters).map(([key, problem]) => `${key} ${problem}`);
  const count = registry?.genesisOperators.length ?? 0;
  if (registry !== undefined && BigInt(count) <= minSigners) cautions.push(noSpareOperator(count));
  if (registry !== undefined && registry.admissionBps < SAFE_ADMISSION_BPS) {
    cautions.push(lowAdmissionThreshold(registry.admissionBps));
  }
  return cautions;
}

function lowAdmissionThreshold(bps: bigint): string {
  const share = bps === 5_000n ? "one half" : `${Number(bps) / 100}%`;
  return (
    `ADMISSION_BPS is ${bps}, which lowers the bridge's security from two thirds of the validators to ${share}. ` +
    "Any larger group can admit its own accounts until it has a quorum, and then forge messages. The value cannot " +
    `be changed later. Use ${SAFE_ADMISSION_BPS} or more.`
  );
}

function noSpareOperator(count: number): string {
  return (
    `GENESIS_OPERATORS lists only ${count} accounts, the minimum size of the signer set. If one leaves, or is jailed ` +
    "or slashed, no new epoch can be published, and all lanes stop 7 days after the last one. Nobody can " +
    "replace it until core nodes open to everyone (CORE_OPENS_AT). Add spare accounts, which the others can admit later."
  );
}
