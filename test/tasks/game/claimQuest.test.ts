import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet } from "ethers";
import { ethers } from "hardhat";
import { idOf, params } from "../../support/contracts/assets";
import { errorMessageOf, run, running } from "../support";

describe("game:claim-quest", () => {
  it("mints a quest's reward to the given account, and rejects a second claim", async () => {
    const { deployment, file } = await running();
    const { registry, assets, quests } = deployment.games!;
    const developer = await ethers.getSigner((await registry.gameOf(1)).developer);
    const account = Wallet.createRandom().address;
    const item = idOf("item", 1n, { gameId: 1n });
    await registry.connect(developer).setOperator(1, quests, true);
    await assets.connect(developer).defineItem(1, params());
    const until = (await time.latest()) + 3_600;
    await quests
      .connect(developer)
      .defineQuest({ gameId: 1, until, played: 0, won: 0, claims: 9, achievements: 1, item, amount: 2 });
    await quests.connect(developer).grantAchievements(1, account, 1);

    expect(await errorMessageOf(run(file, "game:claim-quest", { quest: "1", sessions: "4,x" }))).to.contain(
      "--sessions x",
    );
    await run(file, "game:claim-quest", { quest: "1", account });
    expect(await assets.balanceOf(account, item)).to.equal(2n);
    expect(await errorMessageOf(run(file, "game:claim-quest", { quest: "1", account }))).to.contain("claimed already");
  });
});
