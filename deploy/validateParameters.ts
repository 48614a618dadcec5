import { BSC_CHAIN_ID, isLocalChain, isTestChain } from "../protocol/chains";
import { counted } from "../protocol/counted";
import { validateApplications } from "./applications";
import { LIVE_DELAYS, type DeploymentParameters } from "./parameters";
import { AccountRules } from "./parameters/accounts";
import { requireFollowable, savedBenchmarks } from "./parameters/followerShare";
import { withoutInherited } from "./parameters/inheritedValues";
import { validateGames } from "./parameters/games";
import { validateRollup } from "./parameters/layer2";
import { Problems, type Report } from "./parameters/problems";
import { validateRevenue } from "./parameters/staking";
import { validateToken } from "./parameters/token";
import { SAFE_ADMISSION_BPS, validateRegistry, validateNodeTerms, validateDelegation } from "./parameters/validators";

const MIN_LIVE_SIGNERS = 4n;

/**
 * Checks whether the parameters would make the deployment unusable or, on a live network, insecure.
 *
 * @throws DeploymentError with a line for each problem.
 */
export function validateParameters(parameters: DeploymentParameters, deployer: string): void {
  const problems = new Problems();
  const report = withoutInherited(problems.invalid, parameters);
  applyRules(parameters, new AccountRules(deployer, parameters.live, report));
  problems.throwIfAny();
}

/** Applies the rules of {@link validateParameters}, and passes each problem to `accounts.report`. */
export function applyRules(parameters: DeploymentParameters, accounts: AccountRules): void {
  const { live, chainId, registry, token, delegation, revenue, games, rollup } = parameters;
  const { report } = accounts;
  accounts.requireSecretDeployer();
  accounts.require("MULTISIG", parameters.multisig);
  accounts.require("GUARDIAN", parameters.guardian);
  accounts.require("SECURITY_COUNCIL", parameters.council);
  requireSeparatePowers(parameters, report);
  requireLiveDelays(parameters, report);
  validateSigners(parameters, accounts);
  requireWholeHomeChain(parameters, report);
  validateApplications(Object.keys(parameters.apps), registry !== undefined, report);
  if (registry !== undefined) validateNodeTerms(registry.nodes, chainId, report);
  if (delegation !== undefined) validateDelegation(delegation, accounts);
  if (token !== undefined) validateToken(token, accounts, report);
  if (games !== undefined) validateGames(games, live, report);
  if (revenue !== undefined) validateRevenue(revenue, report);
  if (rollup !== undefined) validateRollup(rollup, accounts, report);
  if (rollup !== undefined && !isLocalChain(chainId)) requireFollowable(rollup.rates, savedBenchmarks(), report);
  validateLanes(parameters, report);
}

/** Only a chain whose tokens have no value may shorten the time that users have to react to an admin's call. */
function requireLiveDelays({ live, chainId, delays }: DeploymentParameters, report: Report): void {
  if (!live || isTestChain(chainId)) return;
  for (const name of ["admin", "lanes", "timelock"] as const) {
    if (delays[name] >= LIVE_DELAYS[name]) continue;
    report(
      `delays.${name}`,
      `must be at least ${LIVE_DELAYS[name]} seconds on chain ${chainId}, which is not a test chain, but is ` +
        `${delays[name]}.`,
    );
  }
}

/** Validates the first signer set, which comes from the registry on the home chain and is copied on a remote chain. */
function validateSigners({ live, minSigners, genesis, registry }: DeploymentParameters, accounts: AccountRules): void {
  const { report } = accounts;
  const isTooLow = live && minSigners < MIN_LIVE_SIGNERS;
  if (isTooLow) {
    report("MIN_SIGNERS", `must be at least ${MIN_LIVE_SIGNERS} to tolerate one faulty signer, but is ${minSigners}.`);
  }
  const needed = isTooLow ? MIN_LIVE_SIGNERS : minSigners;
  if (registry !== undefined) {
    if (genesis.epoch !== 0n) {
      report("GENESIS_EPOCH", "must not be set on the home chain, where the validator registry creates epoch 1.");
    }
    validateRegistry(registry, needed, accounts, report);
    return;
  }
  const { epoch, signers } = genesis;
  const remedy = "Use the home chain's current signer set.";
  if (epoch === 0n) {
    report("GENESIS_EPOCH", "must not be 0 on a remote chain. Set it to the home chain's current epoch.");
  }
  if (signers.length < needed) {
    report(
      "GENESIS_SIGNERS",
      `lists ${counted(signers.length, "signer")}, but a signer set needs at least ${needed} (MIN_SIGNERS). ${remedy}`,
    );
  }
  if (new Set(signers).size !== signers.length) report("GENESIS_SIGNERS", `lists the same signer twice. ${remedy}`);
  for (const signer of signers) accounts.requireSecret("GENESIS_SIGNERS", signer);
}

function requireWholeHomeChain(parameters: DeploymentParameters, report: Report): void {
  const { registry, token, delegation, revenue, games, rollup } = parameters;
  const parts = [registry, token, delegation, revenue, games, rollup];
  if (parts.every((part) => (part === undefined) === (registry === undefined))) return;
  report(
    "HOME_CHAIN",
    "the validator registry, COS, delegation, revenue sharing, games and the rollup must be deployed together.",
  );
}

function validateLanes({ chainId: own, lanes }: DeploymentParameters, report: Report): void {
  const reached = new Set<bigint>();
  for (const { chainId } of lanes) {
    if (chainId === own) report("LANES", `cannot include chain ${chainId}, because that is the chain being deployed.`);
    if (reached.has(chainId)) report("LANES", `lists chain ${chainId} twice. Each chain can have only one lane.`);
    reached.add(chainId);
  }
}

/**
 * Returns the accounts that are meant to check each other but are the same, each as the setting to change and the
 * consequence.
 */
function sharedPowers({ multisig, guardian, council }: DeploymentParameters): readonly Risk[] {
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
function requireSeparatePowers(parameters: DeploymentParameters, report: Report): void {
  if (parameters.chainId !== BSC_CHAIN_ID) return;
  if (parameters.allowEoaMultisig) {
    report("ALLOW_EOA_MULTISIG", "must be false on BSC's mainnet, where no single key may hold the roles.");
  }
  for (const [key, problem] of sharedPowers(parameters)) report(key, problem);
}

/** A setting that weakens a live deployment, and the consequence. */
type Risk = readonly [key: string, problem: string];

/**
 * Applies the rules for a deployment that has no contracts yet. An existing one can no longer change these settings, so
 * it only gets {@link cautionsOf}.
 */
export function applyLaunchRules(parameters: DeploymentParameters, report: Report): void {
  const { live, chainId, allowEoaMultisig } = parameters;
  if (!live) return;
  // Any other chain may hold real funds, unless `ALLOW_EOA_MULTISIG` declares it a test network.
  const isForTests = isTestChain(chainId) || (allowEoaMultisig && chainId !== BSC_CHAIN_ID);
  const risks = isForTests ? admissionRisks(parameters) : risksOf(parameters);
  for (const [key, problem] of risks) report(key, problem, [key]);
}

/** Returns warnings about the risky settings of a test network, or of a live deployment that exists already. */
export function cautionsOf(parameters: DeploymentParameters): readonly string[] {
  return parameters.live ? risksOf(parameters).map(([key, problem]) => `${key} ${problem}`) : [];
}

function risksOf(parameters: DeploymentParameters): readonly Risk[] {
  return [...sharedPowers(parameters), ...operatorRisks(parameters), ...admissionRisks(parameters)];
}

function operatorRisks({ registry, minSigners }: DeploymentParameters): readonly Risk[] {
  if (registry === undefined || BigInt(registry.genesisOperators.length) !== minSigners) return [];
  return [["GENESIS_OPERATORS", noSpareOperator(registry.genesisOperators.length)]];
}

function admissionRisks({ registry }: DeploymentParameters): readonly Risk[] {
  if (registry === undefined || registry.admissionBps >= SAFE_ADMISSION_BPS) return [];
  return [["ADMISSION_BPS", lowAdmissionThreshold(registry.admissionBps)]];
}

function lowAdmissionThreshold(bps: bigint): string {
  const share = bps === 5_000n ? "one half" : `${Number(bps) / 100}%`;
  return (
    `is ${bps}, which lowers the bridge's security from two thirds of the validators to ${share}. ` +
    "Any larger group can admit its own accounts until it has a quorum, and then forge messages. The value cannot " +
    `be changed later. Use ${SAFE_ADMISSION_BPS} or more.`
  );
}

function noSpareOperator(count: number): string {
  return (
    `lists only ${counted(count, "account")}, the minimum size of the signer set. If one leaves, or is jailed ` +
    "or slashed, no new epoch can be published, and all lanes stop 7 days after the last one. Nobody can " +
    "replace it until core nodes open to everyone (CORE_OPENS_AT). Add spare accounts, which the others can admit later."
  );
}
