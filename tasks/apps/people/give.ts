import { task } from "hardhat/config";
import { labelsOf, nodeOf } from "../../../protocol/names";
import { parseName } from "../../namedAccounts";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { openNames } from "./openNames";
import { receiverOf } from "../../receivers";

withCommonParams(task("name:give", "Permanently gives an account a subname of a name that you own"), "name")
  .addParam("name", "The new subname, such as ada@dice")
  .addParam("to", "Account that will own the subname")
  .setAction(async (args: CommonArgs & { readonly name: string; readonly to: string }, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const { names, to } = await openNames(session);
    const name = parseName("name", args.name);
    const [label = "", domain] = labelsOf(name);
    if (domain === undefined) {
      throw new TaskError(
        `--name ${args.name} is not a subname. Add a name that you own after an @ sign, as in ${label}@dice.`,
      );
    }
    const holder = await receiverOf(session, "to", args.to);
    const data = names.interface.encodeFunctionData("give", [nodeOf(`${domain}.cos`), label, holder, 0, "0x"]);
    await submit(session, `Give ${name} to ${holder}, who can then set it as their primary name`, { to, data });
    return name;
  });
