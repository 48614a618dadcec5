import { task } from "hardhat/config";
import { parseId, parseNumber } from "../parseValues";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openGames } from "./openGames";
import { receiverOf } from "../receivers";

interface ClaimQuestArgs extends CommonArgs {
  readonly quest: string;
  readonly account?: string;
  readonly sessions?: string;
}

withCommonParams(task("game:claim-quest", "Mints a quest's reward to a player who has completed the quest"))
  .addParam("quest", "Quest ID")
  .addOptionalParam("account", "Player to claim for, who needs no BNB (default: the sender)")
  .addOptionalParam(
    "sessions",
    "IDs of the player's qualifying sessions, such as 4,7. For a layer 2 session, use the session ID " +
      "(`opening`) that was recorded on chain",
  )
  .setAction(async (args: ClaimQuestArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { quests } = await openGames(session);
    const quest = parseNumber("quest", args.quest);
    const account = await receiverOf(session, "account", args.account);
    const sessions = (args.sessions?.split(",") ?? []).map((id) => parseId("sessions", id));
    const ascending = sessions.sort((one, other) => (one < other ? -1 : 1));
    const data = quests.interface.encodeFunctionData("claimQuest", [quest, account, ascending]);
    await submit(session, `Claim the reward of quest ${quest} for ${account}`, { to: await quests.getAddress(), data });
  });
