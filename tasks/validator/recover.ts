import { task } from "hardhat/config";
import { taskCommand } from "../../runtime/hints";
import { formatTime } from "../explain";
import { loadDeployed } from "../openDeployment";
import {
  actForRole,
  doneBefore,
  executionWindowOf,
  withRoleParams,
  type ExecutionWindow,
  type RoleArgs,
  type RoleOutcome,
} from "../role/act";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { ABSENCE, openRegistry, STATUS, STATUS_LABELS, type Validators } from "./registry";

interface RecoverArgs extends RoleArgs {
  readonly candidate: string;
}

/** What has to happen next in a recovery, and the instruction that is printed for it. */
interface NextStep {
  readonly name:
    | "schedule"
    | "register"
    | "propose"
    | "close"
    | "vote"
    | "wait"
    | "execute"
    | "cancel"
    | "admit"
    | "outbid"
    | "publish";
  readonly text: string;
}

export interface Recovery {
  /** The candidate's votes, which are 0 unless its proposal is open. */
  readonly votes: bigint;
  readonly needed: bigint;
  readonly next: NextStep["name"];
  /** Undefined if `ADMIN` had nothing to do. */
  readonly outcome: RoleOutcome["outcome"] | undefined;
}

/** The state of one candidate's admission. All times are Unix seconds. */
interface Admission extends ExecutionWindow {
  readonly candidate: string;
  readonly status: bigint;
  readonly votes: bigint;
  readonly needed: bigint;
  readonly proposalEndsAt: bigint;
  /** The jailed operators that can no longer return, but count toward `needed` until they are closed. */
  readonly closable: readonly string[];
  readonly now: bigint;
}

withRoleParams(
  task(
    "validator:recover",
    "Admits a validator with the ADMIN role and the votes of more than a third of the operators. Schedules or " +
      "executes the admission, and shows the votes and the next step",
  ),
)
  .addParam("candidate", "The account to admit. It can register after the admission has been scheduled")
  .setAction(async (args: RecoverArgs, hre): Promise<Recovery> => {
    const session = await openSession(hre, args);
    const validators = await openRegistry(session);
    const { registry, address } = validators;
    const candidate = await session.account("candidate", args.candidate);
    const context = { session, args, deploymentFile: await loadDeployed(session), isPreparedLater: true };
    const what = `Admit ${candidate} as a validator by recovery`;
    const call = { to: address, data: registry.interface.encodeFunctionData("admitByRecovery", [candidate]) };
    const read = async () =>
      readAdmission(session, validators, candidate, await executionWindowOf(context, what, call));

    const act = async (admission: Admission): Promise<RoleOutcome | undefined> => {
      if (args.cancel === true) return actForRole(context, what, call);
      requireAdmissible(admission);
      const { name } = await nextStep(session, validators, admission);
      if (name === "schedule" || name === "execute") return actForRole(context, what, call);
      // This records an execution that a Safe has made in the deployment file.
      return isMember(admission) ? doneBefore(context, what, call) : undefined;
    };
    const outcome = await act(await read());

    const admission = await read();
    const { status, votes, needed, readyAt, expiresAt, closable } = admission;
    const next = await nextStep(session, validators, admission);
    session.say(`${candidate}: ${STATUS_LABELS[Number(status)]}`);
    if (!isMember(admission)) session.say(`  votes in favor: ${votes} of the ${needed} needed for a recovery`);
    for (const operator of isMember(admission) ? [] : closable) {
      session.say(
        `  ${operator} is jailed, and counts toward the votes needed until it is closed with validator:close`,
      );
    }
    if (readyAt !== 0n) {
      session.say(`  the admission is scheduled for ${formatTime(readyAt)}, and expires at ${formatTime(expiresAt)}`);
    }
    if (args.cancel !== true) session.say(`Next step: ${next.text}`);
    return { votes, needed, next: next.name, outcome: outcome?.outcome };
  });

const isMember = ({ status }: Admission): boolean => status === STATUS.active || status === STATUS.standby;

async function readAdmission(
  session: Session,
  validators: Validators,
  candidate: string,
  window: ExecutionWindow,
): Promise<Admission> {
  const { registry } = validators;
  const now = await session.time();
  const { status } = await registry.operatorOf(candidate);
  const { expiresAt: proposalEndsAt } = await registry.proposalOf(candidate);
  const votes = now < proposalEndsAt ? await registry.presentVotes(candidate) : 0n;
  const needed = await registry.recoveryVotesNeeded();
  const closable = await closableJailed(validators, now);
  return { ...window, candidate, status, votes, needed, proposalEndsAt, closable, now };
}

async function closableJailed({ registry }: Validators, now: bigint): Promise<readonly string[]> {
  if ((await registry.jailed()) === 0n) return [];
  const closable: string[] = [];
  for (const operator of await registry.operators()) {
    const { status, absence } = await registry.operatorOf(operator);
    const isJailed = status === STATUS.inactive && absence === ABSENCE.missed;
    if (isJailed && (await registry.closableAt(operator)) <= now) closable.push(operator);
  }
  return closable;
}

function requireAdmissible({ candidate, status }: Admission): void {
  if (status < STATUS.inactive) return;
  const remedy =
    status === STATUS.inactive
      ? "It can return with validator:unjail for seven days after it became inactive. After that, choose a new account."
      : "Choose a new account.";
  throw new TaskError(`Cannot admit ${candidate} because it is ${STATUS_LABELS[Number(status)]}. ${remedy}`);
}

async function nextStep(session: Session, validators: Validators, admission: Admission): Promise<NextStep> {
  const { candidate, status, votes, needed, proposalEndsAt, readyAt, expiresAt, closable, now } = admission;
  if (isMember(admission)) return stepAfterAdmission(validators, admission);
  if (readyAt === 0n) return { name: "schedule", text: "ADMIN schedules the admission with this task." };
  if (status === STATUS.none) return registrationStep(validators, candidate);

  const vote = `${taskCommand("validator:vote")} --network ${session.network} --candidate ${candidate}`;
  if (proposalEndsAt <= readyAt || proposalEndsAt <= now) {
    // A proposal that opens half a voting period before the delay ends leaves time both to vote and to execute.
    const midway = readyAt - (await validators.registry.VOTING_SECONDS()) / 2n;
    const from = midway > proposalEndsAt ? midway : proposalEndsAt;
    const when = from > now ? `Wait until ${formatTime(from)}. The candidate then` : "The candidate now";
    const reason = "The proposal must be open when the admission is executed, and earlier votes do not count.";
    return { name: "propose", text: `${reason} ${when} renews it with: ${vote}` };
  }
  const deadline = `before ${formatTime(proposalEndsAt < expiresAt ? proposalEndsAt : expiresAt)}`;
  if (votes < needed && closable.length > 0) {
    const close = `${taskCommand("validator:close")} --network ${session.network} --validator ${closable[0]}`;
    return { name: "close", text: `Anyone closes the jailed operators ${deadline}, starting with: ${close}` };
  }
  if (votes < needed) {
    return { name: "vote", text: `${needed - votes} more of the validators must vote ${deadline} with: ${vote}` };
  }
  if (now < readyAt) {
    return { name: "wait", text: `Run this task again after ${formatTime(readyAt)} and ${deadline}.` };
  }
  return { name: "execute", text: `ADMIN executes the admission with this task ${deadline}.` };
}

async function registrationStep({ nodes }: Validators, candidate: string): Promise<NextStep> {
  const text = "The candidate registers with validator:register.";
  if ((await nodes.coreOpen()) || (await nodes.isGenesisOperator(candidate))) return { name: "register", text };
  const obstacle =
    `Core nodes are not open yet, so ${candidate} cannot stake one. They open once ${await nodes.CORE_OPENS_AT()} ` +
    "cellular nodes have been staked, which anyone can do with node:pledge.";
  return { name: "register", text: `${text} ${obstacle}` };
}

async function stepAfterAdmission({ registry }: Validators, { status, readyAt }: Admission): Promise<NextStep> {
  if (readyAt !== 0n) {
    return {
      name: "cancel",
      text: "The scheduled admission is no longer needed. ADMIN cancels it by adding --cancel.",
    };
  }
  if (status === STATUS.standby) {
    return { name: "outbid", text: "The active set is full. Outbid its weakest validator with validator:delegate." };
  }
  const missing = (await registry.MIN_ACTIVE_VALIDATORS()) - (await registry.members());
  if (missing > 0n) return { name: "admit", text: `Admit ${missing} more, so that a signer set can be published.` };
  const publish = "Publish the next signer set with qcp:rotate, unless a relayer has done so.";
  return { name: "publish", text: `${publish} ${await goalOf(registry)}` };
}

/** States when the recovery is complete. Jailed operators count, because they can return at any time. */
async function goalOf(registry: Validators["registry"]): Promise<string> {
  const operators = (await registry.members()) + (await registry.jailed());
  const toAdmit = ((await registry.ADMISSION_BPS()) * operators) / 10_000n + 1n;
  const moreThanTwoThirds = (2n * operators) / 3n + 1n;
  const working = toAdmit > moreThanTwoThirds ? toAdmit : moreThanTwoThirds;
  return (
    `Admit more candidates unless ${working} of the ${operators} operators sign and vote. Jailing does not remove a ` +
    "striker, which can return with validator:unjail."
  );
}
