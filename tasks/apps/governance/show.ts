import { ZeroAddress, formatEther } from "ethers";
import { task } from "hardhat/config";
import { formatTime } from "../../explain";
import { missingLogs, openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withSessionParams, type HistoryArgs } from "../../taskParams";
import { SHOWN_DIGITS, formatCalls, findProposal, openGovernor, proposalsOf } from "./proposals";

export interface ShownProposal {
  readonly id: bigint;
  readonly state: string;
  /** Written by the proposer, and not verified. */
  readonly description: string;
  readonly calls: readonly object[];
}

withSessionParams(
  task("govern:show", "Lists the recent proposals, or shows one with its calls and its tally"),
  "proposals",
)
  .addOptionalParam("proposal", "Proposal ID, or its first digits")
  .addFlag(
    "all",
    "List all proposals since the deployment with their full IDs, instead of those that can still be live",
  )
  .setAction(async (args: HistoryArgs & { readonly proposal?: string }, hre): Promise<readonly ShownProposal[]> => {
    const session = await openSession(hre, args);
    const governed = await openGovernor(session);
    const one = args.proposal === undefined ? undefined : await findProposal(session, governed, args.proposal);
    const shown: ShownProposal[] = [];
    const search = one === undefined ? await proposalsOf(session, governed, args.all) : undefined;
    const digits = args.all === true ? undefined : SHOWN_DIGITS;
    for (const proposal of one === undefined ? (search?.proposals ?? []) : [one]) {
      const state = await governed.governance.state(proposal.id);
      shown.push({ id: proposal.id, state, description: proposal.text, calls: proposal.calls });
      const [title = ""] = proposal.text.split("\n");
      session.say(`${String(proposal.id).slice(0, digits)}  ${state}  ${title.slice(0, 80)}`);
    }
    if (search?.failure !== undefined) {
      throw new TaskError(`Older proposals may be missing, because ${missingLogs(session, search)}.`);
    }
    if (shown.length === 0) {
      session.say(
        args.all === true ? "There are no proposals." : "There are no recent proposals. Add --all to list older ones.",
      );
    }
    if (one === undefined) return shown;
    const { id, calls, text } = one;
    const { votes, snapshot, deadline, eta } = await governed.governance.status(id);
    const [against, inFavour, abstain] = [votes.against, votes.for, votes.abstain].map(formatEther);
    const [from, until] = [snapshot, deadline].map(formatTime);
    const { quorum } = await governed.governance.rules();
    session.say(`Description (written by the proposer and not verified):\n${text.replace(/^/gm, "  > ")}`);
    session.say(`Calls:\n${await formatCalls(session, governed.deploymentFile, calls)}`);
    session.say(`vote from ${from} until ${until}${eta === 0n ? "" : `; execution from ${formatTime(eta)}`}`);
    session.say(`${inFavour} COS for, ${against} against, ${abstain} abstain; the quorum is ${formatEther(quorum)}`);
    if (await governed.governance.canCancel(id, ZeroAddress)) {
      session.say("The proposer is below the threshold, so anyone can cancel this proposal with govern:cancel.");
    }
    return shown.map((proposal) => ({ ...proposal, votes, quorum, snapshot, deadline, eta }));
  });
