import { task } from "hardhat/config";
import { unitOf } from "../currency";
import { parseMessageId } from "../parseValues";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openBridge } from "../qsc/openBridge";

interface ReclaimArgs extends CommonArgs {
  readonly token: string;
  readonly id: string;
}

withCommonParams(task("qcp:reclaim", "Refunds a bridge transfer that failed permanently to the account that sent it"))
  .addParam("token", "Address or symbol of the token")
  .addParam("id", "Message ID of the bridge transfer")
  .setAction(async (args: ReclaimArgs, hre): Promise<{ readonly holder: string; readonly amount: bigint }> => {
    const session = await openSession(hre, args);
    const [, target] = parseMessageId(args.id);
    const { token, bridge } = await openBridge(session, args.token, target);
    const unit = await unitOf(token);
    const { holder, amount } = await bridge.refund(args.id);
    await submit(session, `Reclaim ${unit.show(amount)} for ${holder}`, bridge.reclaim(args.id));
    session.say(`  ${holder} has ${unit.show(await token.balanceOf(holder))} now`);
    return { holder, amount };
  });
