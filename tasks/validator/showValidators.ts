import { formatEther } from "ethers";
import { operatorView } from "../../relayer/cassini/operatorStatus";
import { showCOS } from "../currency";
import { fromWhenOn, formatTime } from "../explain";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import { ABSENCE_LABELS, STATUS, STATUS_LABELS, type Validators } from "./registry";
import { oneLine } from "../../sdk/printable";

export interface ValidatorStatus {
  readonly operator: string;
  readonly status: string;
  readonly signer: string;
  /** Delegations in COS wei: `ownBond` is self-delegated, and `bond` is the total. */
  readonly ownBond: bigint;
  readonly bond: bigint;
  /** The validator's collateral, in wei. */
  readonly deposit: bigint;
  readonly commissionBps: bigint;
  /** How many of the last 10,000 attestations the validator missed. */
  readonly missed: bigint;
  readonly publicUrl: string;
  /** A candidate's votes, or why a validator is inactive. It is empty otherwise. */
  readonly reason: string;
}

/** Every validator, and the state of the election. */
export interface ValidatorsStatus {
  readonly operators: readonly ValidatorStatus[];
  readonly active: number;
  readonly members: bigint;
  /** The validator that enters the active set next. */
  readonly next: string | undefined;
  readonly latestEpoch: bigint;
  /** The Unix time from which the next epoch can be published. */
  readonly publishableFrom: bigint;
}

/** Prints every validator, and then the state of the election. */
export async function showValidators(session: Session, validators: Validators): Promise<ValidatorsStatus> {
  const { registry } = validators;
  const operators: ValidatorStatus[] = [];
  for (const account of await registry.operators()) operators.push(await showValidator(session, validators, account));
  const active = operators.filter(({ status }) => status === "active").length;
  const members = await registry.members();
  const candidate = await registry.nextActiveSetCandidate();
  const next = BigInt(candidate) === 0n ? undefined : candidate;
  const latestEpoch = await registry.latestEpoch();
  const publishableFrom = await registry.publishableFrom();
  session.say(`${active} of 21 places in the active set are taken, ${members} members`);
  if (next !== undefined) session.say(`${next} is next to enter the active set`);
  session.say(`epoch ${latestEpoch}; the next ${fromWhenOn(publishableFrom, await session.time())}`);
  return { operators, active, members, next, latestEpoch, publishableFrom };
}

/** Prints one validator's status, collateral and delegations. */
export async function showValidator(
  session: Session,
  validators: Validators,
  account: string,
): Promise<ValidatorStatus> {
  const { registry, delegation, nodes, liveness } = validators;
  const operator = await registry.operatorOf(account);
  if (operator.status === STATUS.none) throw new TaskError(`${account} has never registered as a validator.`);
  const position = await nodes.boundPosition(account);
  const pool = await delegation.poolOf(account);
  const own = await delegation.positionOf(account, account);
  const why = await reason(session, validators, account);
  const found: ValidatorStatus = {
    operator: account,
    status: STATUS_LABELS[Number(operator.status)] ?? "unknown",
    signer: operator.signer,
    ownBond: own.bond,
    bond: pool.bond,
    deposit: position === 0n ? 0n : await nodes.principalOf(position),
    commissionBps: pool.commissionBps,
    missed: await liveness.missedOf(account),
    publicUrl: oneLine(operatorView(operator).publicUrl),
    reason: why.replace(/^,? /, ""),
  };
  session.say(`${account}: ${found.status}${why}`);
  session.say(
    `  collateral ${formatEther(found.deposit)} BNB, delegated ${showCOS(found.bond)}, of which ` +
      `${showCOS(found.ownBond)} is self-delegated`,
  );
  session.say(
    `  commission ${Number(found.commissionBps) / 100} %, missed ${found.missed} of the last 10,000 attestations ` +
      "(jailed above 3,000)",
  );
  session.say(`  signing key ${found.signer}, public URL ${found.publicUrl}`);
  return found;
}

async function reason(session: Session, { registry }: Validators, account: string): Promise<string> {
  const { status, absence, inactiveSince } = await registry.operatorOf(account);
  if (status === STATUS.candidate) {
    const { expiresAt } = await registry.proposalOf(account);
    const votes = await registry.presentVotes(account);
    const needed = await registry.votesNeeded(account);
    const until = (await session.time()) < expiresAt ? `until ${formatTime(expiresAt)}` : "expired";
    return `, has ${votes} of the ${needed} votes needed, ${until}`;
  }
  if (status !== STATUS.inactive) return "";
  const deadline = formatTime(await registry.closableAt(account));
  return ` since ${formatTime(inactiveSince)}: ${ABSENCE_LABELS[Number(absence)]}; deadline to return: ${deadline}`;
}
