import { task } from "hardhat/config";
import { firstBlockOf } from "../../../deploy/logHistory";
import type { ProposalState } from "../../../protocol/apps/governance/proposal";
import { importAdminTxByHash } from "../../role/importAdminTx";
import { printStep, withSafeParam, type SafeArgs } from "../../role/print";
import { openSession, type Session } from "../../session";
import { TaskError } from "../../taskError";
import { rehearse, submit } from "../../transactions/submit";
import { formatCalls, findProposal, openGovernor, type Governed, type Proposal } from "./proposals";

const STEPS = {
  queue: "Queues a proposal that has passed. Anyone can do this",
  execute:
    "Executes a queued proposal and imports the transaction into the deployment file. If it was already " +
    "executed, only imports it",
  cancel:
    "Cancels a proposal. The proposer can cancel before voting starts, the guardian and the security council " +
    "until execution, and anyone while the proposer is below the threshold",
} as const;

for (const [step, description] of Object.entries(STEPS) as [keyof typeof STEPS, string][]) {
  withSafeParam(task(`govern:${step}`, description), "state")
    .addParam("proposal", "Proposal ID, as printed by govern:show")
    .setAction(async (args: SafeArgs & { readonly proposal: string }, hre): Promise<ProposalState> => {
      const session = await openSession(hre, args);
      const governed = await openGovernor(session);
      const proposal = await findProposal(session, governed, args.proposal);
      const { governance } = governed;
      const { id, calls } = proposal;
      const state = await governance.state(id);
      if (step === "execute" && state === "executed") {
        return enter(
          session,
          await session.waitFor("the search for the execution in the logs", executionOf(session, governed, proposal)),
        );
      }
      if (step !== "cancel" && state !== (step === "queue" ? "succeeded" : "queued")) {
        throw new TaskError(
          `Cannot ${step} this proposal because it is ${state}. A proposal must first succeed, then be queued, ` +
            "and then be executed.",
        );
      }
      const what = `${step} this proposal:\n${await formatCalls(session, governed.deploymentFile, calls)}`;
      const call = governance.prepareStep(step, proposal);
      if (args.safe !== undefined) {
        const account = session.from ?? governed.deploymentFile.roleMembers?.guardian ?? "";
        await rehearse(session, account, call);
        await printStep(session, args, {
          what,
          who: account,
          account,
          when: "calls now",
          call: { to: call.to, data: call.data },
        });
        return state;
      }
      const { hash } = await submit(session, what, call);
      return step === "execute" ? enter(session, hash) : governance.state(id);
    });
}

/** Finds the transaction that executed a proposal, in the time between the end of its delay and its expiry. */
async function executionOf({ history }: Session, governed: Governed, { id }: Proposal): Promise<string> {
  const { governor, accessManager, deploymentFile } = governed;
  const eta = await governor.proposalEta(id);
  const { from } = await history.blockAt(eta, firstBlockOf(deploymentFile, "StakeGovernor"));
  const to = (await history.blockAt(eta + (await accessManager.expiration()), from)).to - 1n;
  const isExecution = ({ data }: { readonly data: string }): boolean => BigInt(data) === id;
  const { logs } = await history.search(
    { address: await governor.getAddress(), topics: [governor.interface.getEvent("ProposalExecuted").topicHash] },
    { from, to, until: (page) => page.some(isExecution) },
  );
  const found = logs.find(isExecution);
  if (found === undefined) {
    throw new TaskError(
      "The proposal was already executed, but its transaction was not found in the logs. Import it with " +
        "role:import-tx --transaction 0x…",
    );
  }
  return found.transactionHash;
}

async function enter(session: Session, hash: string): Promise<"executed"> {
  const adminTx = await importAdminTxByHash(session, hash);
  session.say(`  executed by ${hash}${adminTx === undefined ? "" : `, which ${session.deploymentPath} has`}`);
  return "executed";
}
