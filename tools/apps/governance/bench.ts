import { time } from "@nomicfoundation/hardhat-network-helpers";
import { toBeHex } from "ethers";
import { signedDescription } from "../../../protocol/apps/governance/proposal";
import type { Account } from "../../../test/support/contracts/delegation";
import { callTo, deployGovernor, millions, propose } from "../../../test/support/contracts/governance";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

const DESCRIPTION = "x".repeat(300);

/**
 * Measures the transaction gas of proposing and voting. Each vote is the first on its proposal and reaches the quorum,
 * which is the most expensive case.
 */
async function governanceGas(): Promise<GasReport> {
  const { governor, delegation, cosPool, validators, delegators } = await deployGovernor();
  const [validator] = validators as [Account];
  const [voter] = delegators as [Account];
  const three = validators.slice(1);
  for (const { address } of three) await delegation.connect(voter.signer).delegate(address, millions(2));
  await delegation.connect(validator.signer).delegate(validator.address, millions(6));
  for (const { signer } of [validator, voter]) await cosPool.connect(signer).pledge(0, millions(4), 0);
  await time.increase(await governor.votingDelay());
  const make = (treasury: number, proposer: Account) =>
    propose(
      governor,
      proposer.signer,
      [callTo(delegation, "setTreasury", toBeHex(treasury, 20))],
      signedDescription(DESCRIPTION, proposer.address),
    );
  const first = await make(1, validator);
  const second = await make(2, three[0]!);
  const third = await make(3, three[1]!);
  await third.open();
  return {
    governPropose: await gasOf(Promise.resolve(first.sent)),
    governVote: await gasOf(first.vote(validator, 1)),
    governOverrideThree: await gasOf(second.vote(voter, 1, ...three)),
    governFirstAbstentionOverThree: await gasOf(third.vote(voter, 2, ...three)),
  };
}

export const BENCH: AppBench = { game: [governanceGas] };
