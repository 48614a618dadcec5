import { task } from "hardhat/config";
import { claimTimes, membershipStatusOf, type MembershipStatus } from "../../../protocol/apps/cover/club";
import { formatTime } from "../../explain";
import { openSession } from "../../session";
import { withSessionParams } from "../../taskParams";
import { openClub, type ClubArgs } from "./openClub";

interface ShownMember {
  readonly account: string | undefined;
  readonly balance: bigint;
  readonly status: MembershipStatus;
  /** The Unix time at which a member stops waiting or leaving. */
  readonly until: bigint | undefined;
}

/** An open claim. `asked` and `approved` are amounts per member. */
interface ShownClaim {
  readonly id: bigint;
  readonly claimant: string;
  readonly asked: bigint;
  readonly approved: bigint;
  readonly endsAt: bigint;
  readonly expiresAt: bigint;
  readonly document: string;
}

export interface ShownClub {
  readonly token: string;
  readonly cap: bigint;
  readonly remainingCap: bigint;
  readonly members: readonly ShownMember[];
  readonly claims: readonly ShownClaim[];
}

withSessionParams(task("cover:show", "Prints a club's cap, members, balances and open claims"))
  .addParam("club", "Club ID")
  .setAction(async (args: ClubArgs, hre): Promise<ShownClub> => {
    const session = await openSession(hre, args);
    const { mutual, id, club, members, unit, risk } = await openClub(session, args.club);
    const now = await session.time();
    const remainingCap = await mutual.remainingCap(id);
    session.say(`${risk}. The remaining cap is ${unit.show(remainingCap)} per member`);
    const shown: ShownMember[] = [];
    const claims: ShownClaim[] = [];
    for (const [seat, member] of members.entries()) {
      const { balance, coveredFrom, leavesAt, claimId } = member;
      const account = club.seats[seat];
      const status = membershipStatusOf(member, club.cap, now);
      const until = { waiting: coveredFrom, leaving: leavesAt }[status as string];
      shown.push({ account, balance, status, until });
      session.say(`${account}  ${unit.show(balance)}  ${status}${until ? ` until ${formatTime(until)}` : ""}`);
      const claim = await mutual.claimOf(claimId);
      const { isOpen, endsAt, expiresAt } = claimTimes(claim, now);
      if (!isOpen) continue;
      const { claimant, asked, document } = claim;
      const approved = await mutual.awardOf(claimId);
      claims.push({ id: claimId, claimant, asked, approved, endsAt, expiresAt, document });
      session.say(`  claim ${claimId}: ${unit.show(approved)} approved of ${unit.show(asked)} requested per member`);
      session.say(`  settle from ${formatTime(endsAt)} to ${formatTime(expiresAt)}; document ${document}`);
    }
    return { token: club.token, cap: club.cap, remainingCap, members: shown, claims };
  });
