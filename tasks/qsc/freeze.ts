import { task } from "hardhat/config";
import { unitOf } from "../currency";
import { withRoleParams, type RoleArgs } from "../role/act";
import { openSession } from "../session";
import { openToken } from "../openDeployment";
import { actForTokenRole } from "./actForTokenRole";

interface FreezeArgs extends RoleArgs {
  readonly token: string;
  readonly account: string;
  readonly amount: string;
}

for (const [verb, method, description] of [
  ["Freeze", "frozen", "Freezes an amount of an account's tokens, which can include tokens that it receives later"],
  ["Unfreeze", "unfrozen", "Unfreezes an amount of an account's frozen tokens"],
] as const) {
  withRoleParams(task(`qsc:${verb.toLowerCase()}`, description))
    .addParam("token", "Address or symbol of the token")
    .addParam("account", "Account whose tokens are affected")
    .addParam("amount", "Amount of tokens, such as 12.5")
    .setAction(async (args: FreezeArgs, hre): Promise<{ readonly frozen: bigint; readonly spendable: bigint }> => {
      const session = await openSession(hre, args);
      const account = await session.account("account", args.account);
      const token = await openToken(session, args.token);
      const unit = await unitOf(token);
      const amount = unit.parse("amount", args.amount);
      const { data } = await token[method].populateTransaction(account, amount);
      const what = `${verb} ${unit.show(amount)} of ${account}`;
      await actForTokenRole({ session, args }, token, ["freezer"], what, data);
      const frozen = await token.frozenAmount(account);
      const spendable = await token.spendable(account);
      session.say(`  ${unit.show(frozen)} frozen, ${unit.show(spendable)} spendable`);
      return { frozen, spendable };
    });
}
