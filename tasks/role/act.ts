import { dataSlice, type TransactionReceipt } from "ethers";
import type { ConfigurableTaskDefinition } from "hardhat/types";
import { connectContracts } from "../../deploy/deploymentFile/deployedContracts";
import { importedExecution } from "../../deploy/roles/adminTxs";
import type { DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { ADMIN_ROLE, roleName } from "../../deploy/roles/roles";
import { scheduleOf } from "../../runtime/chain/scheduleOf";
import { taskCommand } from "../../runtime/hints";
import { APP_TASKS } from "../applications";
import { formatTime } from "../explain";
import { requireFuture } from "../transactions/future";
import { TaskError } from "../taskError";
import type { TaskSigner } from "../signers/accounts";
import { withExplainedErrors, type Session } from "../session";
import { rehearse, type Call } from "../transactions/submit";
import { importAdminTxByHash, findExecution, sendAndImport } from "./importAdminTx";
import { argsOf, restrictedFunctions } from "./functions";
import { findRoleMember, knownAccounts, requiredRole, type RoleMember, type Manager } from "./roleMember";
import { printStep, withSafeParam, type SafeArgs } from "./print";
import { shellQuoted } from "../../runtime/shellWord";
import type { JsonShape } from "../jsonFlag";

/** Parameters of a task that needs a role. */
export interface RoleArgs extends SafeArgs {
  readonly cancel?: boolean;
  readonly again?: boolean;
  /** Account that scheduled the call to cancel. */
  readonly by?: string;
}

/** Adds the parameters of {@link RoleArgs} to a task, except `by`. */
export function withRoleParams(definition: ConfigurableTaskDefinition, shape?: JsonShape): ConfigurableTaskDefinition {
  return withSafeParam(definition, shape)
    .addFlag("cancel", "Cancel this call if it is scheduled")
    .addFlag("again", "Repeat this call even if it was executed before");
}

/** Outcome of a call that needs a role. */
export type RoleOutcome =
  | { readonly outcome: "executed" | "cancelled"; readonly receipt: TransactionReceipt }
  | { readonly outcome: "scheduled"; readonly readyAt: bigint; readonly expiresAt: bigint }
  /** The call was executed earlier, and its transaction is now in the deployment file. */
  | { readonly outcome: "done"; readonly transaction: string }
  /** The next step was printed for the account that can perform it. */
  | { readonly outcome: "printed"; readonly step: StepName; readonly member: string; readonly call: Call };

type StepName = "call" | "schedule" | "execute" | "cancel";

interface Step {
  readonly name: StepName;
  readonly call: Call;
  /** When the step can be performed, formatted for display. */
  readonly when: string;
  readonly isDue: boolean;
}

export interface RoleContext {
  readonly session: Session;
  readonly args: RoleArgs;
  /** The deployment file as it was when the task started. */
  readonly deploymentFile: DeploymentFile;
  /** True if the call depends on one that was printed earlier, so it cannot be simulated alone. */
  readonly isFollowing?: boolean;
  /** True if other accounts fulfill the call's conditions during its delay, so it cannot be simulated in advance. */
  readonly isPreparedLater?: boolean;
}

interface Wanted {
  readonly manager: Manager;
  readonly what: string;
  readonly call: Call;
  readonly role: bigint;
  readonly signer: TaskSigner | undefined;
  readonly member: RoleMember;
  /** The AccessManager operation ID of the call when the role member schedules it. */
  readonly operation: string;
}

/**
 * Performs the next step of a call that requires an AccessManager role: calling directly, scheduling or executing.
 * Sends the step if the sender is allowed to, and prints it otherwise.
 */
export function actForRole(context: RoleContext, what: string, call: Call): Promise<RoleOutcome> {
  return withExplainedErrors(context.session, async () => {
    const wanted = await understand(context, what, call);
    if (context.args.cancel === true) return cancel(context, wanted);
    await rejectForGovernor(context, wanted);
    return (await findDone(context, wanted)) ?? advance(context, wanted);
  });
}

/** Throws if an application's governor has the required role. The error includes the command that proposes the call. */
async function rejectForGovernor(
  { session, deploymentFile }: RoleContext,
  { what, call, role, member }: Wanted,
): Promise<void> {
  const governor = Object.values(APP_TASKS)
    .flatMap(({ roleMember }) => roleMember ?? [])
    .find(({ contract }) => deploymentFile.contracts[contract]?.address === member.account);
  if (governor === undefined) return;
  const known = (await restrictedFunctions(deploymentFile, session.artifacts)).find(
    ({ address, fragment }) => address === call.to && call.data.startsWith(fragment.selector),
  );
  const calls = known === undefined ? "…" : `${known.contract}.${known.fragment.name}(${argsOf(known, call)})`;
  throw new TaskError(
    `${what}: the governor holds ${roleName(role)}, so this needs a vote: ${taskCommand(governor.proposeTask)} ` +
      `--network ${session.network} --calls ${shellQuoted(calls)} --description '…'`,
  );
}

/** Throws if a call would revert after its delay. Use this in a task that schedules another call first. */
export function requireExecutable(context: RoleContext, what: string, call: Call): Promise<void> {
  return withExplainedErrors(context.session, async () =>
    requireLater(context.session, await understand(context, what, call)),
  );
}

async function requireLater(session: Session, { manager, call, member, operation }: Wanted): Promise<void> {
  const address = await manager.getAddress();
  if (member.delay === 0n || call.to === address || (await scheduleOf(manager, operation)) !== 0n) return;
  await requireFuture(session, address, call, (await session.time()) + member.delay);
}

/** Finds an earlier execution of a scheduled call. Returns undefined if there was none. */
export function doneBefore(context: RoleContext, what: string, call: Call): Promise<RoleOutcome | undefined> {
  return withExplainedErrors(context.session, async () => findDone(context, await understand(context, what, call)));
}

/** The Unix times between which a scheduled call can be executed. `readyAt` is 0 if the call is not scheduled. */
export interface ExecutionWindow {
  readonly readyAt: bigint;
  readonly expiresAt: bigint;
}

/** Returns the times between which the role member can execute a call. */
export function executionWindowOf(context: RoleContext, what: string, call: Call): Promise<ExecutionWindow> {
  return withExplainedErrors(context.session, async () => {
    const { manager, operation } = await understand(context, what, call);
    const readyAt = await scheduleOf(manager, operation);
    return { readyAt, expiresAt: readyAt + (await manager.expiration()) };
  });
}

/** Returns the role member's delay for a call, in seconds. */
export function delayOf(context: RoleContext, call: Call): Promise<bigint> {
  return withExplainedErrors(context.session, async () => (await understand(context, "", call)).member.delay);
}

async function understand(context: RoleContext, what: string, call: Call): Promise<Wanted> {
  const { session, args, deploymentFile } = context;
  const { accessManager: manager } = await connectContracts(deploymentFile, session.provider, session.artifacts);
  const signer = args.safe === undefined ? await session.signerAtHand() : undefined;
  const role = await requiredRole(manager, call);
  const member = await findRoleMember(session, { manager, deploymentFile }, role, signer?.address);
  const operation = await manager.hashOperation(member.account, call.to, call.data);
  return { manager, what, call, role, signer, member, operation };
}

/**
 * Finds an earlier execution and imports its transaction if the deployment file lacks it. This happens when a task is
 * run again after a Safe has executed the printed call.
 */
async function findDone(context: RoleContext, wanted: Wanted): Promise<RoleOutcome | undefined> {
  const { session, args, deploymentFile } = context;
  const { manager, what, operation } = wanted;
  if (args.again === true || args.cancel === true || (await scheduleOf(manager, operation)) !== 0n) return undefined;
  const nonce = await manager.getNonce(operation);
  if (nonce === 0n) return undefined;
  const entered = importedExecution(deploymentFile, operation, nonce);
  const transaction = entered ?? (await findExecution(session, deploymentFile, manager, { operation, nonce }));
  if (transaction === undefined) return undefined;
  if (entered === undefined) await importAdminTxByHash(session, transaction);
  session.say(
    `${what}\n  was executed by transaction ${transaction}, which is recorded in ${session.deploymentPath}; add ` +
      "--again to repeat it",
  );
  return { outcome: "done", transaction };
}

async function advance(context: RoleContext, wanted: Wanted): Promise<RoleOutcome> {
  const { session } = context;
  const { manager, what, call, signer, member, operation } = wanted;
  const readyAt = await scheduleOf(manager, operation);
  const now = await session.time();
  const step = await nextStep(manager, member, call, { readyAt, now });
  if (step.name === "schedule") await requireNotSuspended(wanted, now);
  if (context.isPreparedLater !== true) await requireLater(session, wanted);
  if (signer?.address !== member.account) return print(context, wanted, step);
  const expiresAt = async (from: bigint): Promise<bigint> => from + (await manager.expiration());
  if (!step.isDue) {
    session.say(`${what}\n  is scheduled: run this again ${step.when}`);
    return { outcome: "scheduled", readyAt, expiresAt: await expiresAt(readyAt) };
  }
  const receipt = await sendAndImport(
    session,
    step.name === "call" ? what : `${inCapitals(step.name)}: ${what}`,
    step.call,
  );
  if (step.name !== "schedule") return { outcome: "executed", receipt };
  const scheduled = await scheduleOf(manager, operation);
  const until = await expiresAt(scheduled);
  session.say(`  run this again ${between(scheduled, until)}, to execute it`);
  return { outcome: "scheduled", readyAt: scheduled, expiresAt: until };
}

/** Throws if the role member is suspended. A call for a Safe's batch file is not simulated, so this is checked here. */
async function requireNotSuspended({ manager, what, member }: Wanted, now: bigint): Promise<void> {
  const until = await manager.suspendedUntil(member.account);
  if (until <= now) return;
  throw new TaskError(
    `${what}: the security council has suspended ${member.account}, which cannot schedule calls until ` +
      `${formatTime(until)}. The council can end the suspension earlier with council:lift-suspension.`,
  );
}

async function nextStep(
  manager: Manager,
  { delay }: RoleMember,
  call: Call,
  { readyAt, now }: { readonly readyAt: bigint; readonly now: bigint },
): Promise<Step> {
  if (delay === 0n) return { name: "call", call, when: "now", isDue: true };
  const to = await manager.getAddress();
  const expiration = await manager.expiration();
  if (readyAt === 0n) {
    const data = manager.interface.encodeFunctionData("schedule", [call.to, call.data, 0]);
    const when = `now; then execute ${between(now + delay, now + delay + expiration)}`;
    return { name: "schedule", call: { to, data }, when, isDue: true };
  }
  const data = manager.interface.encodeFunctionData("execute", [call.to, call.data]);
  return { name: "execute", call: { to, data }, when: between(readyAt, readyAt + expiration), isDue: readyAt <= now };
}

/** Cancels a scheduled call. The account that scheduled it, an admin, the role's guardian or the security council can. */
async function cancel(context: RoleContext, wanted: Wanted): Promise<RoleOutcome> {
  const { session, args, deploymentFile } = context;
  const { manager, what, call, signer } = wanted;
  const by = await scheduledBy(
    manager,
    call,
    args.by === undefined ? knownAccounts(session, deploymentFile) : [args.by],
  );
  if (by === undefined) {
    throw new TaskError(
      `Cannot cancel because nothing is scheduled for this call: ${what}. Run role:pending to list the scheduled calls.`,
    );
  }
  const role = await manager.getTargetFunctionRole(call.to, dataSlice(call.data, 0, 4));
  const guardian = await manager.getRoleGuardian(role);
  const data = manager.interface.encodeFunctionData("cancel", [by, call.to, call.data]);
  const step: Step = { name: "cancel", call: { to: await manager.getAddress(), data }, when: "now", isDue: true };
  const mayCancel = async (account: string): Promise<boolean> =>
    account === by ||
    (await manager.isActiveCouncil(account)) ||
    (await manager.hasRole(ADMIN_ROLE, account))[0] ||
    (await manager.hasRole(guardian, account))[0];
  if (signer !== undefined && (await mayCancel(signer.address))) {
    return { outcome: "cancelled", receipt: await sendAndImport(session, `Cancel: ${what}`, step.call) };
  }
  const { from } = session;
  const account =
    from !== undefined && (await mayCancel(from))
      ? from
      : (await findRoleMember(session, { manager, deploymentFile }, guardian)).account;
  return print(context, { ...wanted, role: guardian, member: { account, delay: 0n } }, step);
}

async function scheduledBy(manager: Manager, call: Call, accounts: readonly string[]): Promise<string | undefined> {
  for (const account of accounts) {
    if ((await scheduleOf(manager, await manager.hashOperation(account, call.to, call.data))) !== 0n) return account;
  }
  return undefined;
}

async function print(
  { session, args, deploymentFile, isFollowing = args.safe !== undefined }: RoleContext,
  { manager, what, role, member: { account, delay } }: Wanted,
  { name, call, when, isDue }: Step,
): Promise<RoleOutcome> {
  if (isDue && !isFollowing) await rehearse(session, account, call);
  const title =
    Object.entries(deploymentFile.roleMembers ?? {}).find(([, known]) => known === account)?.[0] ?? "account";
  const isCouncil = name === "cancel" && title === "account" && (await manager.isActiveCouncil(account));
  const who = isCouncil
    ? `the security council ${account}`
    : `the ${title} ${account} (${roleName(role)}, ${delay === 0n ? "no delay" : `delay ${delay} s`})`;
  await printStep(session, args, {
    what,
    who,
    account,
    when: `${name === "call" ? "calls" : `can ${name}`} ${when}`,
    call,
  });
  return { outcome: "printed", step: name, member: account, call };
}

function between(from: bigint, until: bigint): string {
  return `from ${formatTime(from)} until ${formatTime(until)}`;
}

function inCapitals(word: string): string {
  return `${word.charAt(0).toUpperCase()}${word.slice(1)}`;
}
