import { task } from "hardhat/config";
import { unitOf } from "../currency";
import { withRoleParams, type RoleArgs } from "../role/act";
import { openSession } from "../session";
import { openToken } from "../openDeployment";
import { actForTokenRole } from "./actForTokenRole";
import { receiverOf } from "../receivers";

interface IssueArgs extends RoleArgs {
  readonly token: string;
  readonly to: string;
  readonly amount: string;
}

withRoleParams(task("qsc:issue", "Issues more of a token on its origin chain, up to its cap"))
  .addParam("token", "Address or symbol of the token")
  .addParam("to", "Account that receives the tokens")
  .addParam("amount", "Amount of tokens, such as 12.5")
  .setAction(async (args: IssueArgs, hre): Promise<{ readonly balance: bigint; readonly issued: bigint }> => {
    const session = await openSession(hre, args);
    const to = await receiverOf(session, "to", args.to, { payment: "token" });
    const token = await openToken(session, args.token);
    const unit = await unitOf(token);
    const amount = unit.parse("amount", args.amount);
    const data = token.interface.encodeFunctionData("issue", [to, amount]);
    await actForTokenRole({ session, args }, token, ["banker"], `Issue ${unit.show(amount)} to ${to}`, data);
    const balance = await token.balanceOf(to);
    const issued = await token.issued();
    session.say(`  ${to} has ${unit.show(balance)}; ${unit.show(issued)} issued in all`);
    return { balance, issued };
  });
