import { ZeroHash } from "ethers";
import { task } from "hardhat/config";
import { nodeOf } from "../../../protocol/names";
import { parseName } from "../../namedAccounts";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { openNames } from "./openNames";

withCommonParams(task("name:primary", "Sets the sender's primary name, which the web app displays"))
  .addOptionalParam("name", "One of the sender's names")
  .addFlag("none", "Clear the primary name")
  .setAction(async (args: CommonArgs & { readonly name?: string; readonly none: boolean }, hre): Promise<void> => {
    if (args.none === (args.name !== undefined)) throw new TaskError("Pass either --name or --none, but not both.");
    const session = await openSession(hre, args);
    const { names, to } = await openNames(session);
    const name = args.name === undefined ? undefined : parseName("name", args.name);
    const data = names.interface.encodeFunctionData("setPrimary", [name === undefined ? ZeroHash : nodeOf(name)]);
    await submit(session, `Set the primary name to ${name ?? "none"}`, { to, data });
  });
