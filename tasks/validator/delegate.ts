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
    const { delegation, cos } = await openBonds(session);
    const validator = await session.account("validator", args.validator);
    const amount = parseAmount("amount", args.amount, 18n, "COS");
    const { address: delegator } = await session.signer();
    const plain = delegation.prepareDelegate(validator, amount);
    const token = await cos.getAddress();
    const payment = { token, amount, show: showCOS, payee: delegation.address, name: "the Delegation contract" };
    const call = await permitPayment(
      session,
      payment,
      plain,
      (permit) => delegation.prepareDelegate(validator, amount, permit).data,
    );
    const { commissionBps } = await delegation.pool(validator);
    const terms = `it can be slashed, the commission is ${Number(commissionBps) / 100} %, and unbonding takes 15 days`;
    await submit(session, `Delegate ${showCOS(amount)} to ${validator}: ${terms}`, call);
    const { bond } = await delegation.delegation(validator, delegator);
    const { bond: total } = await delegation.pool(validator);
    session.say(`  ${delegator} has ${showCOS(bond)} of the validator's ${showCOS(total)}`);
    return { bond, total };
  });
