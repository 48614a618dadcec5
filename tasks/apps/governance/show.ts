import { ZeroAddress, formatEther } from "ethers";
import { task } from "hardhat/config";
import { formatTime } from "../../explain";
import { openSession } from "../../session";
import { withSessionParams, type CommonArgs } from "../../taskParams";
import { formatCalls, findProposal, openGovernor, proposalsOf } from "./proposals";

/**
 * Number of leading digits of a proposal ID that the list shows. It is large enough that an attacker cannot find
 * another ID with the same prefix.
 */
const SHOWN_DIGITS = 32;

withSessionParams(task("govern:show", "Lists the proposals, or shows one with its calls and its tally"))
  .addOptionalParam("proposal", "Proposal ID, or its first digits")
  .setAction(async (args: CommonArgs & { readonly proposal?: string }, hre): Promise<readonly string[]> => {
    const session = await openSession(hre, args);
    const governed = await openGovernor(session);
    const one = args.proposal === undefined ? undefined : await findProposal(session, governed, args.proposal);
    const states: string[] = [];
    for (const proposal of one === undefined ? await proposalsOf(session, governed) : [one]) {
      states.push(await governed.governance.state(proposal.id));
      const [title = ""] = proposal.text.split("\n");
      session.say(`${String(proposal.id).slice(0, SHOWN_DIGITS)}  ${states.at(-1)}  ${title.slice(0, 80)}`);
    }
    if (states.length === 0) session.say("There are no proposals.");
    if (one === undefined) return states;
    const { id, calls, text } = one;
    const { votes, snapshot, deadline, eta } = await governed.governance.status(id);
    const [against, inFavour, abstain] = [votes.against, votes.for, votes.abstain].map(formatEther);
    const [from, until] = [snapshot, deadline].map(formatTime);
    const quorum = formatEther((await governed.governance.rules()).quorum);
    session.say(`Description (written by the proposer and not verified):\n${text.replace(/^/gm, "  > ")}`);
    session.say(`Calls:\n${await formatCalls(session, governed.deploymentFile, calls)}`);
    session.say(`vote from ${from} until ${until}${eta === 0n ? "" : `; execution from ${formatTime(eta)}`}`);
    session.say(`${inFavour} COS for, ${against} against, ${abstain} abstain; the quorum is ${quorum}`);
    if (await governed.governance.canCancel(id, ZeroAddress))
      session.say("The proposer is below the threshold, so anyone can cancel this proposal with govern:cancel.");
    return states;
  });
