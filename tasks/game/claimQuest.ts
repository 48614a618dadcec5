import { task } from "hardhat/config";
import { parseWhole, parseNumber } from "../parseValues";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openGames } from "./openGames";

interface ClaimQuestArgs extends CommonArgs {
  readonly quest: string;
  readonly account?: string;
  readonly sessions?: string;
}

withCommonParams(task("game:claim-quest", "Mints a quest's reward to a player who has fulfilled it"))
  .addParam("quest", "Number of the quest")
  .addOptionalParam("account", "The player, who needs no BNB; default: the account that sends")
  .addOptionalParam("sessions", "The player's sessions that count, such as 4,7; one of layer 2 by its recorded opening")
  .setAction(async (args: ClaimQuestArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { quests } = await openGames(session);
    const quest = parseNumber("quest", args.quest);
    const account = await session.accountOrSender("account", args.account);
    const sessions = (args.sessions?.split(",") ?? []).map((id) => parseWhole("sessions", id));
    const ascending = sessions.sort((one, other) => (one < other ? -1 : 1));
    const data = quests.interface.encodeFunctionData("claimQuest", [quest, account, ascending]);
    await submit(session, `Claim the reward of quest ${quest} for ${account}`, { to: await quests.getAddress(), data });
  });
