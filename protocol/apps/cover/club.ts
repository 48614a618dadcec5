/*
 * Mirrors the rules of the `Mutual` contract, for display in the web app and in Hardhat tasks. Times are Unix seconds.
 */

const DAY = 86_400n;
/** The value of `leavesAt` for a member that has not given notice to leave. */
const NEVER = 2n ** 40n - 1n;

/** An account's state in a mutual cover club. `IMutual.Member` documents the fields. */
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

/**
 * An account's membership status in a club. `short` means that its balance is below the club's cap, and `waiting` means
 * that its 30-day waiting period is not over.
 */
export type MembershipStatus = "outside" | "invited" | "short" | "waiting" | "covered" | "leaving";

export const isStaying = ({ leavesAt }: Member): boolean => leavesAt === NEVER;

export function membershipStatusOf(member: Member, cap: bigint, now: bigint): MembershipStatus {
  if (now >= member.leavesAt) return now < member.invitedUntil ? "invited" : "outside";
  if (!isStaying(member)) return "leaving";
  if (member.balance < cap) return "short";
  return now < member.coveredFrom ? "waiting" : "covered";
}

/**
 * Returns the deadline before which a member whose balance fell below the cap can top it up without starting a new
 * waiting period.
 */
export const refillsUntil = ({ paidAt }: Member): bigint => paidAt + 14n * DAY;

export const hasSeat = (seats: bigint, seat: bigint): boolean => (seats >> seat) % 2n === 1n;

/**
 * Returns the time at which voting on a claim ends, the time at which the claim expires, and whether it is still being
 * voted on and still open.
 */
export function claimTimes(claim: { readonly openedAt: bigint; readonly isSettled: boolean }, now: bigint) {
  const endsAt = claim.openedAt + 7n * DAY;
  const expiresAt = claim.openedAt + 14n * DAY;
  return { endsAt, expiresAt, isVoting: now < endsAt, isOpen: !claim.isSettled && now < expiresAt };
}

/**
 * Counts the votes for the motion to admit or expel an account, and the number of votes that the motion needs to pass.
 */
export function tallyOf(subject: Member, members: readonly Member[], now: bigint) {
  const voters = members.filter(isStaying);
  const backers = voters.filter(({ seat }) => now < subject.motionEndsAt && hasSeat(subject.backers, seat));
  return { votes: backers.length, needed: Math.floor(voters.length / 2) + 1 };
}
