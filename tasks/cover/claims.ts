import { sha256 } from "ethers";
import { MUTUAL } from "../../protocol/abi/mutual";
import { parseWhole, fileAt } from "../parseValues";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { submit, eventIn } from "../transactions/submit";
import { clubTask, openClub, type ClubArgs } from "./openClub";

/** Reads a claim, which must be of the named club. */
async function openClaim(session: Session, args: ClubArgs<"claim">) {
  const [opened, claimId] = [await openClub(session, args.club), parseWhole("claim", args.claim)];
  const claim = claimId < 2n ** 64n ? await opened.mutual.claimOf(claimId) : undefined;
  if (claim?.clubId !== opened.id) throw new TaskError(`--claim ${claimId}: club ${opened.id} has no such claim`);
  return { ...opened, claimId, claim };
}

clubTask("cover:claim", "Opens a claim in a club")
  .addParam("amount", "Amount per head, up to the cap")
  .addParam("document", "File that shows the loss; only its SHA-256 is sent")
  .setAction(async (args: ClubArgs<"amount" | "document">, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { mutual, call, id, club, unit } = await openClub(session, args.club);
    const [asked, document] = [unit.parse("amount", args.amount), sha256(await fileAt("document", args.document))];
    if (asked > club.cap) throw new TaskError(`--amount ${args.amount}: the cap is ${unit.show(club.cap)}`);
    const what = `Ask each covered member of club ${id} for ${unit.show(asked)}`;
    const receipt = await submit(session, what, call("openClaim", id, asked, document));
    const { claimId } = eventIn(receipt, mutual, MUTUAL, "ClaimOpened");
    session.say(`This is claim ${claimId}. Run cover:settle in 7 to 14 days, or it lapses`);
    return claimId;
  });

clubTask("cover:vote", "Names the amount that each member shall pay for a claim")
  .addParam("claim", "The claim's number")
  .addParam("amount", "Amount per head, from 0 to what is asked")
  .addOptionalParam("document", "Vote only if this file is the claim's document")
  .setAction(async (args: ClubArgs<"claim" | "amount"> & { readonly document?: string }, hre) => {
    const session = await openSession(hre, args);
    const { call, unit, claimId, claim } = await openClaim(session, args);
    if (args.document !== undefined && sha256(await fileAt("document", args.document)) !== claim.document)
      throw new TaskError(`--document ${args.document}: this is not the document of claim ${claimId}`);
    const amount = unit.parse("amount", args.amount);
    if (amount > claim.asked) throw new TaskError(`--amount ${args.amount}: it asks for ${unit.show(claim.asked)}`);
    await submit(
      session,
      `Vote that each pays ${unit.show(amount)} to ${claim.claimant}`,
      call("vote", claimId, amount),
    );
  });

clubTask("cover:settle", "Pays a claim whose voting has ended")
  .addParam("claim", "The claim's number")
  .setAction(async (args: ClubArgs<"claim">, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { mutual, call, id, unit, claimId, claim } = await openClaim(session, args);
    const [award, room] = [await mutual.awardOf(claimId), await mutual.remainingCap(id)];
    const amount = award > room ? `only ${unit.show(room)} of the voted ${unit.show(award)}` : unit.show(award);
    const receipt = await submit(session, `Settle claim ${claimId} for ${amount} per head`, call("settle", claimId));
    const total = eventIn(receipt, mutual, MUTUAL, "ClaimSettled").amount;
    session.say(`The balance of ${claim.claimant} has grown by ${unit.show(total)}`);
    return total;
  });
