import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { executeDelayed, fundedAccount, loadMainnet } from "../support/scenes/mainnet";

/** A studio has registered a game, and the guardian has retired it. */
async function retiredByGuardian() {
  const mainnet = await loadMainnet();
  const [registry, studio] = [mainnet.deployment.games!.registry, await fundedAccount("studio")];
  await registry.connect(studio).registerGame((await registry.gameOf(1)).rules, 0, 100_000, "", 0);
  const gameId = await registry.gameCount();
  await registry.connect(mainnet.guardian).retireUnsafe(gameId);
  return { mainnet, registry, studio, gameId, data: registry.interface.encodeFunctionData("reinstate", [gameId]) };
}

describe("The guardian's retirement of a game, with the mainnet values", () => {
  it("is reversed only by the multisig, and only after a delay [GAME-7]", async () => {
    const { mainnet, registry, studio, gameId, data } = await loadFixture(retiredByGuardian);
    for (const caller of [mainnet.guardian, studio])
      await expect(registry.connect(caller).reinstate(gameId)).to.be.revertedWithCustomError(
        registry,
        "AccessManagedUnauthorized",
      );
    await expect(registry.connect(mainnet.multisig).reinstate(gameId)).to.be.revertedWithCustomError(
      mainnet.deployment.accessManager,
      "AccessManagerNotScheduled",
    );
    await executeDelayed(mainnet, mainnet.multisig, [registry, data]);
    expect((await registry.gameOf(gameId)).retired).to.equal(false);
  });

  it("stays in place if the guardian cancels the reversal", async () => {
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

  it("cannot be reversed once the developer has retired the game too [GAME-7]", async () => {
    const { mainnet, registry, studio, gameId, data } = await loadFixture(retiredByGuardian);
    await registry.connect(studio).retire(gameId);
    await expect(executeDelayed(mainnet, mainnet.multisig, [registry, data])).to.be.revertedWithCustomError(
      registry,
      "GameNotReinstatable",
    );
  });
});
