import { task } from "hardhat/config";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openSession } from "../session";
import { openToken } from "../openDeployment";
import { unitOf } from "./amount";
import { actForTokenRole } from "./tokenRole";

interface UnfreezeArgs extends SafeArgs {
  readonly token: string;
  readonly account: string;
  readonly amount: string;
}

withSafeParam(task("qsc:unfreeze", "Releases a part of what is frozen"))
  .addParam("token", "The token: its address, or its symbol")
  .addParam("account", "Whose")
  .addParam("amount", "How much, such as 12.5")
  .setAction(async (args: UnfreezeArgs, hre): Promise<{ readonly frozen: bigint; readonly spendable: bigint }> => {
    const session = await openSession(hre, args);
    const account = await session.account("account", args.account);
    const token = await openToken(session, args.token);
    const unit = await unitOf(token);
    const amount = unit.parse("amount", args.amount);
    const data = token.interface.encodeFunctionData("unfrozen", [account, amount]);
    await actForTokenRole(
      { session, args },
      token,
      ["FREEZER_ROLE"],
      `Unfreeze ${unit.show(amount)} of ${account}`,
      data,
    );
    const [frozen, spendable] = [await token.frozenAmount(account), await token.spendable(account)];
    session.say(`  ${unit.show(frozen)} frozen, ${unit.show(spendable)} spendable`);
    return { frozen, spendable };
  });
