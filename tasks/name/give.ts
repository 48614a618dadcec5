import { task } from "hardhat/config";
import { labelsOf, nodeOf } from "../../protocol/people/names";
import { parseName } from "../namedAccounts";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openNames } from "./openNames";

withCommonParams(task("name:give", "Gives away a name below one's own, for good"))
  .addParam("name", "The new name, such as ada@dice")
  .addParam("to", "Its holder")
  .setAction(async (args: CommonArgs & { readonly name: string; readonly to: string }, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const { names, to } = await openNames(session);
    const name = parseName("name", args.name);
    const [label = "", domain] = labelsOf(name);
    if (domain === undefined) throw new TaskError(`--name ${args.name}: add the sender's domain, as in ${label}@dice`);
    const holder = await session.account("to", args.to);
    const data = names.interface.encodeFunctionData("give", [nodeOf(`${domain}.cos`), label, holder, 0, "0x"]);
    await submit(session, `Give ${name} to ${holder}, who may then choose to show it`, { to, data });
    return name;
  });
