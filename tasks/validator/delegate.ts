import { task } from "hardhat/config";
import { showCOS } from "../currency";
import { parseAmount } from "../parseValues";
import { permitPayment } from "../transactions/allowance";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openBonds } from "./bonds";

interface DelegateArgs extends CommonArgs {
  readonly validator: string;
  readonly amount: string;
}

withCommonParams(
  task("validator:delegate", "Delegates COS to a validator. A validator uses this task to delegate to itself, too"),
)
  .addParam("validator", "Address or name of the validator's account")
  .addParam("amount", "Amount of COS, such as 12.5")
  .setAction(async (args: DelegateArgs, hre): Promise<{ readonly bond: bigint; readonly total: bigint }> => {
    const session = await openSession(hre, args);
    const { delegation, cos, address } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const amount = parseAmount("amount", args.amount, 18n);
    const { address: delegator } = await session.signer();
    const plain = { to: address, data: delegation.interface.encodeFunctionData("delegate", [validator, amount]) };
    const token = await cos.getAddress();
    const payment = { token, amount, show: showCOS, payee: address, name: "the Delegation contract" };
    const call = await permitPayment(session, payment, plain, (permit) =>
      delegation.interface.encodeFunctionData("delegateWithPermit", [validator, amount, permit]),
    );
    const { commissionBps } = await delegation.poolOf(validator);
    const terms = `it can be slashed, the commission is ${Number(commissionBps) / 100} %, and unbonding takes 15 days`;
    await submit(session, `Delegate ${showCOS(amount)} to ${validator}: ${terms}`, call);
    const { bond } = await delegation.positionOf(validator, delegator);
    const total = await delegation.bondOf(validator);
    session.say(`  ${delegator} has ${showCOS(bond)} of the validator's ${showCOS(total)}`);
    return { bond, total };
  });
