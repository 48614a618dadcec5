import { parseEther } from "ethers";
import { defaultMinGasPrice } from "../../protocol/chains";
import { DAY, MINUTE } from "../../protocol/durations";
import { DeploymentError } from "../deploymentError";
import { liveParameters, type DeploymentParameters } from "../parameters";
import type { TrialAccounts } from "./trialAccounts";
import { RPC_SETTING, TRIAL_CHAIN_ID, TRIAL_NETWORK } from "./trialNetwork";

/** The balance that a new trial starts with, in wei. It pays for the deployment, the validators and a site. */
export const TRIAL_BUDGET = parseEther("0.05");

/**
 * The highest gas price that a trial's accounts pay by default, in wei. It is twice the testnet's minimum, which leaves
 * room to replace a stuck transaction.
 */
export const TRIAL_MAX_GAS_PRICE = 2n * defaultMinGasPrice(TRIAL_CHAIN_ID);

/** A validator's stake and the sequencer's bond, in wei. */
export const TRIAL_STAKE = parseEther("0.0001");
/** The number of blocks that a trial's transaction waits for. BSC finalizes a block as soon as it has a successor. */
export const TRIAL_CONFIRMATIONS = 2;

/** Throws a `DeploymentError` unless the chain is BSC's testnet. */
export function requireTrialChain(chainId: bigint): void {
  if (chainId === TRIAL_CHAIN_ID) return;
  throw new DeploymentError(
    `the RPC endpoint serves chain ${chainId}, but a trial runs only on BSC's testnet (chain ${TRIAL_CHAIN_ID}). ` +
      "Nothing was sent.",
    { key: RPC_SETTING },
  );
}

/**
 * Returns the parameters of a trial. They are those of a launch, except that one key controls every role, stakes are
 * tiny, and the delays are short. No file or environment variable can change them, or select them for another network.
 *
 * @param chainId The chain ID that the RPC endpoint reports.
 * @param start The Unix time of the trial's first deployment run. It starts the vesting and salts the addresses.
 * @throws `DeploymentError` on any chain but BSC's testnet.
 */
export function trialParameters(chainId: bigint, accounts: TrialAccounts, start: number): DeploymentParameters {
  requireTrialChain(chainId);
  const multisig = accounts.multisig.address;
  const launch = liveParameters(TRIAL_NETWORK, chainId, {
    MULTISIG: multisig,
    ALLOW_EOA_MULTISIG: "true",
    GUARDIAN: accounts.guardian.address,
    SECURITY_COUNCIL: accounts.council.address,
    GENESIS_OPERATORS: accounts.validators.map(({ owner }) => owner.address).join(","),
    CONTRIBUTORS: multisig,
    ADVISORS: multisig,
    INVESTORS: multisig,
    COS_START: `${start}`,
    DEPLOYMENT_SALT: `trial ${start}`,
    CELLULAR_PRICE: `${TRIAL_STAKE / 100n}`,
    SEQUENCER: accounts.sequencer.address,
    CHALLENGE_DAYS: "1",
    // The bond secures almost nothing, so the vault accepts little more than a trial's own funds.
    BNB_DEPOSIT_CAP: "1",
  });
  return {
    ...launch,
    // Opening a lane has no delay, because every start opens one.
    delays: { admin: MINUTE, timelock: MINUTE, lanes: 0n },
    confirmations: TRIAL_CONFIRMATIONS,
    // A rollup that has been overdue for this long can be frozen permanently, and a trial may rest for weeks.
    rollup: launch.rollup && { ...launch.rollup, openSeconds: 365n * DAY },
  };
}
