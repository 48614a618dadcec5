import { task } from "hardhat/config";
import { fileIdOf } from "../../../../protocol/files/blocks";
import { CID, MAX_FILE_BYTES, digestOf, type FileId } from "../../../../protocol/files/cid";
import { cleanText } from "../../../../protocol/input/text";
import { openSession } from "../../../session";
import { TaskError } from "../../../taskError";
import { withCommonParams, type CommonArgs } from "../../../taskParams";
import { submit } from "../../../transactions/submit";
import { openWorld, readBytes, sayUpload } from "../openWorld";

interface PinArgs extends CommonArgs {
  readonly file?: string;
  readonly unpin?: string;
}

async function fileOf({ file, unpin }: PinArgs): Promise<FileId> {
  if ((file === undefined) === (unpin === undefined)) {
    throw new TaskError("Specify either --file to pin a file or --unpin to unpin one.");
  }
  if (file !== undefined) return fileIdOf(await readBytes("file", file, MAX_FILE_BYTES));
  const cid = cleanText(unpin ?? "");
  if (!CID.test(cid)) {
    throw new TaskError(`--unpin ${unpin}: expected a CID, such as bafkrei…`);
  }
  return { cid, size: 0 };
}

withCommonParams(
  task(
    "files:pin",
    "Pins a file so that file servers store it, or unpins one. Your stake determines your storage quota",
  ),
)
  .addOptionalParam("file", "Path of the file to pin")
  .addOptionalParam("unpin", "CID of the file to unpin")
  .setAction(async (args: PinArgs, hre): Promise<FileId> => {
    const session = await openSession(hre, args);
    const { files } = await openWorld(session);
    const { cid, size } = await fileOf(args);
    const data = files.interface.encodeFunctionData("pin", [digestOf(cid), size]);
    const what = size === 0 ? `Unpin ${cid}` : `Pin ${cid} (${size} bytes)`;
    await submit(session, what, { to: await files.getAddress(), data });
    if (args.file !== undefined) sayUpload(session, args.file, cid);
    return { cid, size };
  });
