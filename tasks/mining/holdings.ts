import { showCOS } from "../currency";
import { openCampaign, campaignTask, type CampaignArgs } from "./openMining";

interface ExitArgs extends CampaignArgs {
  readonly acceptFee: boolean;
}

const ACCEPT_FEE = "Take them even if the token keeps a fee of them";

campaignTask("mining:claim", "Takes the tokens of all past days; an operator's released reserve, too")
  .addFlag("acceptFee", ACCEPT_FEE)
  .setAction(async (args: ExitArgs, hre): Promise<void> => {
    const { token, unit, abi, read, send } = await openCampaign(hre, args);
    const { account } = await read();
    await send(`Claim ${unit.show(account.mined)}`, abi.encodeFunctionData("claim", [token, args.acceptFee]));
  });

campaignTask("mining:lock", "Locks tokens for a share of the commission")
  .addParam("amount", "Tokens, such as 12.5")
  .setAction(async (args: CampaignArgs & { readonly amount: string }, hre): Promise<void> => {
    const { token, unit, abi, send } = await openCampaign(hre, args);
    const amount = unit.parse("amount", args.amount);
    await send(`Lock ${unit.show(amount)}`, abi.encodeFunctionData("lock", [token, amount]), amount);
  });

campaignTask("mining:unlock", "Takes locked tokens back, at once")
  .addOptionalParam("amount", "Tokens; default: all")
  .addFlag("acceptFee", ACCEPT_FEE)
  .setAction(async (args: ExitArgs & { readonly amount?: string }, hre): Promise<void> => {
    const { token, unit, abi, read, send } = await openCampaign(hre, args);
    const amount = args.amount === undefined ? (await read()).account.locked : unit.parse("amount", args.amount);
    await send(`Unlock ${unit.show(amount)}`, abi.encodeFunctionData("unlock", [token, amount, args.acceptFee]));
  });

campaignTask("mining:collect", "Takes a locker's or the operator's COS of the commission").setAction(
  async (args: CampaignArgs, hre): Promise<void> => {
    const { token, abi, read, send } = await openCampaign(hre, args);
    const { account } = await read();
    await send(`Collect ${showCOS(account.earned)}`, abi.encodeFunctionData("collect", [token]));
  },
);
