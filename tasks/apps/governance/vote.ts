import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { SUPPORTS, voteParams } from "../../../protocol/apps/governance/proposal";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { formatCalls, findProposal, openGovernor, stateOf } from "./proposals";

interface VoteArgs extends CommonArgs {
  readonly proposal: string;
  readonly choice: string;
  readonly reason: string;
}

withCommonParams(
  task(
    "govern:vote",
    "Votes on a proposal with all of the sender's voting power: staked COS, validator pool and delegations",
  ),
)
  .addParam("proposal", "Proposal ID, as printed by govern:show")
  .addParam("choice", "Your vote: for, against or abstain")
  .addOptionalParam("reason", "Reason for the vote. It is permanently public", "")
  .setAction(async (args: VoteArgs, hre): Promise<bigint> => {
    const support = SUPPORTS.findIndex((name) => name === args.choice);
    if (support < 0) throw new TaskError(`--choice ${args.choice}: expected for, against or abstain.`);
    const session = await openSession(hre, args);
    const governed = await openGovernor(session);
    const proposal = await findProposal(session, governed, args.proposal);
    const [{ governor, id }, state] = [proposal, await stateOf(session, proposal)];
    if (state !== "active")
      throw new TaskError(`Cannot vote because this proposal is ${state}. Run govern:show to see its voting period.`);
    const [{ address }, snapshot] = [await session.signer(), await governor.proposalSnapshot(id)];
    const next = { blockTag: session.live ? "latest" : "pending" };
    const validators: string[] = [];
    for (const validator of (await governed.validatorRegistry?.operators()) ?? []) {
      const bond = await governed.delegation?.pastDelegationOf(validator, address, snapshot, next);
      if (validator !== address && bond !== 0n) validators.push(validator);
    }
    const params = voteParams(validators);
    const { overridden } = await governor.ballotOf(id, address);
    const weight = (await governor.getVotesWithParams(address, snapshot, params, next)) - overridden;
    const data = governor.interface.encodeFunctionData("castVoteWithReasonAndParams", [
      id,
      support,
      args.reason,
      params,
    ]);
    const calls = await formatCalls(session, governed.deploymentFile, proposal.calls);
    const what = `Vote "${args.choice}" with ${formatEther(weight)} COS on:\n${calls}`;
    await submit(session, what, { to: `${governor.target}`, data });
    return weight;
  });
