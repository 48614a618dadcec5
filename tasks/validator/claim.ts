import { task } from "hardhat/config";
import { showCOS } from "../currency";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openBonds } from "./bonds";

interface ClaimArgs extends CommonArgs {
  readonly validator: string;
  readonly to?: string;
}

withCommonParams(task("validator:claim", "Pays the rewards of a bond, and a validator's commission"))
  .addParam("validator", "The validator's account")
  .addOptionalParam("to", "Who receives it; default: the account that sends")
  .setAction(async (args: ClaimArgs, hre): Promise<{ readonly paid: bigint }> => {
    const session = await openSession(hre, args);
    const { delegation, address } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const { address: delegator } = await session.signer();
    const to = args.to === undefined ? delegator : await session.account("to", args.to);
    const { reward } = await delegation.positionOf(validator, delegator);
    const data = delegation.interface.encodeFunctionData("claim", [validator, to]);
    await submit(session, `Claim ${showCOS(reward)} at ${validator} for ${to}`, { to: address, data });
    return { paid: reward };
  });
