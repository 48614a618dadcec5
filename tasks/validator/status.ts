import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { operatorView } from "../../relayer/cassini/operatorStatus";
import { showCOS } from "../currency";
import { fromWhenOn, formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { ABSENCE_LABELS, openRegistry, STATUS, STATUS_LABELS, type Validators } from "./registry";
import { oneLine } from "../../sdk/printable";

interface StatusArgs extends CommonArgs {
  readonly validator?: string;
}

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
}

withCommonParams(
  task("validator:status", "Shows the status, collateral and delegations of all validators, or of one"),
  "validators",
)
  .addOptionalParam("validator", "Address or name of a validator's account (default: all validators)")
  .setAction(async (args: StatusArgs, hre): Promise<readonly ValidatorStatus[]> => {
    const session = await openSession(hre, args);
    const validators = await openRegistry(session);
    const accounts =
      args.validator === undefined
        ? await validators.registry.operators()
        : [await session.account("validator", args.validator)];
    const all: ValidatorStatus[] = [];
    for (const account of accounts) all.push(await show(session, validators, account));
    if (args.validator === undefined) await showElection(session, validators, all);
    return all;
  });

async function show(session: Session, validators: Validators, account: string): Promise<ValidatorStatus> {
  const { registry, delegation, nodes, liveness } = validators;
  const operator = await registry.operatorOf(account);
  if (operator.status === STATUS.none) throw new TaskError(`${account} has never registered as a validator.`);
  const position = await nodes.boundPosition(account);
  const pool = await delegation.poolOf(account);
  const own = await delegation.positionOf(account, account);
  const found: ValidatorStatus = {
    operator: account,
    status: STATUS_LABELS[Number(operator.status)] ?? "unknown",
    signer: operator.signer,
    ownBond: own.bond,
    bond: pool.bond,
    deposit: position === 0n ? 0n : await nodes.principalOf(position),
    commissionBps: pool.commissionBps,
    missed: await liveness.missedOf(account),
  };
  session.say(`${account}: ${found.status}${await reason(session, validators, account)}`);
  session.say(
    `  collateral ${formatEther(found.deposit)} BNB, delegated ${showCOS(found.bond)}, of which ` +
      `${showCOS(found.ownBond)} is self-delegated`,
  );
  session.say(
    `  commission ${Number(found.commissionBps) / 100} %, missed ${found.missed} of the last 10,000 attestations ` +
      "(jailed above 3,000)",
  );
  const publicUrl = oneLine(operatorView(operator).publicUrl);
  session.say(`  signing key ${found.signer}, public URL ${publicUrl}`);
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

async function showElection(
  session: Session,
  { registry }: Validators,
  all: readonly ValidatorStatus[],
): Promise<void> {
  const active = all.filter(({ status }) => status === "active").length;
  const next = await registry.nextActiveSetCandidate();
  const due = await registry.publishableFrom();
  session.say(`${active} of 21 places in the active set are taken, ${await registry.members()} members`);
  if (BigInt(next) !== 0n) session.say(`${next} is next to enter the active set`);
  session.say(`epoch ${await registry.latestEpoch()}; the next ${fromWhenOn(due, await session.time())}`);
}
