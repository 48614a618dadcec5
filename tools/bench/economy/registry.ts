import { time } from "@nomicfoundation/hardhat-network-helpers";
import { INTERVAL, RENEW_AFTER, admit, deployFull, setBond } from "../../../test/support/contracts/validators";
import { gasOf, type GasReport } from "../receipts";

/**
 * Measures the gas of publishing an epoch for 21 validators, including the gateway update, both with one validator
 * replaced and with an unchanged set. Also measures entering a full active set by displacing its weakest validator.
 */
export async function registryGas(): Promise<GasReport> {
  const fixture = await deployFull();
  const { registry, others } = fixture;
  const challenger = others[0]!;
  await time.increase(RENEW_AFTER);
  const rotate21Unchanged = await gasOf(registry.publishEpoch());
  await admit(fixture, challenger);
  await setBond(fixture, challenger, 1_000n);
  const enterActiveSet = await gasOf(registry.enterActiveSet(challenger.address));
  await time.increase(INTERVAL);
  const rotate21 = await gasOf(registry.publishEpoch());
  return { rotate21, rotate21Unchanged, enterActiveSet };
}
