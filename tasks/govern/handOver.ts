import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { HANDOVERS, LOCKED_QUORUMS, handoverCalls, lockedVotes, type Handover } from "../../deploy/roles/handovers";
import { enteredExecution } from "../../deploy/roles/decisions";
import { actForRole, type RoleOutcome } from "../role/act";
import { enterTransaction, findExecution } from "../role/enterDecision";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { openGovernors, type Governed } from "./proposals";

withSafeParam(task("govern:hand-over", "Gives roles of the multisig to a governor; run it again after the delay"))
  .addParam("roles", "parameters, arbitration, or constitution: ADMIN and TREASURER, for good")
  .setAction(async (args: SafeArgs & { readonly roles: string }, hre): Promise<readonly RoleOutcome["outcome"][]> => {
    if (!Object.hasOwn(HANDOVERS, args.roles))
      throw new TaskError(`--roles ${args.roles}: give one of ${Object.keys(HANDOVERS).join(", ")}`);
    const [session, handover] = [await openSession(hre, args), args.roles as Handover];
    const governed = await openGovernors(session);
    const { accessManager: manager, record } = governed;
    const [to, multisig] = [`${manager.target}`, session.from ?? record.holders?.multisig ?? record.deployer];
    const open = [];
    for (const call of await handoverCalls(governed, handover, multisig)) {
      const operation = await manager.hashOperation(multisig, to, call.data);
      if (call.isDone) await enter(session, governed, operation);
      else open.push({ ...call, readyAt: await manager.getSchedule(operation) });
    }
    if (open.length === 0) session.say(`${handover}: is the ${HANDOVERS[handover].governor} governor's`);
    else await requireVoters(governed, handover);
    // A revocation without its grant would leave the role to nobody: none is executed until all can be, in their order.
    const now = await session.time();
    const [unscheduled, waiting] = [
      open.filter(({ readyAt }) => readyAt === 0n),
      open.filter(({ readyAt }) => readyAt > now),
    ];
    const outcomes: RoleOutcome["outcome"][] = [];
    for (const { what, data } of [unscheduled, waiting].find(({ length }) => length > 0) ?? open) {
      const { outcome } = await actForRole({ session, args: { ...args, again: true }, record }, what, { to, data });
      outcomes.push(outcome);
    }
    return outcomes;
  });

async function requireVoters(governed: Governed, handover: Handover): Promise<void> {
  const { governor: kind } = HANDOVERS[handover];
  const [locked, least] = [await lockedVotes(governed), LOCKED_QUORUMS * (await governed.governors[kind].quorum(0))];
  if (locked >= least) return;
  throw new TaskError(
    `${formatEther(locked)} COS are pledged and bonded, and the ${kind} governor needs ${formatEther(least)}, three ` +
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
