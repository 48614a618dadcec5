import { task } from "hardhat/config";
import { openCurrency } from "../currency";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { loadOrder, openMarket, formatOrder } from "./market";

interface CancelArgs extends CommonArgs {
  readonly order?: string;
  readonly all?: boolean;
}

withCommonParams(task("market:cancel", "Cancels one of your marketplace orders, or all of them"))
  .addOptionalParam("order", "Path to an order file created by market:list")
  .addFlag("all", "Cancel every order that the account has signed so far")
  .setAction(async (args: CancelArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const here = await openMarket(session);
    const { address } = await session.signer();
    if ((args.order === undefined) !== (args.all === true)) {
      throw new TaskError("Pass either --order with an order file or --all, but not both.");
    }
    if (args.order === undefined) {
      await submit(session, `Cancel all orders that ${address} has signed so far`, here.market.cancelAll());
      return;
    }
    const { order } = await loadOrder(args.order, here);
    if (order.maker !== address) {
      throw new TaskError(
        `Cannot cancel the order in ${args.order} because it was created by ${order.maker}, and you are sending from ` +
          `${address}.`,
      );
    }
    const left = await here.market.remaining(order);
    if (left === 0n) {
      throw new TaskError(`Cannot cancel the order in ${args.order} because it is already filled or cancelled.`);
    }
    const currency = await openCurrency(session, order.token);
    const what = `Cancel the remainder of an order: ${formatOrder(order, left, currency)}`;
    await submit(session, what, here.market.cancel(order));
  });
