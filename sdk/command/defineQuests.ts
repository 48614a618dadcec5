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

/** Defines those of a game's quests that have not ended, and that the site does not show. */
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
        `${GAME_FILE}: item ${item} has only ${cap - minted} pieces left for rewards: take a new one`,
      );
    if (!(await registry.read("isDeveloperOrOperator", [gameId, contract.address])))
      await registry.write(wallet, "setOperator", [gameId, contract.address, true]);
    await contract.write(wallet, "defineQuest", [terms]);
    await waitFor("the quest", isShown);
    say(`a quest for item ${item} is open until ${quest.until}`);
  }
}
