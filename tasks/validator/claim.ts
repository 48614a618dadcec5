import { task } from "hardhat/config";
import { showCOS } from "../currency";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openBonds } from "./bonds";
import { receiverOf } from "../receivers";

interface ClaimArgs extends CommonArgs {
  readonly validator: string;
  readonly to?: string;
}

withCommonParams(
  task("validator:claim", "Claims your delegation rewards, including the commission if you are the validator"),
)
  .addParam("validator", "Address or name of the validator's account")
  .addOptionalParam("to", "Account that receives the payment (default: the sender)")
  .setAction(async (args: ClaimArgs, hre): Promise<{ readonly paid: bigint }> => {
    const session = await openSession(hre, args);
    const { delegation } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const { address: delegator } = await session.signer();
    const to = await receiverOf(session, "to", args.to, { payment: "token" });
    const { reward } = await delegation.delegation(validator, delegator);
    const call = delegation.prepareClaim(validator, to);
    await submit(session, `Claim ${showCOS(reward)} of rewards from validator ${validator} for ${to}`, call);
    return { paid: reward };
  });
