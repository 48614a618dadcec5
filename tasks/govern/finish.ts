import { task } from "hardhat/config";
import { eventsSince } from "../../deploy/eventLogs";
import { callArguments, type ProposalState } from "../../protocol/governance/proposal";
import { importAdminTxByHash } from "../role/importAdminTx";
import { printStep, withSafeParam, type SafeArgs } from "../role/print";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { rehearse, submit } from "../transactions/submit";
import { formatCalls, findProposal, openGovernor, stateOf, type Proposal } from "./proposals";

const STEPS = {
  queue: "Queues a proposal that has passed; anybody can",
  execute: "Executes a queued proposal, and enters it into the record, also if somebody else was faster",
  cancel: "Cancels a proposal: its proposer before the vote, or the guardian until it is executed",
} as const;

for (const [step, description] of Object.entries(STEPS) as [keyof typeof STEPS, string][]) {
  withSafeParam(task(`govern:${step}`, description))
    .addParam("proposal", "Proposal ID, as printed by govern:show")
    .setAction(async (args: SafeArgs & { readonly proposal: string }, hre): Promise<ProposalState> => {
      const session = await openSession(hre, args);
      const governed = await openGovernor(session);
      const proposal = await findProposal(session, governed, args.proposal);
      const { governor, calls, descriptionHash } = proposal;
      const state = await stateOf(session, proposal);
      if (step === "execute" && state === "executed") return enter(session, await executionOf(session, proposal));
      if (step !== "cancel" && state !== (step === "queue" ? "succeeded" : "queued"))
        throw new TaskError(`this proposal is ${state}: one that has succeeded is queued, and then executed`);
      const data = governor.interface.encodeFunctionData(step as "queue", [...callArguments(calls), descriptionHash]);
      const what = `${step} this proposal:\n${await formatCalls(session, governed.deploymentFile, calls)}`;
      const call = { to: `${governor.target}`, data };
      if (args.safe !== undefined) {
        const account = session.from ?? governed.deploymentFile.roleMembers?.guardian ?? "";
        await rehearse(session, account, call);
        await printStep(session, args, { what, who: account, account, when: "calls now", call });
        return state;
      }
      const { hash } = await submit(session, what, call);
      return step === "execute" ? enter(session, hash) : stateOf(session, proposal);
    });
}

async function executionOf({ provider }: Session, { governor, id, block }: Proposal): Promise<string> {
  const events = await eventsSince(provider, block, (from, to) =>
    governor.queryFilter(governor.filters.ProposalExecuted(), from, to),
  );
  const found = events?.find(({ args }) => args.proposalId === id);
  if (found === undefined) throw new TaskError("it was executed: enter that by role:import-tx --transaction 0x…");
  return found.transactionHash;
}

async function enter(session: Session, hash: string): Promise<"executed"> {
  const adminTx = await importAdminTxByHash(session, hash);
  session.say(`  executed by ${hash}${adminTx === undefined ? "" : `, which ${session.deploymentPath} has`}`);
  return "executed";
}
