import { time } from "@nomicfoundation/hardhat-network-helpers";
import { MaxUint256, id as hashOf, type BaseContract, type Signer } from "ethers";
import { ethers } from "hardhat";
import { GOVERNANCE } from "../../../deploy/apps/governance";
import { GUARDIAN_ROLE, PARAMETERS_ROLE } from "../../../deploy/roles/roles";
import { callArguments, proposalIdOf, voteParams, type ProposalCall } from "../../../protocol/apps/governance/proposal";
import type { StakeGovernor } from "../../../typechain-types";
import { DAY, cos, deployDelegation, type Account } from "./delegation";
import { UNCAPPED_BPS } from "./token";

export const millions = (count: number): bigint => cos(count * 1_000_000);

/**
 * Deploys the governor with the live rules, on real staking contracts. It has the role for `Delegation.setTreasury`.
 * Four validators and six delegators have 10 M COS each, and nothing is locked.
 */
export async function deployGovernor() {
  const fixture = await deployDelegation();
  const { manager, token, delegation, timelock: guardian } = fixture;
  const terms = { minimum: cos(1), cooldownSeconds: 7n * DAY, termSeconds: [0, 90n * DAY], maxYearlyBps: UNCAPPED_BPS };
  const cosPool = await ethers.deployContract("COSStaking", [token, manager, terms]);
  const parts = [manager, cosPool, delegation, await ethers.deployContract("VestingFactory")] as const;
  const governor = await ethers.deployContract("StakeGovernor", [...parts, GOVERNANCE]);
  const { selector } = delegation.interface.getFunction("setTreasury");
  await manager.setTargetFunctionRole(delegation, [selector], PARAMETERS_ROLE);
  await manager.setRoleGuardian(PARAMETERS_ROLE, GUARDIAN_ROLE);
  await manager.grantRole(GUARDIAN_ROLE, guardian.address, 0);
  await manager.grantRole(PARAMETERS_ROLE, governor, 2n * DAY);
  for (const { signer } of [...fixture.validators, ...fixture.delegators]) {
    await token.connect(signer).approve(cosPool, MaxUint256);
  }
  return { ...fixture, guardian, cosPool, parts, governor };
}

export const callTo = ({ target, interface: abi }: BaseContract, method: string, ...args: unknown[]): ProposalCall => ({
  to: `${target}`,
  value: "0",
  data: abi.encodeFunctionData(method, args),
});

/** Makes a proposal, and returns it with its further steps. */
export async function propose(governor: StakeGovernor, by: Signer, calls: readonly ProposalCall[], text = "why") {
  const sent = await governor.connect(by).propose(...callArguments(calls), text);
  const id = proposalIdOf(calls, hashOf(text));
  const args = [...callArguments(calls), hashOf(text)] as const;
  return {
    sent,
    id,
    args,
    /** Moves the clock to the snapshot, so that the next block is the first of the vote. */
    open: async () => time.increaseTo(await governor.proposalSnapshot(id)),
    close: async () => time.increaseTo((await governor.proposalDeadline(id)) + 1n),
    vote({ signer }: Pick<Account, "signer">, support: number, ...validators: Account[]) {
      const params = voteParams(validators.map(({ address }) => address));
      return governor.connect(signer).castVoteWithReasonAndParams(id, support, "", params);
    },
  };
}
