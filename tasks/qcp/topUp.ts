import { task } from "hardhat/config";
import { parseMessageId, parseAmount } from "../parseValues";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openGateway } from "../openGateway";
import { nativeSymbolOf } from "../../protocol/chains";
import { formatNative } from "../formatNative";

interface TopUpArgs extends CommonArgs {
  readonly id: string;
  readonly amount: string;
}

const NATIVE_DECIMALS = 18;

withCommonParams(task("qcp:top-up", "Adds to the delivery fee of a pending message"))
  .addParam("id", "ID of the message")
  .addParam("amount", "Amount to add, in the chain's native token, such as 0.001")
  .setAction(async (args: TopUpArgs, hre): Promise<{ readonly fee: bigint }> => {
    const session = await openSession(hre, args);
    parseMessageId(args.id);
    const value = parseAmount("amount", args.amount, NATIVE_DECIMALS, nativeSymbolOf(session.chainId));
    const gateway = await openGateway(session);
    const what = `Pay ${formatNative(session.chainId, value)} more for the delivery of ${args.id}`;
    await submit(session, what, gateway.topUp(args.id, value));
    const fee = await gateway.deliveryFee(args.id);
    session.say(`  the delivery fee is now ${formatNative(session.chainId, fee)}`);
    return { fee };
  });
