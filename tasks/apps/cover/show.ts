import { task } from "hardhat/config";
import { claimTimes, membershipStatusOf, type MembershipStatus } from "../../../protocol/apps/cover/club";
import { formatTime } from "../../explain";
import { openSession } from "../../session";
import { withSessionParams } from "../../taskParams";
import { openClub, type ClubArgs } from "./openClub";

withSessionParams(task("cover:show", "Prints a club's cap, members, balances and open claims"), "members")
  .addParam("club", "Club ID")
  .setAction(async (args: ClubArgs, hre): Promise<readonly MembershipStatus[]> => {
    const session = await openSession(hre, args);
    const { mutual, id, club, members, unit, risk } = await openClub(session, args.club);
    const now = await session.time();
    session.say(`${risk}. The remaining cap is ${unit.show(await mutual.remainingCap(id))} per member`);
    const statuses = members.map((member) => membershipStatusOf(member, club.cap, now));
    for (const [seat, { balance, coveredFrom, leavesAt, claimId }] of members.entries()) {
      const until = { waiting: coveredFrom, leaving: leavesAt }[statuses[seat] as string];
      session.say(
        `${club.seats[seat]}  ${unit.show(balance)}  ${statuses[seat]}${until ? ` until ${formatTime(until)}` : ""}`,
      );
      const claim = await mutual.claimOf(claimId);
      const { isOpen, endsAt, expiresAt } = claimTimes(claim, now);
      if (!isOpen) continue;
      session.say(
        `  claim ${claimId}: ${unit.show(await mutual.awardOf(claimId))} approved of ${unit.show(claim.asked)} ` +
          "requested per member",
      );
      session.say(`  settle from ${formatTime(endsAt)} to ${formatTime(expiresAt)}; document ${claim.document}`);
    }
    return statuses;
  });
