import type { Integer } from "../../protocol/contractAbi";
import { GAME_QUESTS } from "../../protocol/abi/gameQuests";
import type { GameQuests, IndexedQuest } from "../../protocol/api/indexerApi";
import { equipmentId } from "../../protocol/game/assetId";
import { ContractClient } from "../chain/contractClient";
import { ask } from "../site/server";
import { CommandError } from "./commandError";
import { GAME_FILE, type GameSource } from "./packGame";
import { waitFor, type Studio } from "./studio";

const nameOf = ({
  item,
  until,
  played,
  won,
  achievements,
}: Record<Exclude<keyof IndexedQuest, "id" | "amount" | "left">, Integer | string>): string =>
  [item, until, played, won, achievements].join();

/** Creates a game's quests on chain, skipping those that have ended or that the site already lists. */
export async function defineQuests(studio: Studio, gameId: number, quests: GameSource["quests"]): Promise<void> {
  const { server, provider, wallet, registry, assets, contracts, say } = studio;
  const contract = new ContractClient(contracts.GameQuests, GAME_QUESTS, provider);
  for (const { item, played, won, claims, ...quest } of quests) {
    const terms = {
      ...{ gameId, played, won, claims, item: equipmentId(gameId, item), amount: 1 },
      until: Date.parse(quest.until) / 1_000,
      achievements: quest.achievements.reduce((bits, bit) => bits | (1n << BigInt(bit)), 0n),
    };
    const isShown = async (): Promise<boolean> =>
      (await ask<GameQuests>(server, `/api/games/${gameId}/quests`)).quests.map(nameOf).includes(nameOf(terms));
    if (1_000 * terms.until < Date.now() || (await isShown())) continue;
    const { cap, minted } = await assets.read("itemOf", [terms.item]);
    if (cap - minted < claims)
      throw new CommandError(
        `${GAME_FILE}: a quest needs ${claims} of item ${item} as rewards, but only ${cap - minted} more ` +
          "can be minted. Lower the quest's claims, or use a new item as the reward.",
      );
    if (!(await registry.read("isDeveloperOrOperator", [gameId, contract.address])))
      await registry.write(wallet, "setOperator", [gameId, contract.address, true]);
    await contract.write(wallet, "defineQuest", [terms]);
    await waitFor("the quest to appear on the site", isShown);
    say(`Created a quest that rewards item ${item}. It is open until ${quest.until}.`);
  }
}
