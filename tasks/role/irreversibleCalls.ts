// eslint-disable-next-line no-restricted-imports -- The user names the function on the command line.
import { Interface, ZeroAddress, dataLength, type Result } from "ethers";
import { grantsOf } from "../../deploy/roles/grants";
import { ADMIN_ROLE } from "../../deploy/roles/roles";
import { COUNCIL_ACCESS_MANAGER } from "../../protocol/abi/councilAccessManager";
import { DAY } from "../../protocol/durations";
import { scheduleOf } from "../../runtime/chain/scheduleOf";
import { taskCommand } from "../../runtime/hints";
import { isRejectedCall } from "../../sdk/chain/rpcErrors";
import { formatterOf } from "../currency";
import { formatTime } from "../explain";
import { openDeployment } from "../openDeployment";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import type { Call } from "../transactions/submit";
import type { RestrictedFunction } from "./functions";
import { knownAccounts } from "./roleMember";

const MAX_HALT_LEAD_DAYS = 90n;
const MAX_FUNDING_DAYS = 3_650n;
const MAX_DELAY_DAYS = 365n;

/** The functions whose arguments depend on another chain, with the task that derives or checks them. */
export const OWN_TASKS: Readonly<Record<string, string>> = {
  "Gateway.restoreEpoch": "qcp:restore",
  "Gateway.addLane": "qcp:add-lane",
  "ItemLockbox.link": "asset:link",
};

type Check = (session: Session, args: Result) => Promise<void> | void;

/** The other functions that a mistyped argument makes irreversible. `callReceiver.ts` checks who is paid. */
const CHECKS: Readonly<Record<string, Check>> = {
  "Rollup.setMovesHalt": (session, [from]) => requireNearHalt(session, from),
  "EcosystemVault.fund": reviewFunding,
  "AirdropVault.fund": reviewFunding,
  "EcosystemVault.transfer": (session, [token, , amount]) => showAmount(session, token, amount),
  "AirdropVault.transfer": (session, [token, , amount]) => showAmount(session, token, amount),
  "MerkleAirdrop.openRound": (session, [, , , end]) => requireNearRoundEnd(session, end),
  "AccessManager.grantRole": (_session, [, , delay]) => requireShortDelay(delay),
  "AccessManager.setGrantDelay": (_session, [, delay]) => requireShortDelay(delay),
  "AccessManager.setTargetAdminDelay": (_session, [, delay]) => requireShortDelay(delay),
  "AccessManager.revokeRole": (session, [role, account]) => requireOtherAdmin(session, role, account),
  "AccessManager.updateAuthority": (session, [target, authority]) => requireAuthority(session, target, authority),
};

/** Throws if an argument that the user typed would do lasting damage. */
export async function reviewTypedCall(
  session: Session,
  { contract, fragment }: Omit<RestrictedFunction, "role">,
  { data }: Pick<Call, "data">,
): Promise<void> {
  const args = new Interface([fragment]).decodeFunctionData(fragment, data);
  await CHECKS[`${contract}.${fragment.name}`]?.(session, args);
}

/** Throws if only a task of its own may make the call. */
export function requireNoOwnTask({ contract, fragment }: Omit<RestrictedFunction, "role">): void {
  const name = `${contract}.${fragment.name}`;
  const ownTask = OWN_TASKS[name];
  if (ownTask === undefined) return;
  throw new TaskError(
    `A wrong argument of ${name} cannot be corrected. Use \`${taskCommand(ownTask)}\`, which checks the arguments ` +
      "against the other chain.",
  );
}

export function requireNearHalt(session: Session, from: bigint): Promise<void> {
  const harm = "A halt cannot be cancelled, and no earlier one can be announced after it";
  return requireWithin(session, from, MAX_HALT_LEAD_DAYS, harm);
}

export function requireNearRoundEnd(session: Session, end: bigint): Promise<void> {
  return requireWithin(session, end, MAX_FUNDING_DAYS, "Unclaimed COS stays locked until the round ends");
}

/** Throws if a funding would move a pool's end of rewards implausibly far. */
export async function requireNearEnd(session: Session, pool: string, end: bigint): Promise<void> {
  const { nodeStaking, cosStaking } = await openDeployment(session);
  const known = [nodeStaking, cosStaking].find((each) => each?.target === pool);
  if ((await known?.emissionEnd()) === end) return;
  await requireWithin(session, end, MAX_FUNDING_DAYS, "The end of a pool's rewards can never be brought forward");
}

async function reviewFunding(session: Session, [token, pool, amount, end]: Result): Promise<void> {
  await requireNearEnd(session, pool, end);
  await showAmount(session, token, amount);
}

async function showAmount(session: Session, token: string, amount: bigint): Promise<void> {
  const show = await formatterOf(session, token);
  session.say(`The amount is ${show(amount)}.`);
}

async function requireWithin(session: Session, time: bigint, days: bigint, harm: string): Promise<void> {
  if (time <= (await session.time()) + days * DAY) return;
  throw new TaskError(`${formatTime(time)} is more than ${days} days from now. ${harm}, so check the time.`);
}

function requireShortDelay(seconds: bigint): void {
  if (seconds <= MAX_DELAY_DAYS * DAY) return;
  throw new TaskError(
    `A delay of ${seconds} seconds is more than ${MAX_DELAY_DAYS} days. Shortening a delay takes as long as the ` +
      "difference, so check the number.",
  );
}

async function requireOtherAdmin(session: Session, role: bigint, account: string): Promise<void> {
  if (role !== ADMIN_ROLE) return;
  const { accessManager: manager, deploymentFile } = await openDeployment(session);
  const { grants } = await session.waitFor(
    "the search for admins in the logs",
    grantsOf(deploymentFile, session.history),
  );
  for (const other of new Set([...knownAccounts(session, deploymentFile), ...grants.map(([, member]) => member)])) {
    if (other !== account && (await manager.hasRole(ADMIN_ROLE, other)).isMember) return;
  }
  const harm = `No account but ${account} is known to have ADMIN, and without one no role can ever change again.`;
  const { isMember, executionDelay } = await manager.hasRole(ADMIN_ROLE, account);
  if (!isMember) return;
  // A successor's grant has the same delay, so both calls may be scheduled together.
  const data = manager.interface.encodeFunctionData("revokeRole", [role, account]);
  const readyAt = await scheduleOf(manager, await manager.hashOperation(account, manager, data));
  if (readyAt !== 0n || executionDelay === 0n) throw new TaskError(`${harm} Execute the successor's grant first.`);
  session.say(`caution: ${harm} This task executes the call only after a successor has the role.`);
}

async function requireAuthority(session: Session, target: string, authority: string): Promise<void> {
  const data = COUNCIL_ACCESS_MANAGER.encodeFunctionData("canCall", [ZeroAddress, target, "0x00000000"]);
  const answer = await session.provider.call({ to: authority, data }).catch((error: unknown) => {
    if (!isRejectedCall(error)) throw error;
    return "0x";
  });
  if (dataLength(answer) >= 32) return;
  throw new TaskError(
    `${authority} is not an access manager, so nobody could ever call the restricted functions of ${target} again.`,
  );
}
