import { task } from "hardhat/config";
import { fileIdOf } from "../../protocol/files/blocks";
import { CID, MAX_FILE_BYTES, digestOf, type FileId } from "../../protocol/files/cid";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openWorld, readBytes, sayUpload } from "../world/openWorld";

interface KeepArgs extends CommonArgs {
  readonly file?: string;
  readonly drop?: string;
}

async function fileOf({ file, drop }: KeepArgs): Promise<FileId> {
  if ((file === undefined) === (drop === undefined)) throw new TaskError("name --file to list, or --drop");
  if (file !== undefined) return fileIdOf(await readBytes("file", file, MAX_FILE_BYTES));
  if (drop === undefined || !CID.test(drop)) throw new TaskError(`--drop ${drop}: not a CID such as bafkrei…`);
  return { cid: drop, size: 0 };
}

withCommonParams(task("files:keep", "Lists a file for hosts to keep, against the account's pledge, or drops one"))
  .addOptionalParam("file", "The file to list")
  .addOptionalParam("drop", "CID of a file to drop")
  .setAction(async (args: KeepArgs, hre): Promise<FileId> => {
    const session = await openSession(hre, args);
    const { files } = await openWorld(session);
    const { cid, size } = await fileOf(args);
    const data = files.interface.encodeFunctionData("keep", [digestOf(cid), size]);
    const what = size === 0 ? `Drop ${cid}` : `List ${cid}, ${size} bytes`;
    await submit(session, what, { to: await files.getAddress(), data });
    if (args.file !== undefined) sayUpload(session, args.file, cid);
    return { cid, size };
  });
