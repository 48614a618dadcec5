import { ZeroAddress, isHexString } from "ethers";
import { task } from "hardhat/config";
import { BILL_BYTES, MAX_PAYMENT, STANDING_BILL } from "../../protocol/bills";
import { showCOS } from "../currency";
import { openToken } from "../openDeployment";
import { parseAmount } from "../parseValues";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { permitPayment } from "../transactions/allowance";
import { submit } from "../transactions/submit";
import { openMining } from "./openMining";

interface PayArgs extends CommonArgs {
  readonly to: string;
  readonly amount: string;
  readonly token?: string;
  readonly bill?: string;
}

withCommonParams(task("mining:pay", "Pays a shop in COS; with a token, both mine it for a commission on top"))
  .addParam("to", "The shop: address or name")
  .addParam("amount", "COS that the shop gets, such as 12.5")
  .addOptionalParam("token", "The token to mine: a QSC's symbol, or an address; default: none, and no commission")
  .addOptionalParam("bill", "The `bill` of the shop's link; default: that of its standing code")
  .setAction(async (args: PayArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const mining = await openMining(session);
    const [payee, amount] = [await session.account("to", args.to), parseAmount("amount", args.amount, 18)];
    const { bill = STANDING_BILL } = args;
    if (!isHexString(bill, BILL_BYTES)) throw new TaskError(`--bill ${args.bill}: give 0x and 32 hex digits`);
    if (amount > MAX_PAYMENT) throw new TaskError(`--amount ${args.amount}: give COS, not wei`);
    const token = args.token === undefined ? ZeroAddress : await (await openToken(session, args.token)).getAddress();
    const [commission, paid] = [await mining.commissionOf(token, amount), await mining.paidOf(payee, bill)];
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
    await submit(session, `Pay ${showCOS(amount)} to ${payee}, and ${showCOS(commission)} of commission`, call);
  });
