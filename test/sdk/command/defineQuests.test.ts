import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { BrowserProvider, MaxUint256, id, parseEther } from "ethers";
import { network } from "hardhat";
import { GAME_ASSETS } from "../../../protocol/abi/gameAssets";
import { GAME_REGISTRY } from "../../../protocol/abi/gameRegistry";
import { KIND, equipmentId } from "../../../protocol/game/assetId";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { defineQuests } from "../../../sdk/command/defineQuests";
import { StudioWallet } from "../../../sdk/command/studioWallet";
import { params } from "../../support/contracts/assets";
import { deployed } from "../../tasks/support";

/** Registers two versions of a game, and defines an item of the first. */
async function withTwoVersions() {
  const games = (await loadFixture(deployed)).deployment.games!;
  const provider = new BrowserProvider(network.provider, undefined, { cacheTimeout: -1 });
  const wallet = new StudioWallet(id("studio"), provider, { limitWei: MaxUint256, say: () => undefined });
  await setBalance(wallet.address, parseEther("10"));
  const { rules } = await games.registry.gameOf(1);
  await games.registry.connect(wallet).registerGame(rules, 0, 100_000, "", 0);
  await games.registry.connect(wallet).registerGame(rules, 0, 100_000, "", 0);
  const secondId = Number(await games.registry.gameCount());
  const version = { id: secondId, firstId: secondId - 1 };
  await games.assets.connect(wallet).defineItem(version.firstId, params({ kind: KIND.equipment }));

  /** Responds as the site's indexer does, with the quests of the game in the URL. */
  async function fetcher(url: unknown): Promise<Response> {
    const events = await games.quests.queryFilter(games.quests.filters.QuestDefined());
    const own = events.filter(({ args }) => `${url}`.endsWith(`/games/${args.gameId}/quests`));
    const quests = own.map(({ args: { terms } }) => ({
      item: `${terms.item}`,
      until: Number(terms.until),
      played: Number(terms.played),
      won: Number(terms.won),
      achievements: `${terms.achievements}`,
    }));
    return Response.json({ quests });
  }
  const studio = {
    server: { origin: "", fetcher },
    wallet,
    registry: new ContractClient(`${games.registry.target}`, GAME_REGISTRY, provider),
    assets: new ContractClient(`${games.assets.target}`, GAME_ASSETS, provider),
    contracts: { GameQuests: `${games.quests.target}` },
    say: () => undefined,
  };
  const until = `${new Date(1_000 * (await time.latest())).getUTCFullYear() + 100}-01-01`;
  const quests = [{ item: 1, played: 0, won: 0, achievements: [0], claims: 1, until }];
  return { games, wallet, version, define: () => defineQuests(studio, version, quests) };
}

describe("cos-gamenet items: defineQuests", () => {
  it("creates a new game version's quests only once, and they reward an item of the retired first version", async () => {
    const { games, wallet, version, define } = await withTwoVersions();
    await games.registry.connect(wallet).retire(version.firstId);
    await define();
    await define();
    expect(await games.quests.questCount()).to.equal(1);

    await games.quests.connect(wallet).grantAchievements(version.id, wallet, 1);
    await games.quests.connect(wallet).claimQuest(1, wallet, []);
    expect(await games.assets.balanceOf(wallet, equipmentId(version.firstId, 1))).to.equal(1);
  });

  it("creates no quests for a retired game version", async () => {
    const { games, wallet, version, define } = await withTwoVersions();
    await games.registry.connect(wallet).retire(version.id);
    await define();
    expect(await games.quests.questCount()).to.equal(0);
  });
});
