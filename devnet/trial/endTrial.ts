import { rm } from "node:fs/promises";
import { relative } from "node:path";
import { formatEther, type Provider, type Wallet } from "ethers";
import { DeploymentError } from "../../deploy/deploymentError";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { nodeErrorOf } from "../../sdk/chain/rpcErrors";
import { providerOf } from "../../sdk/chain/sendAndConfirm";
import { awaitFinality } from "../../deploy/transactions/transactions";
import { loadTrialAccounts, walletsOf } from "../../deploy/trial/trialAccounts";
import type { TrialPaths } from "../../deploy/trial/trialNetwork";
import { programCommand } from "../../runtime/hints";
import { say } from "../say";
import { connectTestnet, gasPriceOf } from "./testnet";
import { TrialSenders, type SenderOptions } from "./trialSenders";
import { describeGasPrice } from "./watchTrial";
import { contractName } from "../../sdk/receivers/contractName";
import { findLoss } from "../../sdk/receivers/receiverRule";
import { describeLoss } from "../../sdk/receivers/requireReceiver";

export interface EndOptions {
  readonly paths: TrialPaths;
  /** The RPC URLs of the testnet. */
  readonly urls: readonly string[];
  /** The address that receives the funds. */
  readonly to: string;
  /** The highest gas price to pay, in wei. */
  readonly maxGasPrice: bigint;
  /** The values of `--nonce`. */
  readonly nonces: readonly number[];
}

/** The contracts that keep tBNB after a trial has ended, and why. */
const HOLDERS = [
  ["NodeStaking", "stakes, which are locked for two years"],
  ["Rollup", "the sequencer's bond and the fees of deposits"],
  ["RollupVault", "deposits on layer 2"],
  ["Gateway", "delivery fees"],
] as const;

/**
 * Sends the balances of all the trial's accounts to `to`, reports what stays in the contracts, and deletes the trial's
 * data and deployment file. It needs only the trial key, which it keeps. Running it again continues where it stopped.
 * @throws `DeploymentError` if gas costs too much or a transfer does not succeed. Nothing is then deleted.
 */
export async function endTrial(
  { paths, urls, to, maxGasPrice, nonces }: EndOptions,
  signal: AbortSignal,
): Promise<void> {
  const provider = await connectTestnet(urls, signal);
  const accounts = await loadTrialAccounts(paths, provider);
  const wallets = walletsOf(accounts);
  const own = [...wallets, ...accounts.validators.map(({ signer }) => signer)];
  if (own.some(({ address }) => address === to)) {
    throw new DeploymentError(`--to ${to} is one of the trial's own accounts. Use the address of your wallet.`);
  }
  const loss = await findLoss(to, { chain: provider, nameOf: contractName });
  if (loss !== undefined) {
    throw new DeploymentError(`--to ${to} is ${describeLoss(loss)}. Use the address of your wallet.`);
  }
  const gasPrice = await gasPriceOf(provider);
  if (gasPrice > maxGasPrice) throw new DeploymentError(describeGasPrice(gasPrice, maxGasPrice));
  const returned = await returnFunds(wallets, to, { maxGasPrice, nonces, say });
  await awaitFinality(provider, { say });
  say(`Returned ${formatEther(returned)} tBNB to ${to}.`);
  await reportRemains(paths, provider);
  await rm(paths.data, { recursive: true, force: true });
  await rm(paths.deployment, { force: true });
  say(`Deleted the trial's data. Its key remains in ${relative(".", paths.keystore)}, and a new trial will use it.`);
}

/**
 * Sends the balances of these accounts to `to`, and returns their total in wei.
 *
 * A transfer of a whole balance leaves nothing for a higher fee, so it offers the maximum price at once. A run with a
 * higher maximum counts as another command, which replaces a stuck transfer with a smaller one.
 */
export async function returnFunds(
  wallets: readonly Wallet[],
  to: string,
  options: Omit<SenderOptions, "command" | "gasPrice">,
): Promise<bigint> {
  const gasPrice = options.maxGasPrice;
  const command = { line: `${programCommand("trial", "end")} --to ${to}`, identity: `trial end ${to} ${gasPrice}` };
  const senders = new TrialSenders({ ...options, command, gasPrice });
  let returned = 0n;
  for (const wallet of wallets) returned += await sweep(wallet, to, senders);
  return returned;
}

/** Sends an account's whole balance, less the gas. Returns the amount in wei, which is 0 if the gas would cost more. */
async function sweep(wallet: Wallet, to: string, senders: TrialSenders): Promise<bigint> {
  const provider = providerOf(wallet);
  await senders.open(wallet);
  const balance = await provider.getBalance(wallet);
  if (balance === 0n) return 0n;
  const gasLimit = await provider.estimateGas({ from: wallet.address, to, value: 1n }).catch((error: unknown) => {
    throw new DeploymentError(`Cannot send tBNB to ${to} (${nodeErrorOf(error).message}). Check --to.`, {
      cause: error,
    });
  });
  const value = balance - gasLimit * senders.options.gasPrice;
  if (value <= 0n) return 0n;
  await senders.send(wallet, `Emptying ${wallet.address}`, { to, value, gasLimit });
  return value;
}

async function reportRemains({ deployment }: TrialPaths, provider: Provider): Promise<void> {
  const deploymentFile = await fileDeploymentStore(deployment)
    .load()
    .catch(() => undefined);
  if (deploymentFile === undefined) return say("Any stakes, bond and layer 2 deposits stay in the trial's contracts.");
  for (const [name, reason] of HOLDERS) {
    const address = deploymentFile.contracts[name]?.address;
    const balance = address === undefined ? 0n : await provider.getBalance(address);
    if (balance > 0n) say(`${formatEther(balance)} tBNB stays in ${name} at ${address}: ${reason}.`);
  }
}
