/* The rules of `Mutual` that pages and tasks show. Times are Unix seconds. */

const DAY = 86_400n;
/** `leavesAt` of a member without a notice. */
const NEVER = 2n ** 40n - 1n;

/** An account's state in a club, as `IMutual.Member` explains it. */
export type Member = Readonly<
  Record<
    | "balance"
    | "coveredFrom"
    | "paidAt"
    | "leavesAt"
    | "seat"
    | "invitedUntil"
    | "motionEndsAt"
    | "backers"
    | "claimId",
    bigint
  >
>;

/** `short`: it has less than the cap. `waiting`: its 30 days run. */
export type Standing = "outside" | "invited" | "short" | "waiting" | "covered" | "leaving";

export const isStaying = ({ leavesAt }: Member): boolean => leavesAt === NEVER;

export function standingOf(member: Member, cap: bigint, now: bigint): Standing {
  if (now >= member.leavesAt) return now < member.invitedUntil ? "invited" : "outside";
  if (!isStaying(member)) return "leaving";
  if (member.balance < cap) return "short";
  return now < member.coveredFrom ? "waiting" : "covered";
}

/** Returns the time before which a member that is short can refill without a new wait. */
export const refillsUntil = ({ paidAt }: Member): bigint => paidAt + 14n * DAY;

export const hasSeat = (seats: bigint, seat: bigint): boolean => (seats >> seat) % 2n === 1n;

/** Returns the end of a claim's voting, the time at which it lapses, and its stage. */
export function claimTimes(claim: { readonly openedAt: bigint; readonly isSettled: boolean }, now: bigint) {
  const [endsAt, expiresAt] = [claim.openedAt + 7n * DAY, claim.openedAt + 14n * DAY];
  return { endsAt, expiresAt, isVoting: now < endsAt, isOpen: !claim.isSettled && now < expiresAt };
}

/** Counts the votes for the motion on an account, and those that it needs. */
export function tallyOf(subject: Member, members: readonly Member[], now: bigint) {
  const voters = members.filter(isStaying);
  const backers = voters.filter(({ seat }) => now < subject.motionEndsAt && hasSeat(subject.backers, seat));
  return { votes: backers.length, needed: Math.floor(voters.length / 2) + 1 };
}
