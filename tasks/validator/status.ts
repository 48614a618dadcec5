import { task } from "hardhat/config";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { openRegistry } from "./registry";
import { showValidator, showValidators, type ValidatorStatus } from "./showValidators";

interface StatusArgs extends CommonArgs {
  readonly validator?: string;
}

withCommonParams(
  task("validator:status", "Shows the status, collateral and delegations of all validators, or of one"),
  "validators",
)
  .addOptionalParam("validator", "Address or name of a validator's account (default: all validators)")
  .setAction(async (args: StatusArgs, hre): Promise<readonly ValidatorStatus[]> => {
    const session = await openSession(hre, args);
    const validators = await openRegistry(session);
    if (args.validator === undefined) return (await showValidators(session, validators)).operators;
    return [await showValidator(session, validators, await session.account("validator", args.validator))];
  });
