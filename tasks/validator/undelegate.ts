import { task } from "hardhat/config";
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

/** Worth of a share that was never slashed. */
const SCALE = 10n ** 27n;

withCommonParams(task("validator:undelegate", "Starts unbonding delegated COS, which you can withdraw 15 days later"))
  .addParam("validator", "Address or name of the validator's account")
  .addOptionalParam("amount", "Amount of COS, such as 12.5 (default: the whole delegation)")
  .setAction(async (args: UndelegateArgs, hre): Promise<{ readonly id: bigint; readonly readyAt: bigint }> => {
    const session = await openSession(hre, args);
    const { delegation, address } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const { address: delegator } = await session.signer();
    const position = await delegation.positionOf(validator, delegator);
    if (position.shares === 0n) throw new TaskError(`${delegator} has no COS delegated to ${validator}.`);
    const { index } = await delegation.poolOf(validator);
    const shares = args.amount === undefined ? position.shares : sharesOf(args.amount, position, index);
    const worth = (shares * index) / SCALE;
    const data = delegation.interface.encodeFunctionData("undelegate", [validator, shares]);
    await submit(
      session,
      `Undelegate ${showCOS(worth)} from ${validator}; it can still be slashed until it is withdrawn`,
      {
        to: address,
        data,
      },
    );
    const id = (await delegation.positionOf(validator, delegator)).unbondings - 1n;
    const { readyAt } = await delegation.unbondingOf(validator, delegator, id);
    session.say(`  unbonding ${id}: withdraw it with validator:withdraw from ${formatTime(readyAt)} onward`);
    return { id, readyAt };
  });

/** Shares that are worth `amount`: rounded up, for at least what was asked for, but all of them for the whole bond. */
function sharesOf(amount: string, held: { readonly shares: bigint; readonly bond: bigint }, index: bigint): bigint {
  const wanted = parseAmount("amount", amount, 18n);
  if (wanted > held.bond)
    throw new TaskError(`--amount ${amount} is too high. Your delegation is ${showCOS(held.bond)}.`);
  return wanted === held.bond ? held.shares : (wanted * SCALE + index - 1n) / index;
}
