import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import { Wallet, id, parseEther } from "ethers";
import type { DelegatorCrowdMock } from "../../../typechain-types";
import { MAX_YEARLY_BPS } from "../../../deploy/parameters/staking";
import { deploy } from "../../../test/support/contracts/crosschain";
import { DAY, actions, cos, deployDelegation, type Account } from "../../../test/support/contracts/delegation";
import { CURVE, gasOf, type GasReport } from "../receipts";

/** Number of delegations that the mock contract creates per transaction, to fill a pool with delegators. */
const CROWD = 80;
const MAX_ACTIVE_VALIDATORS = 21;
/** Maximum number of validators that a settlement pays after they have left the active set. */
const DEPARTED = 42;

/**
 * Measures the gas of delegating COS. `delegate` is an account's first delegation to a validator that has other
 * delegators, has been slashed and has earned rewards, so every storage slot of the position is written for the first
 * time. `delegateExactApproval` uses an approval of the exact amount, and `delegateAgain` is a second delegation.
 */
export async function delegationGas(): Promise<GasReport> {
  const fixture = await deployDelegation(MAX_YEARLY_BPS);
  const { delegation, token, address, registry, vault, validators, delegators } = fixture;
  const { delegate, undelegate, withdraw, claim, slash, fund, updateActiveSet } = actions(fixture);
  const [validator, other] = validators as [Account, Account];
  const [first, second, probe] = delegators as [Account, Account, Account];
  const crowd = await deploy<DelegatorCrowdMock>("DelegatorCrowdMock");
  await token.connect(vault.signer).transfer(await crowd.getAddress(), cos(20_000));

  let epoch = BigInt(await time.latest()) / DAY;
  const settle = async (signed: readonly string[], proposer: string): Promise<number> => {
    epoch += 1n;
    await time.setNextBlockTimestamp((epoch + 1n) * DAY);
    return gasOf(delegation.connect(registry.signer).settle(epoch, proposer, [...signed], []));
  };
  await fund(cos(100_000_000), BigInt(await time.latest()) + 20_000n * DAY);
  const gas: Record<string, number | Record<string, number>> = {};
  gas.delegateFirstEver = await gasOf(delegate(validator, validator, cos(1_000)));
  await delegate(probe, validator, cos(100));
  await slash(validator, 1n);
  await settle([validator.address], validator.address);

  await claim(probe, validator);

  gas.delegate = await gasOf(delegate(first, validator, cos(100)));
  await token.connect(second.signer).approve(address, cos(100));
  gas.delegateExactApproval = await gasOf(delegate(second, validator, cos(100)));
  await settle([validator.address], validator.address);
  gas.delegateAgain = await gasOf(delegate(first, validator, cos(100)));
  gas.undelegate = await gasOf(undelegate(first, validator, cos(50)));
  await time.increase(15n * DAY);
  gas.withdrawUnbonded = await gasOf(withdraw(first, validator, 0));
  epoch = BigInt(await time.latest()) / DAY;

  const byDelegators: Record<string, number> = {};
  const byEpochs: Record<string, number> = {};
  const slashByDelegators: Record<string, number> = {};
  const settleByDelegators: Record<string, number> = {};
  let joined = 0;
  for (const size of CURVE) {
    while (joined < size) {
      const count = Math.min(CROWD, size - joined);
      await crowd.join(address, validator.address, cos(1), count, { gasLimit: 29_000_000 });
      joined += count;
    }
    settleByDelegators[size] = await settle([validator.address], validator.address);
    byDelegators[size] = await gasOf(claim(probe, validator));
    slashByDelegators[size] = await gasOf(slash(validator, 1n));
  }
  await delegate(probe, other, cos(100));
  await settle([other.address], other.address);
  await claim(probe, other);
  for (const size of CURVE) {
    for (let settled = 0; settled < size; ++settled) await settle([other.address], other.address);
    byEpochs[size] = await gasOf(claim(probe, other));
  }
  gas.delegationClaimByDelegators = byDelegators;
  gas.delegationClaimByEpochs = byEpochs;
  gas.slashByDelegators = slashByDelegators;
  gas.settleByDelegators = settleByDelegators;

  // Settle a full active set of 21 validators, each of which has delegators and earns a commission.
  const wallets = Array.from(
    { length: MAX_ACTIVE_VALIDATORS + DEPARTED },
    (_, index) => new Wallet(id(`seat ${index}`), ethers.provider),
  );
  for (const wallet of wallets) {
    await setBalance(wallet.address, parseEther("1"));
    await delegation.connect(registry.signer).open(wallet.address, 3_000, 100, 1_000);
    await updateActiveSet(undefined, { signer: wallet, address: wallet.address });
    await delegate(probe, { signer: wallet, address: wallet.address }, cos(10));
  }
  const all = wallets.map((wallet) => wallet.address);
  const activeSet = all.slice(0, MAX_ACTIVE_VALIDATORS);
  gas.settle21First = await settle(activeSet, activeSet[0]!);
  gas.settle21 = await settle(activeSet, activeSet[0]!);
  // Add the maximum number of validators that have left the active set. Each is settled for the first time.
  for (const wallet of wallets.slice(MAX_ACTIVE_VALIDATORS)) {
    await updateActiveSet({ signer: wallet, address: wallet.address }, undefined);
  }
  gas.settle21AndDeparted = await settle(all, activeSet[0]!);
  return gas;
}
