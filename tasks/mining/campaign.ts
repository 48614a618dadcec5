import { ZeroAddress } from "ethers";
import { showCOS } from "../currency";
import { openCampaign, campaignTask, type CampaignArgs } from "./openMining";

interface CreateArgs extends CampaignArgs {
  readonly daily: string;
  readonly ceiling: string;
  readonly operator?: string;
}

campaignTask("mining:create", "Lets a token be mined by paying; sent by its admin or owner, once and for good")
  .addParam("daily", "Most tokens that one day gives")
  .addParam("ceiling", "Most tokens for one COS of commission, to payer and payee together")
  .addOptionalParam("operator", "Funds the programme, and gets a fifth of the commission; default: the sender")
  .setAction(async (args: CreateArgs, hre): Promise<void> => {
    const { session, token, unit, abi, send } = await openCampaign(hre, args);
    const [daily, ceiling] = [unit.parse("daily", args.daily), unit.parse("ceiling", args.ceiling)];
    const operator = await session.accountOrSender("operator", args.operator);
    await send(
      `Fix for good: at most ${unit.show(daily)} a day, and ${unit.show(ceiling)} for one COS of commission; operator ${operator}`,
      abi.encodeFunctionData("create", [token, operator, daily, ceiling]),
    );
    session.say("  mining begins with the operator's mining:fund");
  });

campaignTask("mining:fund", "Brings the operator's tokens into a programme; they leave only by mining")
  .addParam("amount", "Tokens to be mined")
  .addOptionalParam("reserve", "Tokens for the operator, released in proportion to what is mined", "0")
  .setAction(async (args: CampaignArgs & Readonly<Record<"amount" | "reserve", string>>, hre): Promise<void> => {
    const { token, unit, abi, send } = await openCampaign(hre, args);
    const [amount, reserve] = [unit.parse("amount", args.amount), unit.parse("reserve", args.reserve)];
    const what = `Fund ${unit.show(amount)} to be mined, and a reserve of ${unit.show(reserve)}; neither can be taken back`;
    await send(what, abi.encodeFunctionData("fund", [token, amount, reserve]), amount + reserve);
  });

campaignTask("mining:show", "Shows a token's programme, and what an account has in it")
  .addOptionalParam("account", "Address or name; default: the sender")
  .setAction(async (args: CampaignArgs & { readonly account?: string }, hre) => {
    const {
      session,
      token,
      unit: { show },
      read,
    } = await openCampaign(hre, args);
    const given = args.account ?? session.from ?? (await session.signerAtHand())?.address;
    const holder = await session.account("account", given ?? ZeroAddress);
    const {
      campaign: all,
      account: { points, mined, locked, earned },
    } = await read(holder);
    session.say(`${token}, operated by ${all.operator}`);
    session.say(`  at most ${show(all.dailyIssue)} a day, and ${show(all.ceiling)} for one COS of commission`);
    session.say(`  ${show(all.unmined)} to mine, ${show(all.reserve)} in reserve, ${show(all.locked)} locked`);
    session.say(`  today: ${showCOS(all.points)} of commission, ${showCOS(all.stream)} still to stream`);
    if (given !== undefined) {
      session.say(`${holder}: points for ${showCOS(points)} today, ${show(locked)} locked`);
      session.say(`  ${show(mined)} to claim, ${showCOS(earned)} to collect`);
    }
    return { points, mined, locked, earned };
  });
