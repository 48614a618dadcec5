import { formatEther } from "ethers";
import { task } from "hardhat/config";
import {
  HANDOVERS,
  LOCKED_QUORUMS,
  handoverCalls,
  lockedVotes,
  managerFindings,
  type Handover,
} from "../../deploy/roles/handovers";
import { enteredExecution } from "../../deploy/roles/decisions";
import { timeInWords } from "../explain";
import { actForRole, type RoleOutcome } from "../role/act";
import { enterTransaction, findExecution } from "../role/enterDecision";
import { knownAccounts } from "../role/holder";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { openGovernor, type Governed } from "./proposals";

withSafeParam(
  task("govern:hand-over", "Hands a role of the multisig over to the governor; run it again after the delay"),
)
  .addParam("roles", "The role to hand over: parameters or arbitration")
  .setAction(async (args: SafeArgs & { readonly roles: string }, hre): Promise<readonly RoleOutcome["outcome"][]> => {
    if (!Object.hasOwn(HANDOVERS, args.roles))
      throw new TaskError(`--roles ${args.roles}: give one of ${Object.keys(HANDOVERS).join(", ")}`);
    const [session, handover] = [await openSession(hre, args), args.roles as Handover];
    const governed = await openGovernor(session);
    const { accessManager: manager, record } = governed;
    const [to, multisig] = [`${manager.target}`, await presentHolder(session, governed, handover)];
    const open = [];
    for (const call of await handoverCalls(governed, handover, multisig)) {
      const operation = await manager.hashOperation(multisig, to, call.data);
      if (call.isDone) await enter(session, governed, operation);
      else open.push({ ...call, readyAt: await manager.getSchedule(operation) });
    }
    if (open.length === 0) session.say(`${handover}: the governor holds this role`);
    else await requireReady(governed);
    // A revocation without its grant would leave the role to nobody: none is executed until all can be, in their order.
    const unscheduled = open.filter(({ readyAt }) => readyAt === 0n);
    const last = open.reduce((latest, { readyAt }) => (readyAt > latest ? readyAt : latest), 0n);
    if (unscheduled.length === 0 && last > (await session.time())) {
      session.say(`${handover}: is scheduled; run this again from ${timeInWords(last)} on`);
      return open.map(() => "scheduled");
    }
    const outcomes: RoleOutcome["outcome"][] = [];
    for (const { what, data } of unscheduled.length > 0 ? unscheduled : open) {
      const { outcome } = await actForRole({ session, args: { ...args, again: true }, record }, what, { to, data });
      outcomes.push(outcome);
    }
    return outcomes;
  });

/** Finds the account that still holds the role besides the governor; the first multisig if none does. */
async function presentHolder(session: Session, { accessManager, governor, record }: Governed, handover: Handover) {
  for (const account of knownAccounts(session, record).filter((each) => each !== governor.target)) {
    if ((await accessManager.hasRole(HANDOVERS[handover], account)).isMember) return account;
  }
  return record.holders?.multisig ?? record.deployer;
}

async function requireReady(governed: Governed): Promise<void> {
  const odd = (await managerFindings(governed)).find(({ verdict }) => verdict !== "same");
  if (odd !== undefined)
    throw new TaskError(`${odd.subject} is ${odd.found}, and votes need ${odd.expected}: restore that first`);
  const [locked, least] = [await lockedVotes(governed), LOCKED_QUORUMS * (await governed.governor.quorum(0))];
  if (locked >= least) return;
  throw new TaskError(
    `${formatEther(locked)} COS are pledged and bonded, and the governor needs ${formatEther(least)}, three ` +
      "times its quorum: with fewer no vote might ever pass. Wait until more are locked",
  );
}

/** Enters the transaction in which a Safe has executed a call, where the record lacks it. */
async function enter(session: Session, { accessManager: manager, record }: Governed, operation: string): Promise<void> {
  const nonce = await manager.getNonce(operation);
  if (nonce === 0n || enteredExecution(record, operation, nonce) !== undefined) return;
  const transaction = await findExecution(session, record, manager, { operation, nonce });
  if (transaction !== undefined) await enterTransaction(session, transaction);
}
