import { task } from "hardhat/config";
import { parseBps } from "../parseValues";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openBonds } from "./bonds";

interface CommissionArgs extends CommonArgs {
  readonly percent: string;
}

withCommonParams(task("validator:commission", "Changes your validator's commission rate"))
  .addParam(
    "percent",
    "New rate in percent, such as 7.5, within the limits set at registration. It can change once every 24 hours, " +
      "and an increase applies from the next reward period",
  )
  .setAction(async (args: CommissionArgs, hre): Promise<{ readonly commissionBps: bigint }> => {
    const session = await openSession(hre, args);
    const { delegation } = await openBonds(session);
    const bps = parseBps("percent", args.percent);
    const call = delegation.prepareSetCommission(BigInt(bps));
    const { commissionBps } = await delegation.pool((await session.signer()).address);
    const since =
      bps > commissionBps ? "starting with the next reward period" : "starting with the current reward period";
    await submit(session, `Set the commission to ${args.percent} %, ${since}`, call);
    return { commissionBps: (await delegation.pool((await session.signer()).address)).commissionBps };
  });
