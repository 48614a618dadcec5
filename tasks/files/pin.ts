import { task } from "hardhat/config";
import { fileIdOf } from "../../protocol/files/blocks";
import { CID, MAX_FILE_BYTES, digestOf, type FileId } from "../../protocol/files/cid";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openWorld, readBytes, sayUpload } from "../world/openWorld";

interface PinArgs extends CommonArgs {
  readonly file?: string;
  readonly unpin?: string;
}

async function fileOf({ file, unpin }: PinArgs): Promise<FileId> {
  if ((file === undefined) === (unpin === undefined)) throw new TaskError("name --file to list, or --unpin");
  if (file !== undefined) return fileIdOf(await readBytes("file", file, MAX_FILE_BYTES));
  if (unpin === undefined || !CID.test(unpin)) throw new TaskError(`--unpin ${unpin}: not a CID such as bafkrei…`);
  return { cid: unpin, size: 0 };
}

withCommonParams(task("files:pin", "Lists a file for hosts to keep, against the account's pledge, or drops one"))
  .addOptionalParam("file", "The file to list")
  .addOptionalParam("unpin", "CID of a file to drop")
  .setAction(async (args: PinArgs, hre): Promise<FileId> => {
    const session = await openSession(hre, args);
    const { files } = await openWorld(session);
    const { cid, size } = await fileOf(args);
    const data = files.interface.encodeFunctionData("pin", [digestOf(cid), size]);
    const what = size === 0 ? `Drop ${cid}` : `List ${cid}, ${size} bytes`;
    await submit(session, what, { to: await files.getAddress(), data });
    if (args.file !== undefined) sayUpload(session, args.file, cid);
    return { cid, size };
  });
