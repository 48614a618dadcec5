import { MUTUAL } from "../../../protocol/abi/mutual";
import { hashAt } from "../../inputFile";
import { parseId } from "../../parseValues";
import { openSession, type Session } from "../../session";
import { TaskError } from "../../taskError";
import { submit, eventIn } from "../../transactions/submit";
import { clubTask, openClub, type ClubArgs } from "./openClub";

/** Reads the claim in `--claim`, and throws unless it belongs to the club in `--club`. */
async function openClaim(session: Session, args: ClubArgs<"claim">) {
  const opened = await openClub(session, args.club);
  const claimId = parseId("claim", args.claim);
  const claim = claimId < 2n ** 64n ? await opened.mutual.claimOf(claimId) : undefined;
  if (claim?.clubId !== opened.id) {
    throw new TaskError(`--claim ${claimId}: club ${opened.id} has no such claim. cover:show lists the open claims.`);
  }
  return { ...opened, claimId, claim };
}

clubTask("cover:claim", "Opens a claim for a loss in a mutual cover club", "claim")
  .addParam("amount", "Amount to request from each covered member, up to the club's cap")
  .addParam("document", "Path of a file that documents the loss. Only its SHA-256 hash is sent")
  .setAction(async (args: ClubArgs<"amount" | "document">, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { mutual, call, id, club, unit } = await openClub(session, args.club);
    const asked = unit.parse("amount", args.amount);
    const document = hashAt("document", args.document);
    if (asked > club.cap) {
      throw new TaskError(`--amount ${args.amount}: the amount exceeds the club's cap of ${unit.show(club.cap)}.`);
    }
    const what = `Ask each covered member of club ${id} for ${unit.show(asked)}`;
    const receipt = await submit(session, what, call("openClaim", id, asked, document));
    const { claimId } = eventIn(receipt, mutual, MUTUAL, "ClaimOpened");
    session.say(`Opened claim ${claimId}. Run cover:settle in 7 to 14 days, or the claim expires.`);
    return claimId;
  });

clubTask("cover:vote", "Votes on the amount that each member should pay for a claim")
  .addParam("claim", "Claim ID")
  .addParam("amount", "Amount per member, from 0 to the requested amount")
  .addOptionalParam("document", "Path of a file. Vote only if its hash matches the claim's document")
  .setAction(async (args: ClubArgs<"claim" | "amount"> & { readonly document?: string }, hre) => {
    const session = await openSession(hre, args);
    const { call, unit, claimId, claim } = await openClaim(session, args);
    if (args.document !== undefined && hashAt("document", args.document) !== claim.document) {
      throw new TaskError(
        `--document ${args.document}: this is not the document of claim ${claimId}, because its hash differs. ` +
          "No vote was sent.",
      );
    }
    const amount = unit.parse("amount", args.amount);
    if (amount > claim.asked) {
      throw new TaskError(
        `--amount ${args.amount}: the amount exceeds the ${unit.show(claim.asked)} that the claim requests.`,
      );
    }
    await submit(
      session,
      `Vote for each member to pay ${unit.show(amount)} to ${claim.claimant}`,
      call("vote", claimId, amount),
    );
  });

clubTask("cover:settle", "Pays out a claim after its voting period has ended", "amount")
  .addParam("claim", "Claim ID")
  .setAction(async (args: ClubArgs<"claim">, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { mutual, call, id, unit, claimId, claim } = await openClaim(session, args);
    const award = await mutual.awardOf(claimId);
    const room = await mutual.remainingCap(id);
    const amount = award > room ? `only ${unit.show(room)} of the voted ${unit.show(award)}` : unit.show(award);
    const receipt = await submit(session, `Settle claim ${claimId} for ${amount} per member`, call("settle", claimId));
    const total = eventIn(receipt, mutual, MUTUAL, "ClaimSettled").amount;
    session.say(`Credited ${unit.show(total)} to the balance of ${claim.claimant}`);
    return total;
  });
