import type { TransactionReceipt } from "ethers";
import type { Integer } from "../../protocol/contractAbi";
import { GAME_QUESTS } from "../../protocol/abi/gameQuests";
import type { GameQuests, IndexedQuest } from "../../protocol/api/indexerApi";
import { equipmentId } from "../../protocol/game/assetId";
import { ContractClient } from "../chain/contractClient";
import { ask } from "../site/server";
import { CommandError } from "./commandError";
import { GAME_FILE, questEndOf, type GameSource } from "./gameFile";
import { waitFor, type Studio } from "./studio";

const nameOf = ({
  item,
  until,
  played,
  won,
  achievements,
}: Record<Exclude<keyof IndexedQuest, "id" | "amount" | "left">, Integer | string>): string =>
  [item, until, played, won, achievements].join();

/** Returns the names of the quests that a transaction has created. */
function questsIn({ logs }: TransactionReceipt): readonly string[] {
  const events = logs.map((log) => GAME_QUESTS.parseLog(log));
  return events.flatMap((event) => (event?.name === "QuestDefined" ? [nameOf(event.args.terms)] : []));
}

type QuestStudio = Pick<Studio, "server" | "wallet" | "registry" | "assets" | "say"> & {
  readonly contracts: Pick<Studio["contracts"], "GameQuests">;
};

/**
 * Creates the quests of a game's version on chain, skipping those that have ended or that the site already lists. The
 * rewards are items of the game's first version.
 */
export async function defineQuests(
  studio: QuestStudio,
  { id: gameId, firstId }: { readonly id: number; readonly firstId: number },
  quests: GameSource["quests"],
): Promise<void> {
  const { server, wallet, registry, assets, contracts, say } = studio;
  if (quests.length > 0 && (await registry.read("gameOf", [gameId])).retired) {
    say(`No quests were created, because game ${gameId} is retired. Publish a new version to offer quests again.`);
    return;
  }
  const contract = new ContractClient(contracts.GameQuests, GAME_QUESTS, registry.provider);
  const sender = await wallet.sender();
  // The site may not have indexed a quest that an interrupted run has created.
  const created = sender.kept.flatMap(({ receipt }) => questsIn(receipt));
  for (const { item, played, won, claims, ...quest } of quests) {
    const terms = {
      gameId,
      played,
      won,
      claims,
      item: equipmentId(firstId, item),
      amount: 1,
      until: questEndOf(quest.until),
      achievements: quest.achievements.reduce((bits, bit) => bits | (1n << BigInt(bit)), 0n),
    };
    const isShown = async (): Promise<boolean> =>
      (await ask<GameQuests>(server, `/api/games/${gameId}/quests`)).quests.map(nameOf).includes(nameOf(terms));
    if (1_000 * terms.until < Date.now() || (await isShown())) continue;
    if (created.includes(nameOf(terms))) {
      await waitFor("the quest to appear on the site", isShown, say);
      continue;
    }
    const { cap, minted } = await assets.read("itemOf", [terms.item]);
    if (cap - minted < claims) {
      throw new CommandError(
        `${GAME_FILE}: a quest needs ${claims} of item ${item} as rewards, but only ${cap - minted} more ` +
          "can be minted. Lower the quest's claims, or use a new item as the reward.",
      );
    }
    if (!(await registry.read("isDeveloperOrOperator", [firstId, contract.address]))) {
      await registry.write(wallet, "setOperator", [firstId, contract.address, true]);
    }
    await wallet.keep(() => contract.write(wallet, "defineQuest", [terms]));
    await waitFor("the quest to appear on the site", isShown, say);
    say(`Created a quest that rewards item ${item}. It is open until ${quest.until}.`);
  }
  await sender.release();
}
