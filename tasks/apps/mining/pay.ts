import { ZeroAddress, isHexString } from "ethers";
import { task } from "hardhat/config";
import { BILL_BYTES, MAX_PAYMENT, STANDING_BILL } from "../../../protocol/apps/mining/bills";
import { showCOS } from "../../currency";
import { openToken } from "../../openDeployment";
import { parseAmount } from "../../parseValues";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { permitPayment } from "../../transactions/allowance";
import { submit } from "../../transactions/submit";
import { openMining } from "./openMining";
import { receiverOf } from "../../receivers";

interface PayArgs extends CommonArgs {
  readonly to: string;
  readonly amount: string;
  readonly token?: string;
  readonly bill?: string;
}

withCommonParams(
  task(
    "mining:pay",
    "Pays a shop in COS. With --token, you add a commission, and both you and the shop earn that token",
  ),
)
  .addParam("to", "Address or name of the shop")
  .addParam("amount", "Amount of COS that the shop receives, such as 12.5")
  .addOptionalParam(
    "token",
    "Reward token: the symbol of a QSC token, or an address (default: no rewards and no commission)",
  )
  .addOptionalParam("bill", "The bill ID from the shop's payment link (default: the ID used by reusable payment codes)")
  .setAction(async (args: PayArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const mining = await openMining(session);
    const payee = await receiverOf(session, "to", args.to, { payment: "token" });
    const amount = parseAmount("amount", args.amount, 18, "COS");
    const { bill = STANDING_BILL } = args;
    if (!isHexString(bill, BILL_BYTES)) {
      throw new TaskError(`Invalid --bill ${args.bill}. Expected 0x followed by 32 hex digits.`);
    }
    if (amount > MAX_PAYMENT) {
      throw new TaskError(`--amount ${args.amount} exceeds the maximum payment. Give the amount in COS, not in wei.`);
    }
    const token = args.token === undefined ? ZeroAddress : await (await openToken(session, args.token)).getAddress();
    const commission = await mining.commissionOf(token, amount);
    const paid = await mining.paidOf(payee, bill);
    if (paid > 0n && bill !== STANDING_BILL) session.say(`${showCOS(paid)} have been paid for this bill already`);

    const to = await mining.getAddress();
    const payment = {
      token: await mining.COS(),
      amount: amount + commission,
      show: showCOS,
      payee: to,
      name: "the contract",
    };
    const plain = { to, data: mining.interface.encodeFunctionData("pay", [token, payee, amount, bill]) };
    const call = await permitPayment(session, payment, plain, (permit) =>
      mining.interface.encodeFunctionData("payWithPermit", [token, payee, amount, bill, permit]),
    );
    await submit(session, `Pay ${showCOS(amount)} to ${payee}, plus a commission of ${showCOS(commission)}`, call);
  });
