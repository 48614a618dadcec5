import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { relative } from "node:path";
import { formatEther, hexlify, randomBytes } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { fileDeploymentStore, type DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { pollFor } from "../../deploy/transactions/transactions";
import { withTrialLock } from "../../deploy/trial/runningTrial";
import { deriveTrialAccounts, loadTrialAccounts } from "../../deploy/trial/trialAccounts";
import { loadTrialDeployment, requireOwnDeployment } from "../../deploy/trial/trialDeployment";
import { requireTrialEndpoints } from "../../deploy/trial/trialEndpoints";
import { TRIAL_CHAIN_ID, TRIAL_NETWORK, trialPaths, type TrialPaths } from "../../deploy/trial/trialNetwork";
import { TRIAL_BUDGET, trialParameters } from "../../deploy/trial/trialParameters";
import { initKey } from "../../relayer/app/init/initKey";
import { programCommand } from "../../runtime/hints";
import { runDeployment } from "./runDeployment";
import { openSession, withExplainedErrors, type Session } from "../session";
import { namesAccount } from "../signers/accounts";
import { TaskError } from "../taskError";
import type { BuildArgs } from "../taskParams";
import { continueFromChain, submit } from "../transactions/submit";
import { currentDryRun, type DryRun } from "../dryRun/dryRun";
import { PreviewSigner } from "../dryRun/previewSigner";

const FAUCET = "https://www.bnbchain.org/en/testnet-faucet";
const FUNDING_POLL_MS = 2_000;
const FUNDING_TIMEOUT_MS = 3_600_000;

/**
 * Implements `deploy --network trial`. It probes the RPC endpoints, creates the trial key, waits for its funds, and
 * deploys the contracts with the trial's parameters. Running it again resumes where it stopped.
 */
export async function deployTrial(hre: HardhatRuntimeEnvironment, args: BuildArgs): Promise<DeploymentFile> {
  if (args.deployment !== undefined) {
    throw new TaskError(
      "A trial's deployment file cannot be moved with --deployment. Set TRIAL_ROOT to a folder instead.",
    );
  }
  const session = await openSession(hre, args);
  const paths = trialPaths(process.env);
  session.say("This is a trial on BSC testnet. One key on this machine controls everything.");
  return withExplainedErrors(session, async () => {
    const probing = requireTrialEndpoints(process.env, session.say, new AbortController().signal);
    await session.waitFor("the RPC endpoints", probing);
    const dryRun = currentDryRun();
    if (dryRun !== undefined) return previewTrial(session, dryRun, paths);
    const deploymentFile = await withTrialLock(paths, () => deployLocked(session, paths, args));
    session.say(`Next: ${programCommand("trial")}`);
    await session.said();
    return deploymentFile;
  });
}

/** Shows what is left of a trial's deployment. If there is no trial key yet, a random one stands in for it. */
async function previewTrial(session: Session, dryRun: DryRun, paths: TrialPaths): Promise<DeploymentFile> {
  const { provider } = session;
  const begun = await loadTrialDeployment(paths);
  const lacksKey = begun === undefined && !existsSync(paths.keystore);
  if (lacksKey) dryRun.addAction(`create the trial key ${relative(".", paths.keystore)}, so the addresses will differ`);
  const accounts = lacksKey ? deriveTrialAccounts(hexlify(randomBytes(32))) : await loadTrialAccounts(paths, provider);
  if (begun !== undefined) requireOwnDeployment(paths, begun, accounts);
  const { address } = accounts.deployer;
  const missing = begun?.trialStart === undefined ? TRIAL_BUDGET - (await provider.getBalance(address)) : 0n;
  if (missing > 0n) {
    const source = namesAccount(process.env) ? "your account" : `the faucet at ${FAUCET}`;
    dryRun.addAction(`need ${formatEther(missing)} tBNB for the trial key from ${source}`);
  }
  return runDeployment(session, {
    account: new PreviewSigner(address, provider, dryRun),
    parameters: trialParameters(session.chainId, accounts, begun?.trialStart ?? Number(await session.time())),
    isTrial: true,
    balance: missing > 0n ? TRIAL_BUDGET : undefined,
  });
}

async function deployLocked(session: Session, paths: TrialPaths, args: BuildArgs): Promise<DeploymentFile> {
  const begun = await loadTrialDeployment(paths);
  if (begun === undefined && !existsSync(paths.keystore)) {
    await initKey(paths.root, "trial");
    session.say(`Created the trial key ${relative(".", paths.keystore)}.`);
  }
  const accounts = await loadTrialAccounts(paths, session.provider);
  if (begun !== undefined) requireOwnDeployment(paths, begun, accounts);
  const deployer = accounts.deployer.address;
  let trialStart = begun?.trialStart;
  if (trialStart === undefined) {
    await awaitFunds(session, deployer);
    // Any databases belong to an earlier trial's contracts.
    await rm(paths.data, { recursive: true, force: true });
    trialStart = Number(await session.time());
    await fileDeploymentStore(paths.deployment).save({
      network: TRIAL_NETWORK,
      chainId: Number(TRIAL_CHAIN_ID),
      deployer,
      trialStart,
      contracts: {},
      lanes: [],
      handedOver: false,
    });
  }
  const parameters = trialParameters(session.chainId, accounts, trialStart);
  // The first transaction of a new trial is its funding, which another account sends.
  const nonce = begun?.trialStart === undefined ? undefined : args.nonce;
  return runDeployment(session, { account: accounts.deployer, parameters, nonce, isTrial: true });
}

/** Waits until the trial key holds the trial's budget. If the user has configured an account, offers to pay from it. */
async function awaitFunds(session: Session, address: string): Promise<void> {
  const { provider, say } = session;
  const readMissing = async (): Promise<bigint> => TRIAL_BUDGET - (await provider.getBalance(address));
  if ((await readMissing()) <= 0n) return;
  if (namesAccount(process.env)) {
    const hasPaid = await offerPayment(session, address, readMissing);
    if (hasPaid) return;
  }
  let announced: bigint | undefined;
  const isFunded = async (): Promise<true | undefined> => {
    const missing = await readMissing();
    if (missing <= 0n) return true;
    if (announced === undefined) say(`The faucet at ${FAUCET} gives out tBNB.`);
    if (missing !== announced) {
      say(`Send ${formatEther(missing)}${missing < TRIAL_BUDGET ? " more" : ""} tBNB to ${address}`);
    }
    announced = missing;
    return undefined;
  };
  await pollFor("the funds", isFunded, { say, pollMs: FUNDING_POLL_MS, timeoutMs: FUNDING_TIMEOUT_MS });
}

/** Returns true if the user's account has paid what was missing. Otherwise, prints why it has not. */
async function offerPayment(session: Session, to: string, readMissing: () => Promise<bigint>): Promise<boolean> {
  try {
    await continueFromChain(session);
    const value = await readMissing();
    if (value > 0n) {
      await submit(session, `Send ${formatEther(value)} tBNB to the trial key ${to}`, { to, data: "0x", value });
    }
    return true;
  } catch (error) {
    if (!(error instanceof TaskError)) throw error;
    session.say(error.message);
    return false;
  }
}
