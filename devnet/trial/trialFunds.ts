import { formatEther, parseEther, type Wallet } from "ethers";
import { DeploymentError } from "../../deploy/deploymentError";
import { providerOf } from "../../sdk/chain/sendAndConfirm";
import type { TrialAccounts } from "../../deploy/trial/trialAccounts";
import { TRIAL_STAKE } from "../../deploy/trial/trialParameters";
import { RESERVE_GAS } from "../../runtime/txManager/fees/gasLimit";
import { counted } from "../../protocol/counted";
import type { TrialSenders } from "./trialSenders";

/** The sponsor's limits in `site.yaml`, in tBNB. They cover five players who share one IP address. */
export const SPONSOR_LIMITS = { dailyGifts: 0.01, dailyGas: 0.001, maxFastWithdrawal: 0.005, ipPercent: 100 } as const;

/** An account is topped up to `target` when its balance is below `min`. Both are in wei. */
interface Budget {
  readonly name: string;
  readonly account: Wallet;
  readonly min: bigint;
  readonly target: bigint;
}

/** Covers staking and registering, or opening several lanes. */
const SETUP_GAS = 1_000_000n;

function budgetsOf(accounts: TrialAccounts, hasSite: boolean, maxGasPrice: bigint): readonly Budget[] {
  const setup = SETUP_GAS * maxGasPrice;
  const staking = TRIAL_STAKE + setup;
  // `doctor` requires this balance of an account that sends transactions.
  const reserve = RESERVE_GAS * maxGasPrice;
  const sending = { min: reserve + setup, target: 2n * reserve };
  const budgets = [
    { name: "the multisig", account: accounts.multisig, min: setup, target: 4n * setup },
    ...accounts.validators.flatMap(({ name, owner, sender }) => [
      { name: `the owner of ${name}`, account: owner, min: staking, target: 2n * staking },
      { name: `the sender of ${name}`, account: sender, ...sending },
    ]),
  ];
  if (!hasSite) return budgets;
  const { dailyGifts, maxFastWithdrawal } = SPONSOR_LIMITS;
  const sponsored = parseEther(`${dailyGifts}`) + parseEther(`${maxFastWithdrawal}`);
  return [
    ...budgets,
    // The sequencer spends only what exceeds its reserve on new games and transfers.
    {
      name: "the sequencer",
      account: accounts.sequencer,
      min: sending.min + reserve,
      target: TRIAL_STAKE + sending.target + reserve,
    },
    { name: "the sponsor", account: accounts.sponsor, min: sending.min, target: sponsored + sending.target },
  ];
}

/**
 * Tops up the trial's accounts from the trial key. It reads the balances first, so repeating it pays nothing twice.
 * @throws `DeploymentError` with the missing amount, before anything is sent, if the trial key cannot pay for all.
 */
export async function fundAccounts(accounts: TrialAccounts, senders: TrialSenders, hasSite: boolean): Promise<void> {
  const { gasPrice, maxGasPrice, say } = senders.options;
  const { deployer } = accounts;
  const provider = providerOf(deployer);
  const payments = [];
  for (const { name, account, min, target } of budgetsOf(accounts, hasSite, maxGasPrice)) {
    const balance = await provider.getBalance(account);
    if (balance >= min) continue;
    const gasLimit = await provider.estimateGas({ to: account.address });
    payments.push({ name, to: account.address, value: target - balance, gasLimit });
  }
  const sent = payments.reduce((sum, { value }) => sum + value, 0n);
  // The trial key also publishes the epochs and pays for messages.
  const gas = payments.reduce((sum, { gasLimit }) => sum + gasLimit, SETUP_GAS);
  const missing = sent + gas * gasPrice - (await provider.getBalance(deployer));
  if (missing > 0n) {
    throw new DeploymentError(
      `The trial key needs ${formatEther(missing)} tBNB more, so nothing was sent. Send at least that much to ` +
        `${deployer.address}, and run the command again.`,
    );
  }
  if (payments.length > 0) say(`Sending ${formatEther(sent)} tBNB to ${counted(payments.length, "account")}.`);
  for (const { name, ...payment } of payments) {
    await senders.send(deployer, `Funding ${name}`, payment);
  }
}
