import { task } from "hardhat/config";
import { ZeroAddress } from "ethers";
import { openCurrency } from "../currency";
import { loadDeployed, openCOS } from "../openDeployment";
import { receiverOf } from "../receivers";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../role/act";
import { openSession } from "../session";
import { TaskError } from "../taskError";

interface TransferArgs extends RoleArgs {
  readonly vault: string;
  readonly token: string;
  readonly to: string;
  readonly amount: string;
}

withRoleParams(task("vault:transfer", "Pays COS or another token from a vault"))
  .addParam("to", "Account that receives the tokens")
  .addParam("amount", "Amount of tokens, such as 12.5")
  .addOptionalParam("token", "Symbol or address of the token", "COS")
  .addOptionalParam("vault", "Vault that pays: ecosystem or airdrop", "ecosystem")
  .setAction(async (args: TransferArgs, hre): Promise<RoleOutcome> => {
    const session = await openSession(hre, args);
    if (args.vault !== "ecosystem" && args.vault !== "airdrop") {
      throw new TaskError(`Invalid --vault ${args.vault}. Expected ecosystem or airdrop.`);
    }
    const vault = (await openCOS(session))[`${args.vault}Vault`];
    const currency = await openCurrency(session, args.token);
    if (currency.address === ZeroAddress) throw new TaskError("--token: a vault holds only ERC-20 tokens, not BNB.");
    const to =
      args.cancel === true
        ? await session.account("to", args.to)
        : await receiverOf(session, "to", args.to, { payment: "token" });
    const amount = currency.parse("amount", args.amount);
    const data = vault.interface.encodeFunctionData("transfer", [currency.address, to, amount]);
    const what = `Pay ${currency.show(amount)} from the ${args.vault} vault to ${to}`;
    const context = { session, args, deploymentFile: await loadDeployed(session) };
    return actForRole(context, what, { to: await vault.getAddress(), data });
  });
