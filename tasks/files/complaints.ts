import { task } from "hardhat/config";
import { FILES } from "../../protocol/abi/files";
import { parseSubject } from "../../protocol/world/subject";
import { parseWhole } from "../parseValues";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submitPaid } from "../transactions/allowance";
import { submit, eventIn } from "../transactions/submit";
import { openWorld } from "../world/openWorld";

type Args<Name extends string> = CommonArgs & Readonly<Record<Name, string>>;

withCommonParams(task("files:complain", "Asks the arbiter to block a file, a parcel or a work, or to lift a block"))
  .addParam("subject", "A file's CID, or the item id of a parcel or a work")
  .addParam("reason", "Public for ever; at most 2,000 bytes")
  .setAction(async (args: Args<"subject" | "reason">, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { files, cos } = await openWorld(session);
    const subject = parseSubject(args.subject);
    if (subject === undefined) throw new TaskError(`--subject ${args.subject}: neither a CID nor an item's id`);
    const data = files.interface.encodeFunctionData("complain", [subject, args.reason]);
    const [to, fee] = [await files.getAddress(), await files.COMPLAINT_FEE()];
    const receipt = await submitPaid(session, `Complain about ${args.subject}`, { to, data }, cos, fee);
    const id = eventIn(receipt, files, FILES, "Complained").complaintId;
    session.say(`  it is complaint ${id}; the fee returns unless it is dismissed`);
    return id;
  });

withCommonParams(task("files:respond", "Answers an open complaint"))
  .addParam("complaint", "Its number")
  .addParam("text", "Public for ever; at most 2,000 bytes")
  .setAction(async (args: Args<"complaint" | "text">, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { files } = await openWorld(session);
    const data = files.interface.encodeFunctionData("respond", [parseWhole("complaint", args.complaint), args.text]);
    await submit(session, `Answer complaint ${args.complaint}`, { to: await files.getAddress(), data });
  });

withCommonParams(
  task("files:expire-complaint", "Closes a complaint that got no ruling in 45 days, and returns its fee"),
)
  .addParam("complaint", "Its number")
  .setAction(async (args: Args<"complaint">, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { files } = await openWorld(session);
    const data = files.interface.encodeFunctionData("expireComplaint", [parseWhole("complaint", args.complaint)]);
    await submit(session, `Let complaint ${args.complaint} lapse`, { to: await files.getAddress(), data });
  });
