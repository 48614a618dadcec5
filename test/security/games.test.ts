import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { params } from "../support/contracts/assets";
import { executeDelayed, fundedAccount, loadMainnet } from "../support/scenes/mainnet";

/** A studio has registered a game, and the guardian has retired it. */
async function retiredByGuardian() {
  const mainnet = await loadMainnet();
  const registry = mainnet.deployment.games!.registry;
  const studio = await fundedAccount("studio");
  await registry.connect(studio).registerGame((await registry.gameOf(1)).rules, 0, 100_000, "", 0);
  const gameId = await registry.gameCount();
  await registry.connect(mainnet.guardian).retireUnsafe(gameId);
  return { mainnet, registry, studio, gameId, data: registry.interface.encodeFunctionData("reinstate", [gameId]) };
}

describe("GameRegistry: reinstating a game that the guardian retired, with mainnet parameters", () => {
  it("lets only the multisig reinstate the game, and only through the timelock [GAME-7]", async () => {
    const { mainnet, registry, studio, gameId, data } = await loadFixture(retiredByGuardian);
    for (const caller of [mainnet.guardian, studio]) {
      await expect(registry.connect(caller).reinstate(gameId)).to.be.revertedWithCustomError(
        registry,
        "AccessManagedUnauthorized",
      );
    }
    await expect(registry.connect(mainnet.multisig).reinstate(gameId)).to.be.revertedWithCustomError(
      mainnet.deployment.accessManager,
      "AccessManagerNotScheduled",
    );
    await executeDelayed(mainnet, mainnet.multisig, [registry, data]);
    expect((await registry.gameOf(gameId)).retired).to.equal(false);
  });

  it("blocks the reinstatement if the guardian cancels the scheduled call", async () => {
    const { mainnet, registry, data } = await loadFixture(retiredByGuardian);
    const { multisig, guardian, deployment } = mainnet;
    const manager = deployment.accessManager;
    await manager.connect(multisig).schedule(registry, data, 0);
    await manager.connect(guardian).cancel(multisig, registry, data);
    await time.increase(deployment.parameters.delays.timelock);
    await expect(manager.connect(multisig).execute(registry, data)).to.be.revertedWithCustomError(
      manager,
      "AccessManagerNotScheduled",
    );
  });

  it("leaves the game retired after reinstatement if its developer has also retired it [GAME-7]", async () => {
    const { mainnet, registry, studio, gameId, data } = await loadFixture(retiredByGuardian);
    await registry.connect(studio).retire(gameId);
    await executeDelayed(mainnet, mainnet.multisig, [registry, data]);
    expect(await registry.isRetiredByGuardian(gameId)).to.equal(false);
    await expect(registry.rulesForNew(gameId)).to.be.revertedWithCustomError(registry, "GameIsRetired");
  });
});

/**
 * A studio has retired its game's first version. The second version has a quest whose reward is an item of the first,
 * and a player has completed it.
 */
async function withSecondVersion() {
  const mainnet = await loadMainnet();
  const studio = await fundedAccount("studio");
  const player = await fundedAccount("player");
  const games = mainnet.deployment.games!;
  const registry = games.registry.connect(studio);
  const assets = games.assets.connect(studio);
  const quests = games.quests.connect(studio);
  const { rules } = await registry.gameOf(1);
  await registry.registerGame(rules, 0, 100_000, "", 0);
  await registry.registerGame(rules, 0, 100_000, "", 0);
  const secondId = await registry.gameCount();
  const firstId = secondId - 1n;
  await registry.retire(firstId);

  const item = await assets.defineItem.staticCall(firstId, params());
  await assets.defineItem(firstId, params());
  await registry.setOperator(firstId, quests, true);
  const until = (await time.latest()) + 86_400;
  await quests.defineQuest({ gameId: secondId, until, played: 0, won: 0, claims: 1, achievements: 1, item, amount: 1 });
  const questId = await quests.questCount();
  await quests.grantAchievements(secondId, player, 1);
  const claim = () => quests.claimQuest(questId, player, []);
  return { guardian: mainnet.guardian, registry, assets, player, firstId, secondId, item, claim };
}

describe("GameAssets and GameQuests: after a developer retires a game's first version, with mainnet parameters", () => {
  it("still mints the first version's items, including as rewards for the second version's quests [ASSET-6]", async () => {
    const { assets, player, item, claim } = await withSecondVersion();
    await assets.mint(player, item, 1);
    await claim();
    expect(await assets.balanceOf(player, item)).to.equal(2);
  });

  it("reverts mints and quest claims with GameIsRetired once the guardian also retires the first version [ASSET-6]", async () => {
    const { guardian, registry, assets, player, firstId, item, claim } = await withSecondVersion();
    await registry.connect(guardian).retireUnsafe(firstId);
    await expect(assets.mint(player, item, 1)).to.be.revertedWithCustomError(registry, "GameIsRetired");
    await expect(claim()).to.be.revertedWithCustomError(registry, "GameIsRetired").withArgs(firstId);
  });

  for (const by of ["developer", "guardian"]) {
    it(`reverts a quest claim with GameIsRetired once the ${by} has retired the second version [GAME-8]`, async () => {
      const { guardian, registry, secondId, claim } = await withSecondVersion();
      if (by === "developer") await registry.retire(secondId);
      else await registry.connect(guardian).retireUnsafe(secondId);
      await expect(claim()).to.be.revertedWithCustomError(registry, "GameIsRetired").withArgs(secondId);
    });
  }
});
