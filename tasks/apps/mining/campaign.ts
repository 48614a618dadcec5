import { ZeroAddress } from "ethers";
import { showCOS } from "../../currency";
import { withCommonParams } from "../../taskParams";
import { openCampaign, campaignTask, type CampaignArgs } from "./openMining";
import { receiverOf } from "../../receivers";

interface CreateArgs extends CampaignArgs {
  readonly daily: string;
  readonly ceiling: string;
  readonly operator?: string;
}

campaignTask(
  "mining:create",
  "Creates a token's payment rewards campaign, with permanent terms. Only the token's admin or owner can run this",
)
  .addParam("daily", "Maximum number of tokens distributed per day")
  .addParam("ceiling", "Maximum number of tokens per COS of commission, for the payer and the payee combined")
  .addOptionalParam(
    "operator",
    "Account that funds the campaign and receives 20% of the commission (default: the sender)",
  )
  .setAction(async (args: CreateArgs, hre): Promise<void> => {
    const { session, token, unit, abi, send } = await openCampaign(hre, args);
    const daily = unit.parse("daily", args.daily);
    const ceiling = unit.parse("ceiling", args.ceiling);
    const operator = await receiverOf(session, "operator", args.operator ?? session.from);
    await send(
      `Create a campaign with permanent terms: at most ${unit.show(daily)} per day and ${unit.show(ceiling)} per ` +
        `COS of commission, with operator ${operator}`,
      abi.encodeFunctionData("create", [token, operator, daily, ceiling]),
    );
    session.say("  rewards start once the operator funds the campaign with mining:fund");
  });

campaignTask("mining:fund", "Funds a rewards campaign with the operator's tokens, which cannot be taken back")
  .addParam("amount", "Number of tokens to distribute as rewards")
  .addOptionalParam(
    "reserve",
    "Number of tokens reserved for the operator, released in proportion to the rewards distributed",
    "0",
  )
  .setAction(async (args: CampaignArgs & Readonly<Record<"amount" | "reserve", string>>, hre): Promise<void> => {
    const { token, unit, abi, send } = await openCampaign(hre, args);
    const amount = unit.parse("amount", args.amount);
    const reserve = unit.parse("reserve", args.reserve);
    const what =
      `Fund the campaign with ${unit.show(amount)} of rewards and a reserve of ${unit.show(reserve)}; neither can ` +
      "be taken back";
    await send(what, abi.encodeFunctionData("fund", [token, amount, reserve]), amount + reserve);
  });

campaignTask("mining:show", "Shows a token's rewards campaign and an account's balances in it", withCommonParams)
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
    session.say(`  at most ${show(all.dailyIssue)} per day and ${show(all.ceiling)} per COS of commission`);
    session.say(
      `  ${show(all.unmined)} left to distribute, ${show(all.reserve)} in reserve, ${show(all.locked)} locked`,
    );
    session.say(`  today: ${showCOS(all.points)} of commission, ${showCOS(all.stream)} still to stream`);
    if (given !== undefined) {
      session.say(`${holder}: points for ${showCOS(points)} today, ${show(locked)} locked`);
      session.say(`  ${show(mined)} to claim, ${showCOS(earned)} to collect`);
    }
    const { operator, dailyIssue, ceiling, unmined, reserve, stream } = all;
    const campaign = {
      operator,
      dailyIssue,
      ceiling,
      unmined,
      reserve,
      locked: all.locked,
      points: all.points,
      stream,
    };
    return { campaign, points, mined, locked, earned };
  });
