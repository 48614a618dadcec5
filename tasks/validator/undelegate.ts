import { task } from "hardhat/config";
import type { Unbonding } from "../../sdk/staking/delegationClient";
import { showCOS } from "../currency";
import { formatTime } from "../explain";
import { parseAmount } from "../parseValues";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openBonds } from "./bonds";

interface UndelegateArgs extends CommonArgs {
  readonly validator: string;
  readonly amount?: string;
}

withCommonParams(task("validator:undelegate", "Starts unbonding delegated COS, which you can withdraw 15 days later"))
  .addParam("validator", "Address or name of the validator's account")
  .addOptionalParam("amount", "Amount of COS, such as 12.5 (default: the whole delegation)")
  .setAction(async (args: UndelegateArgs, hre): Promise<{ readonly id: bigint; readonly readyAt: bigint }> => {
    const session = await openSession(hre, args);
    const { delegation } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const { address: delegator } = await session.signer();
    const position = await delegation.delegation(validator, delegator);
    if (position.shares === 0n) throw new TaskError(`${delegator} has no COS delegated to ${validator}.`);
    const amount = args.amount === undefined ? position.bond : parseAmount("amount", args.amount, 18n, "COS");
    if (amount > position.bond) {
      throw new TaskError(`--amount ${args.amount} is too high. Your delegation is ${showCOS(position.bond)}.`);
    }
    const call = await delegation.prepareUndelegate(position, amount);
    const what = `Undelegate ${showCOS(call.amount)} from ${validator}; it can still be slashed until it is withdrawn`;
    await submit(session, what, call);
    const { id, readyAt } = (await delegation.delegation(validator, delegator)).unbondings.at(-1) as Unbonding;
    session.say(`  unbonding ${id}: withdraw it with validator:withdraw from ${formatTime(readyAt)} onward`);
    return { id, readyAt };
  });
