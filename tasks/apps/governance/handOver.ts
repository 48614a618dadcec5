import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { HANDOVERS, LOCKED_QUORUMS, handoverCalls, lockedVotes, type Handover } from "./handovers";
import { managerFindings } from "../../../deploy/verify/verifyRoles";
import { openAllowances } from "../../../deploy/verify/verifyVaults";
import { importedExecution } from "../../../deploy/roles/adminTxs";
import { formatTime } from "../../explain";
import { actForRole, type RoleOutcome } from "../../role/act";
import { importAdminTxByHash, findExecution } from "../../role/importAdminTx";
import { knownAccounts } from "../../role/roleMember";
import { withSafeParam, type SafeArgs } from "../../role/print";
import { openSession, type Session } from "../../session";
import { TaskError } from "../../taskError";
import { openGovernor, type Governed } from "./proposals";
import { scheduleOf } from "../../../runtime/chain/scheduleOf";
import { followedBy } from "../../dryRun/dryRun";

withSafeParam(
  task(
    "govern:hand-over",
    "Transfers a role from the multisig to the governor. Run it once to schedule the transfer, and again " +
      "after the delay",
  ),
  "outcomes",
)
  .addParam("roles", "The role to hand over: parameters or arbitration")
  .setAction(async (args: SafeArgs & { readonly roles: string }, hre): Promise<readonly RoleOutcome["outcome"][]> => {
    if (!Object.hasOwn(HANDOVERS, args.roles)) {
      throw new TaskError(`--roles ${args.roles}: expected one of ${Object.keys(HANDOVERS).join(", ")}.`);
    }
    const session = await openSession(hre, args);
    // The order of the calls is safe only if their schedules are current.
    session.record.continueFromChain();
    const handover = args.roles as Handover;
    const governed = await openGovernor(session);
    const { accessManager: manager, deploymentFile } = governed;
    const to = `${manager.target}`;
    const multisig = await currentMember(session, governed, handover);
    const open = [];
    for (const call of await handoverCalls(governed, handover, multisig)) {
      const operation = await manager.hashOperation(multisig, to, call.data);
      if (call.isDone) await enter(session, governed, operation);
      else open.push({ ...call, readyAt: await scheduleOf(manager, operation) });
    }
    if (open.length === 0) session.say(`${handover}: the governor holds this role`);
    else await requireReady(governed);
    // A revocation without its grant would leave the role with no member, so wait until all calls are ready and execute
    // them in order.
    const unscheduled = open.filter(({ readyAt }) => readyAt === 0n);
    const last = open.reduce((latest, { readyAt }) => (readyAt > latest ? readyAt : latest), 0n);
    if (unscheduled.length === 0 && last > (await session.time())) {
      session.say(`${handover}: the handover is scheduled. Run this command again after ${formatTime(last)}.`);
      return open.map(() => "scheduled");
    }
    const outcomes: RoleOutcome["outcome"][] = [];
    const context = { session, args: { ...args, again: true }, deploymentFile };
    const steps = unscheduled.length > 0 ? unscheduled : open;
    for (const [position, { what, data }] of steps.entries()) {
      const later = steps.slice(position + 1).map((step) => step.what);
      const { outcome } = await followedBy(later, () => actForRole(context, what, { to, data }));
      outcomes.push(outcome);
    }
    return outcomes;
  });

/**
 * Finds the account other than the governor that still has the role. If there is none, returns the original multisig.
 */
async function currentMember(
  session: Session,
  { accessManager, governor, deploymentFile }: Governed,
  handover: Handover,
) {
  for (const account of knownAccounts(session, deploymentFile).filter((each) => each !== governor.target)) {
    if ((await accessManager.hasRole(HANDOVERS[handover], account)).isMember) return account;
  }
  return deploymentFile.roleMembers?.multisig ?? deploymentFile.deployer;
}

/** An allowance outlasts every change of roles, so it must not be hidden behind a handover. */
async function requireNoAllowance({ token }: Governed): Promise<void> {
  const open = token && (await openAllowances(token)).find(({ isExpected }) => !isExpected);
  if (open === undefined) return;
  throw new TaskError(
    `Cannot hand over the role: ${open.spender} can still take ${formatEther(open.amount)} COS from ${open.vault}. ` +
      `Set that allowance to 0 with ${open.vault}.approve first. verify:state lists all open allowances.`,
  );
}

async function requireReady(governed: Governed): Promise<void> {
  await requireNoAllowance(governed);
  const odd = (await managerFindings(governed)).find(({ verdict }) => verdict !== "same");
  if (odd !== undefined) {
    throw new TaskError(
      `Cannot hand over the role: ${odd.subject} is ${odd.found}, but governance requires ${odd.expected}. ` +
        "Restore that value first.",
    );
  }
  const locked = await lockedVotes(governed);
  const min = LOCKED_QUORUMS * (await governed.governor.quorum(0));
  if (locked >= min) return;
  throw new TaskError(
    `Cannot hand over the role: only ${formatEther(locked)} COS is staked or delegated, and the governor ` +
      `needs ${formatEther(min)} COS, three times its quorum. With less, proposals might never pass. Wait ` +
      "until more COS is staked.",
  );
}

/**
 * Imports the transaction in which a Safe executed an access manager operation, if the deployment file does not list it
 * yet.
 */
async function enter(
  session: Session,
  { accessManager: manager, deploymentFile }: Governed,
  operation: string,
): Promise<void> {
  const nonce = await manager.getNonce(operation);
  if (nonce === 0n || importedExecution(deploymentFile, operation, nonce) !== undefined) return;
  const transaction = await findExecution(session, deploymentFile, manager, { operation, nonce });
  if (transaction !== undefined) await importAdminTxByHash(session, transaction);
}
