import { showCOS } from "../../currency";
import { openCampaign, campaignTask, type CampaignArgs } from "./openMining";

interface ExitArgs extends CampaignArgs {
  readonly acceptFee: boolean;
}

const ACCEPT_FEE = "Accept the tokens even if the token charges a transfer fee";

campaignTask(
  "mining:claim",
  "Claims your reward tokens for all past days, including the released reserve if you are the operator",
)
  .addFlag("acceptFee", ACCEPT_FEE)
  .setAction(async (args: ExitArgs, hre): Promise<void> => {
    const { token, unit, abi, read, send } = await openCampaign(hre, args);
    const { account } = await read();
    await send(`Claim ${unit.show(account.mined)}`, abi.encodeFunctionData("claim", [token, args.acceptFee]));
  });

campaignTask("mining:lock", "Locks tokens in a campaign to earn a share of its commission")
  .addParam("amount", "Number of tokens to lock, such as 12.5")
  .setAction(async (args: CampaignArgs & { readonly amount: string }, hre): Promise<void> => {
    const { token, unit, abi, send } = await openCampaign(hre, args);
    const amount = unit.parse("amount", args.amount);
    await send(`Lock ${unit.show(amount)}`, abi.encodeFunctionData("lock", [token, amount]), amount);
  });

campaignTask("mining:unlock", "Unlocks tokens and returns them to you immediately")
  .addOptionalParam("amount", "Number of tokens to unlock (default: all)")
  .addFlag("acceptFee", ACCEPT_FEE)
  .setAction(async (args: ExitArgs & { readonly amount?: string }, hre): Promise<void> => {
    const { token, unit, abi, read, send } = await openCampaign(hre, args);
    const amount = args.amount === undefined ? (await read()).account.locked : unit.parse("amount", args.amount);
    await send(`Unlock ${unit.show(amount)}`, abi.encodeFunctionData("unlock", [token, amount, args.acceptFee]));
  });

campaignTask(
  "mining:collect",
  "Collects the COS commission that you earned by locking tokens or as the operator",
).setAction(async (args: CampaignArgs, hre): Promise<void> => {
  const { token, abi, read, send } = await openCampaign(hre, args);
  const { account } = await read();
  await send(`Collect ${showCOS(account.earned)}`, abi.encodeFunctionData("collect", [token]));
});
