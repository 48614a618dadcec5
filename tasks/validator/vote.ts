import { task } from "hardhat/config";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openRegistry, STATUS, STATUS_LABELS } from "./registry";
import { followedBy, isDryRun } from "../dryRun/dryRun";

interface VoteArgs extends CommonArgs {
  readonly candidate: string;
}

withCommonParams(
  task(
    "validator:vote",
    "Votes to admit a validator candidate, and admits it once it has enough votes. If you are the candidate, reapplies",
  ),
)
  .addParam("candidate", "The candidate's account")
  .setAction(async (args: VoteArgs, hre): Promise<{ readonly votes: bigint; readonly status: string }> => {
    const session = await openSession(hre, args);
    const { registry, address } = await openRegistry(session);
    const candidate = await session.account("candidate", args.candidate);
    const { address: caller } = await session.signer();
    const { status: present } = await registry.operatorOf(candidate);
    if (present !== STATUS.candidate) {
      throw new TaskError(
        `Cannot vote because the account is not a candidate: ${candidate} is ${STATUS_LABELS[Number(present)]}.`,
      );
    }

    const proposal = await registry.proposalOf(candidate);
    const { interface: calls } = registry;
    const send = (what: string, data: string) => submit(session, what, { to: address, data });
    const isDecisive = async (): Promise<boolean> =>
      (await registry.presentVotes(candidate)) + 1n >= (await registry.votesNeeded(candidate));
    if (caller === candidate) {
      await send("Reapply for admission as a validator", calls.encodeFunctionData("propose"));
    } else {
      const { status: own } = await registry.operatorOf(caller);
      const member = own === STATUS.active || own === STATUS.standby;
      if (member && !proposal.voters.includes(caller)) {
        const what = `Vote to admit ${candidate}; voting ends at ${formatTime(proposal.expiresAt)}`;
        const later = [isDryRun() && (await isDecisive()) && `Admit ${candidate}`];
        await followedBy(later, () => send(what, calls.encodeFunctionData("vote", [candidate])));
      } else if (!(await enough())) {
        throw new TaskError(
          member
            ? `${caller} has already voted for ${candidate}.`
            : `${caller} cannot vote because it is not an active or standby validator.`,
        );
      }
    }
    if (await enough()) {
      await send(`Admit ${candidate}, which has enough votes`, calls.encodeFunctionData("admit", [candidate]));
    }
    const votes = await registry.presentVotes(candidate);
    const status = STATUS_LABELS[Number((await registry.operatorOf(candidate)).status)] ?? "unknown";
    const needed = status === "candidate" ? ` of the ${await registry.votesNeeded(candidate)} needed` : "";
    session.say(`  votes in favor: ${votes}${needed}; ${candidate} is ${status}`);
    return { votes, status };

    async function enough(): Promise<boolean> {
      return (await registry.presentVotes(candidate)) >= (await registry.votesNeeded(candidate));
    }
  });
