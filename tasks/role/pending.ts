import { task } from "hardhat/config";
import { eventsSince } from "../../deploy/eventLogs";
import { grantsOf } from "../../deploy/roles/grants";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession, type Session } from "../session";
import { openDeployment } from "../openDeployment";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { formatTime } from "../explain";
import type { Call } from "../transactions/submit";
import { argsOf, formatCall, restrictedFunctions, callOf, type RestrictedFunction } from "./functions";

/** A scheduled call that has not been executed, cancelled or expired. */
export interface PendingCall {
  readonly what: string;
  readonly by: string;
  readonly readyAt: bigint;
  readonly expiresAt: bigint;
}

withCommonParams(
  task("role:pending", "Lists the calls that role members have scheduled, and when each can be executed"),
).setAction(async (args: CommonArgs, hre): Promise<readonly PendingCall[]> => {
  const session = await openSession(hre, args);
  const { accessManager: manager, deploymentFile } = await openDeployment(session);
  const functions = await restrictedFunctions(deploymentFile, session.artifacts);
  const events = await withExplainedErrors(session, () =>
    eventsSince(session.provider, deploymentFile.contracts.AccessManager?.block ?? 0, (from, to) =>
      manager.queryFilter(manager.filters.OperationScheduled(), from, to),
    ),
  );
  if (events === undefined) throw missingLogs(session);
  const expiration = await manager.expiration();
  const latest = new Map(events.map((event) => [event.args.operationId, event.args]));
  const contracts = Object.entries(deploymentFile.contracts).map(([name, { address }]) => [name, address]);
  const names = [...Object.entries(deploymentFile.roleMembers ?? {}), ...contracts];
  const pending: PendingCall[] = [];
  for (const [operation, { caller, target, data }] of latest) {
    const readyAt = await manager.getSchedule(operation);
    if (readyAt === 0n) continue;
    const call = { to: target, data };
    const called = functions.find(({ address, fragment }) => address === target && data.startsWith(fragment.selector));
    const known = called !== undefined && isCanonical(called, call) ? called : undefined;
    const odd = called === undefined ? "" : ` (${called.contract}.${called.fragment.name}, ODDLY ENCODED)`;
    const what = known === undefined ? `a call to ${target}${odd} with ${data}` : formatCall(known, call);
    const by = names.find(([, account]) => account === caller)?.[0] ?? "an account";
    const expiresAt = readyAt + expiration;
    pending.push({ what, by: caller, readyAt, expiresAt });
    session.say(what);
    session.say(`  scheduled by ${by} ${caller}`);
    session.say(`  can be executed from ${formatTime(readyAt)} until ${formatTime(expiresAt)}`);
    const named =
      known === undefined
        ? `call ${await manager.getAddress()} with ${manager.interface.encodeFunctionData("cancel", [caller, target, data])}`
        : `npx hardhat role:call --network ${session.network} --contract ${known.contract} --function ` +
          `${known.fragment.name} --args '${argsOf(known, call)}' --by ${caller} --cancel`;
    session.say(`  to cancel it: ${named}`);
  }
  // An RPC endpoint that has pruned its logs may return an empty list instead of an error.
  if ((await grantsOf(manager, deploymentFile, session.provider)) === undefined) throw missingLogs(session);
  session.say(pending.length === 0 ? "nothing is scheduled" : `${pending.length} scheduled`);
  return pending;
});

/**
 * Returns true if decoding and re-encoding the arguments gives the same calldata. This matters because the access
 * manager can schedule arbitrary bytes, and a cancellation must match those bytes exactly.
 */
function isCanonical(called: RestrictedFunction, call: Call): boolean {
  try {
    return callOf(called, argsOf(called, call)).data === call.data;
  } catch {
    return false;
  }
}

function missingLogs({ network }: Session): TaskError {
  return new TaskError(
    `Cannot list the scheduled calls because the RPC endpoint of ${network} does not serve all logs since the ` +
      "deployment. Configure another RPC URL (see .env.example).",
  );
}
