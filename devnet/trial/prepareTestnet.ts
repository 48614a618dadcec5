import type { TrialAccounts } from "../../deploy/trial/trialAccounts";
import type { Rotation } from "../../protocol/crosschain/header";
import { fundAccounts } from "./trialFunds";
import type { TrialSenders } from "./trialSenders";
import { currentEpoch, registerValidator, type HomeContracts } from "./trialValidators";

/**
 * Settles what an earlier run has left pending, funds the trial's accounts, registers its validators and publishes
 * their epoch, as far as each is still needed. Returns the validators' public URLs and the current epoch.
 */
export async function prepareTestnet(
  contracts: HomeContracts,
  accounts: TrialAccounts,
  senders: TrialSenders,
  hasSite: boolean,
): Promise<{ readonly publicUrls: readonly string[]; readonly epoch: Rotation }> {
  const { deployer, multisig, validators } = accounts;
  for (const wallet of [deployer, multisig, ...validators.map(({ owner }) => owner)]) await senders.open(wallet);
  await fundAccounts(accounts, senders, hasSite);
  const publicUrls = await Promise.all(validators.map((validator) => registerValidator(contracts, validator, senders)));
  const epoch = await currentEpoch(contracts.validatorRegistry, deployer, senders);
  senders.options.say(`${validators.length} validators are registered. Epoch ${epoch.epoch} is published.`);
  return { publicUrls, epoch };
}
