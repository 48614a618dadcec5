import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { SUPPORTS } from "../../../protocol/apps/governance/proposal";
import { openSession, withExplainedErrors } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { formatCalls, findProposal, openGovernor } from "./proposals";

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
  "weight",
)
  .addParam("proposal", "Proposal ID, as printed by govern:show")
  .addParam("choice", "Your vote: for, against or abstain")
  .addOptionalParam("reason", "Reason for the vote. It is permanently public", "")
  .setAction(async (args: VoteArgs, hre): Promise<bigint> => {
    const choice = SUPPORTS.find((name) => name === args.choice);
    if (choice === undefined) throw new TaskError(`--choice ${args.choice}: expected for, against or abstain.`);
    const session = await openSession(hre, args);
    const governed = await openGovernor(session);
    const proposal = await findProposal(session, governed, args.proposal);
    const { governance } = governed;
    const state = await governance.state(proposal.id);
    if (state !== "active") {
      throw new TaskError(`Cannot vote because this proposal is ${state}. Run govern:show to see its voting period.`);
    }
    const { address } = await session.signer();
    const call = await withExplainedErrors(session, () =>
      governance.prepareVote(address, proposal.id, choice, args.reason),
    );
    const calls = await formatCalls(session, governed.deploymentFile, proposal.calls);
    const what = `Vote "${args.choice}" with ${formatEther(call.weight)} COS on:\n${calls}`;
    await submit(session, what, call);
    return call.weight;
  });
