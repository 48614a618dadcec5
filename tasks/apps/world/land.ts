import { task } from "hardhat/config";
import { WORLD } from "../../../protocol/abi/world";
import { digestOf, type FileId } from "../../../protocol/files/cid";
import { EDGE } from "../../../protocol/files/scene";
import { cleanText } from "../../../protocol/input/text";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submitPaid } from "../../transactions/allowance";
import { submit, eventIn } from "../../transactions/submit";
import { openWorld, sayUpload } from "./openWorld";
import { prepareScene } from "./sceneFile";

interface ParcelArgs extends CommonArgs {
  readonly at: string;
}

const AT = "Coordinates of the parcel as x,y, such as 1,-2";

function parsePlace(at: string): readonly [x: number, y: number] {
  const [, x = NaN, y = NaN] = /^(-?\d{1,3}) *, *(-?\d{1,3})$/.exec(cleanText(at))?.map(Number) ?? [];
  if (Math.abs(x) <= EDGE && Math.abs(y) <= EDGE) return [x, y];
  throw new TaskError(`Invalid --at ${at}. Expected coordinates x,y from -${EDGE} to ${EDGE}, such as 1,-2.`);
}

withCommonParams(task("world:claim", "Buys an unclaimed parcel next to a claimed one"), "parcel")
  .addParam("at", AT)
  .setAction(async (args: ParcelArgs, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { world, cos } = await openWorld(session);
    const [x, y] = parsePlace(args.at);
    const call = { to: await world.getAddress(), data: world.interface.encodeFunctionData("claim", [x, y]) };
    const receipt = await submitPaid(session, `Claim the parcel at ${x},${y}`, call, cos, await world.LAND_PRICE());
    const id = eventIn(receipt, world, WORLD, "ParcelClaimed").id;
    session.say(`  it is item ${id}`);
    return id as bigint;
  });

withCommonParams(task("world:build", "Sets the scene of a parcel that you own"))
  .addParam("at", AT)
  .addParam("scene", "JSON file that describes the scene: its name, models and tables")
  .setAction(async (args: ParcelArgs & { readonly scene: string }, hre): Promise<FileId> => {
    const session = await openSession(hre, args);
    const { world } = await openWorld(session);
    const [x, y] = parsePlace(args.at);
    const { path, ...file } = await prepareScene(args.scene);
    const data = world.interface.encodeFunctionData("build", [x, y, digestOf(file.cid), file.size]);
    await submit(session, `Build ${file.cid} on the parcel at ${x},${y}`, { to: await world.getAddress(), data });
    sayUpload(session, path, file.cid);
    return file;
  });
