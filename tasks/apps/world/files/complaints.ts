import { task } from "hardhat/config";
import { FILES } from "../../../../protocol/abi/files";
import { parseSubject } from "../../../../protocol/apps/world/subject";
import { cleanText } from "../../../../protocol/input/text";
import { parseId } from "../../../parseValues";
import { openSession } from "../../../session";
import { TaskError } from "../../../taskError";
import { withCommonParams, type CommonArgs } from "../../../taskParams";
import { submitPaid } from "../../../transactions/allowance";
import { submit, eventIn } from "../../../transactions/submit";
import { openWorld } from "../openWorld";
import { requireItem } from "../../../game/knownIds";

type Args<Name extends string> = CommonArgs & Readonly<Record<Name, string>>;

withCommonParams(
  task("files:complain", "Asks the arbiter to block or unblock a file, a parcel or a creation"),
  "complaint",
)
  .addParam("subject", "CID of a file, or the item ID of a parcel or a creation")
  .addParam("reason", "Reason for the complaint, up to 2,000 bytes. It is permanently public")
  .setAction(async (args: Args<"subject" | "reason">, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { files, cos } = await openWorld(session);
    const typed = cleanText(args.subject);
    const subject = parseSubject(typed);
    if (subject === undefined) throw new TaskError(`--subject ${args.subject}: expected a CID or an item ID.`);
    if (/^\d+$/.test(typed)) await requireItem(session, "subject", BigInt(subject));
    const data = files.interface.encodeFunctionData("complain", [subject, args.reason]);
    const to = await files.getAddress();
    const fee = await files.COMPLAINT_FEE();
    const receipt = await submitPaid(session, `Complain about ${typed}`, { to, data }, cos, fee);
    const id = eventIn(receipt, files, FILES, "Complained").complaintId;
    session.say(`  Filed complaint ${id}. The fee is refunded unless the complaint is dismissed.`);
    return id;
  });

withCommonParams(task("files:respond", "Responds to an open complaint"))
  .addParam("complaint", "Complaint ID")
  .addParam("text", "Text of the response, up to 2,000 bytes. It is permanently public")
  .setAction(async (args: Args<"complaint" | "text">, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { files } = await openWorld(session);
    const data = files.interface.encodeFunctionData("respond", [parseId("complaint", args.complaint), args.text]);
    await submit(session, `Respond to complaint ${args.complaint}`, { to: await files.getAddress(), data });
  });

withCommonParams(
  task("files:expire-complaint", "Closes a complaint that received no ruling within 45 days, and refunds its fee"),
)
  .addParam("complaint", "Complaint ID")
  .setAction(async (args: Args<"complaint">, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { files } = await openWorld(session);
    const data = files.interface.encodeFunctionData("expireComplaint", [parseId("complaint", args.complaint)]);
    await submit(session, `Close expired complaint ${args.complaint}`, { to: await files.getAddress(), data });
  });
