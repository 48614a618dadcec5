import { task } from "hardhat/config";
import type { ProposalCall } from "../../../protocol/apps/governance/proposal";
import { DAY } from "../../../protocol/durations";
import { taskCommand } from "../../../runtime/hints";
import { formatTime } from "../../explain";
import { parseAmount, parseDuration } from "../../parseValues";
import { callOf } from "../../role/functions";
import { openSession, type Session } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { requireFuture } from "../../transactions/future";
import { rehearse, submit } from "../../transactions/submit";
import { formatCalls, functionOf, openGovernor, type Governed } from "./proposals";
import { receiverOf } from "../../receivers";
import { requireCallReceiver } from "../../role/callReceiver";
import { requireNoOwnTask, reviewTypedCall } from "../../role/irreversibleCalls";

interface ProposeArgs extends CommonArgs {
  readonly calls: string;
  readonly description: string;
}

withCommonParams(
  task("govern:propose", "Creates a governance proposal. The governor must have the role that each call requires"),
  "proposal",
)
  .addParam(
    "calls",
    "Calls to propose, separated by semicolons, such as 'Marketplace.setFee(300)'. role:call lists the functions",
  )
  .addParam("description", "Description of the proposal. Its first line is the title")
  .setAction(async (args: ProposeArgs, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const governed = await openGovernor(session);
    const calls: ProposalCall[] = [];
    for (const written of args.calls.split(";")) {
      const [, contract = "", name = "", values = ""] = /^\s*(\w+)\.(\w+)\((.*)\)\s*$/.exec(written) ?? [];
      const known = await functionOf(session, governed.deploymentFile, contract, name);
      if (known === undefined) {
        throw new TaskError(
          `--calls ${written}: expected Contract.function(…). Run role:call to list the available functions.`,
        );
      }
      requireNoOwnTask(known);
      const call = callOf(known, values);
      await reviewTypedCall(session, known, call);
      await requireCallReceiver(session, "calls", known, call);
      calls.push({ ...call, value: "0" });
    }
    if (new Set(calls.map(({ to, data }) => to + data)).size < calls.length) {
      throw new TaskError(
        "--calls: the same call appears twice, which the access manager cannot schedule. Remove the duplicate.",
      );
    }
    await requireRoles(governed, calls);
    const { votingDelaySeconds, votingPeriodSeconds, delaySeconds } = await governed.governance.rules();
    const manager = `${governed.accessManager.target}`;
    const time = await session.time();
    for (const { to, data } of calls.filter((call) => call.to !== manager)) {
      await requireFuture(
        session,
        manager,
        { to, data },
        time + votingDelaySeconds + votingPeriodSeconds + delaySeconds,
      );
    }
    return propose(session, governed, calls, args.description);
  });

interface GrantArgs extends CommonArgs {
  readonly to: string;
  readonly amount: string;
  readonly purpose: string;
  readonly vestingDays: string;
}

withCommonParams(task("govern:grant", "Proposes a grant from the governor's budget"), "proposal")
  .addParam("to", "Recipient of the grant")
  .addParam("amount", "Amount of the grant, in COS")
  .addParam("purpose", "Purpose of the grant")
  .addOptionalParam("vestingDays", "Vesting period in days. With 0, the grant is paid immediately", "0")
  .setAction(async (args: GrantArgs, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const governed = await openGovernor(session);
    const receiver = await receiverOf(session, "to", args.to, { payment: "token" });
    const amount = parseAmount("amount", args.amount, 18, "COS");
    const vestingSeconds = parseDuration("vesting-days", args.vestingDays, "days") * DAY;
    const call = governed.governance.grantCall({ receiver, amount, vestingSeconds, purpose: args.purpose });
    await rehearse(session, call.to, { to: call.to, data: call.data });
    // The timestamp makes the description unique. Identical calls and descriptions give the same proposal ID, which can
    // be executed only once.
    const description = `Grant: ${args.purpose}\n${formatTime(await session.time())}`;
    return propose(session, governed, [call], description);
  });

/** Throws unless the governor has the role for each of the calls. */
async function requireRoles({ accessManager, governor }: Governed, calls: readonly ProposalCall[]): Promise<void> {
  const rights = await Promise.all(calls.map(({ to, data }) => accessManager.canCall(governor, to, data.slice(0, 10))));
  if (rights.every(({ immediate, delay }) => immediate || delay > 0n)) return;
  throw new TaskError(
    `--calls: the governor does not have the role for each of these calls. Run \`${taskCommand("roles")}\` to see ` +
      "who does.",
  );
}

async function propose(session: Session, governed: Governed, calls: ProposalCall[], text: string) {
  if (text.trim() === "") {
    throw new TaskError("--description: the description cannot be empty. Explain what the proposal is for.");
  }
  const { governance } = governed;
  const { address } = await session.signer();
  const live = await governance.liveProposalOf(address);
  if (live !== undefined) {
    throw new TaskError(
      `${address} can have only one open proposal, and ${live} is still open. Wait until it is executed, defeated, ` +
        "cancelled or expired.",
    );
  }
  const call = governance.prepareProposal(address, calls, text);
  const what = `Propose to the governor:\n${await formatCalls(session, governed.deploymentFile, calls)}`;
  await submit(session, what, call);
  const { id } = call.proposal;
  const { snapshot, deadline } = await governance.status(id);
  const [from, until] = [snapshot, deadline].map(formatTime);
  session.say(`  --proposal ${id}\n  voting is open from ${from} until ${until}`);
  return `${id}`;
}
