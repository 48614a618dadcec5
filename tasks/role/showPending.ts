import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { firstBlockOf } from "../../deploy/logHistory";
import { COUNCIL_ACCESS_MANAGER } from "../../protocol/abi/councilAccessManager";
import { scheduleOf } from "../../runtime/chain/scheduleOf";
import { taskCommand } from "../../runtime/hints";
import type { ChainLog } from "../../runtime/ports";
import { missingLogs, type Session } from "../session";
import { formatTime } from "../explain";
import type { Call } from "../transactions/submit";
import { argsOf, formatCall, restrictedFunctions, callOf, type RestrictedFunction } from "./functions";
import { formatLockboxCall } from "./lockboxCall";
import { longestDelay } from "./longestDelay";
import { loadSchedule, saveSchedule, type ScheduledCall } from "./scheduleFile";
import { shellQuoted } from "../../runtime/shellWord";

/** A scheduled call that has not been executed, cancelled or expired. */
export interface PendingCall {
  readonly what: string;
  readonly by: string;
  readonly readyAt: bigint;
  readonly expiresAt: bigint;
  /** The command or call that cancels it. */
  readonly cancel: string;
}

/** The result of a search for pending calls. */
export interface PendingCalls {
  readonly calls: readonly PendingCall[];
  /** The first block from which on every scheduled call was found. */
  readonly completeFrom: bigint;
  /** Explains which calls may be missing, if the RPC endpoint does not serve the logs that the search needs. */
  readonly unknown: string | undefined;
}

/** Number of blocks at the end of the previous search that are read again, in case they were reorganized. */
const REORG_BLOCKS = 1_000n;

const min = (one: bigint, other: bigint): bigint => (one < other ? one : other);
const max = (one: bigint, other: bigint): bigint => (one > other ? one : other);

/**
 * Prints the pending calls as they are found, newest first.
 *
 * A call that is scheduled as early as possible expires within the longest delay plus the expiry period, so the search
 * covers that window. A role member can also choose any later date, and only the call's log reveals it. Each run
 * therefore saves the pending calls, and the next run also searches every block since then.
 */
export async function showPending(
  session: Session,
  deployment: DeployedContracts,
  all: boolean,
): Promise<PendingCalls> {
  const { accessManager: manager, deploymentFile } = deployment;
  const { history } = session;
  const first = firstBlockOf(deploymentFile, "AccessManager");
  const functions = await restrictedFunctions(deploymentFile, session.artifacts);
  const to = await history.head();
  const window = await history.blockBefore(
    (await longestDelay(session, deployment)) + (await manager.expiration()),
    first,
  );
  const saved = loadSchedule(session, deploymentFile);
  const resumeAt = saved === undefined ? window : max(first, saved.to - REORG_BLOCKS);
  const seen = new Set<string>();
  const calls = [] as ScheduledCall[];
  const pending = [] as PendingCall[];
  const show = async (call: ScheduledCall): Promise<void> => {
    const operation = await manager.hashOperation(call.caller, call.target, call.data);
    const readyAt = seen.has(operation) ? 0n : await scheduleOf(manager, operation);
    seen.add(operation);
    if (readyAt === 0n) return;
    calls.push(call);
    pending.push(await print(session, deployment, functions, call, readyAt));
  };
  const until = async (logs: readonly ChainLog[]): Promise<boolean> => {
    for (const log of [...logs].reverse()) {
      const { caller, target, data } = COUNCIL_ACCESS_MANAGER.decodeEventLog("OperationScheduled", log);
      await show({ caller, target, data });
    }
    return false;
  };
  const topics = [COUNCIL_ACCESS_MANAGER.getEvent("OperationScheduled").topicHash];
  const from = all ? first : min(window, resumeAt);
  // No cache is used, so that a call that an endpoint has left out once is found by the next run.
  const search = await history.search({ address: await manager.getAddress(), topics }, { from, to, until });
  for (const call of saved?.calls ?? []) await show(call);

  const since = saved !== undefined && search.from <= resumeAt ? min(saved.from, search.from) : search.from;
  // If no block could be read, the next run resumes where the previous one ended.
  const covered = saved !== undefined && search.from > to ? saved : { from: since, to };
  await saveSchedule(session, deploymentFile, { ...covered, calls });
  const time = await history.timeOf(since);
  const start = `block ${since}${time === undefined ? "" : ` (${formatTime(time)})`}`;
  if (since > (all ? first : window)) {
    const unknown =
      `Found ${pending.length} scheduled, but the list is complete only for calls that were scheduled from ${start} ` +
      `on. Older calls may still be pending, and ${missingLogs(session, search)}.`;
    return { calls: pending, completeFrom: since, unknown };
  }
  if (since > first) {
    session.say(
      `The list is complete for calls that were scheduled from ${start} on. An older call can be pending only if it ` +
        "was scheduled for a later date than its delay requires. Run role:pending once with --all to find such calls.",
    );
  }
  const none = since > first ? "no scheduled call was found" : "nothing is scheduled";
  session.say(pending.length === 0 ? none : `${pending.length} scheduled`);
  return { calls: pending, completeFrom: since, unknown: undefined };
}

async function print(
  session: Session,
  { accessManager: manager, deploymentFile }: DeployedContracts,
  functions: readonly RestrictedFunction[],
  { caller, target, data }: ScheduledCall,
  readyAt: bigint,
): Promise<PendingCall> {
  const contracts = Object.entries(deploymentFile.contracts).map(([name, { address }]) => [name, address]);
  const names = [...Object.entries(deploymentFile.roleMembers ?? {}), ...contracts];
  const call = { to: target, data };
  const called = functions.find(({ address, fragment }) => address === target && data.startsWith(fragment.selector));
  const known = called !== undefined && isCanonical(called, call) ? called : undefined;
  const odd = called === undefined ? "" : ` (${called.contract}.${called.fragment.name}, ODDLY ENCODED)`;
  const other = formatLockboxCall(deploymentFile, call) ?? `a call to ${target}${odd} with ${data}`;
  const what = known === undefined ? other : formatCall(known, call);
  const by = names.find(([, account]) => account === caller)?.[0] ?? "an account";
  const expiresAt = readyAt + (await manager.expiration());
  session.say(what);
  session.say(`  scheduled by ${by} ${caller}`);
  session.say(`  can be executed from ${formatTime(readyAt)} until ${formatTime(expiresAt)}`);
  const named =
    known === undefined
      ? `call ${await manager.getAddress()} with ${manager.interface.encodeFunctionData("cancel", [caller, target, data])}`
      : `${taskCommand("role:call")} --network ${session.network} --contract ${known.contract} --function ` +
        `${known.fragment.name} --args ${shellQuoted(argsOf(known, call))} --by ${caller} --cancel`;
  session.say(`  to cancel it: ${named}`);
  return { what, by: caller, readyAt, expiresAt, cancel: named };
}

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
