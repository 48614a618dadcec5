import { task } from "hardhat/config";
import { parseBps } from "../parseValues";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openBonds } from "./bonds";

interface CommissionArgs extends CommonArgs {
  readonly percent: string;
}

withCommonParams(task("validator:commission", "Changes the commission of the validator that sends"))
  .addParam(
    "percent",
    "Such as 7.5; within what was fixed at the registration, once in 24 hours; a raise counts next period",
  )
  .setAction(async (args: CommissionArgs, hre): Promise<{ readonly commissionBps: bigint }> => {
    const session = await openSession(hre, args);
    const { delegation, address } = await openBonds(session);
    const bps = parseBps("percent", args.percent);
    const data = delegation.interface.encodeFunctionData("setCommission", [bps]);
    const { commissionBps } = await delegation.poolOf((await session.signer()).address);
    const since = bps > commissionBps ? "after this reward period" : "in this reward period already";
    await submit(session, `Keep ${args.percent} % of what is earned ${since}`, { to: address, data });
    return { commissionBps: (await delegation.poolOf((await session.signer()).address)).commissionBps };
  });
