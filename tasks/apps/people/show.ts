import { task } from "hardhat/config";
import { openSession } from "../../session";
import { withSessionParams, type CommonArgs } from "../../taskParams";
import { openNames } from "./openNames";

withSessionParams(task("name:show", "Prints an account's address and primary name"))
  .addOptionalParam("account", "A name or an address; default: the sender")
  .setAction(async (args: CommonArgs & { readonly account?: string }, hre) => {
    const session = await openSession(hre, args);
    const { names } = await openNames(session);
    const address = await session.accountOrSender("account", args.account);
    const name = await names.primaryOf(address);
    session.say(`${address} shows ${name || "no name"}`);
    return { address, name };
  });
