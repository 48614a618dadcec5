import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, type AddressLike, type Signer } from "ethers";
import type { GameAssets, GameQuests } from "../../../typechain-types";
import { deployPureRules } from "../../support/games/pureRules";
import { deploy } from "../../support/contracts/crosschain";
import {
  RAKE_BPS,
  deployGames,
  play,
  scripted,
  type Deed,
  type GamesFixture,
} from "../../support/contracts/gamesFixture";

interface QuestFixture extends GamesFixture {
  readonly quests: GameQuests;
  readonly assets: GameAssets;
  /** An item of game 1 with a high cap. */
  readonly sword: bigint;
  /** An item of game 2, which has the same developer. */
  readonly shield: bigint;
}

async function deployQuests(): Promise<QuestFixture> {
  const fixture = await deployGames();
  const { registry, engine, rules, developer } = fixture;
  const assets = await deploy<GameAssets>("GameAssets", [await registry.getAddress()]);
  const quests = await deploy<GameQuests>("GameQuests", [
    await registry.getAddress(),
    await engine.getAddress(),
    await assets.getAddress(),
    ZeroAddress,
  ]);
  await registry.connect(developer).registerGame(await rules.getAddress(), RAKE_BPS, 1_000_000, "", 0);
  const items: bigint[] = [];
  for (const gameId of [1n, 2n]) {
    await registry.connect(developer).setOperator(gameId, quests, true);
    const params = {
      kind: 1,
      unique: false,
      bound: false,
      cap: 1_000n,
      royaltyReceiver: ZeroAddress,
      royaltyBps: 0,
      uri: "",
    };
    items.push(await assets.connect(developer).defineItem.staticCall(gameId, params));
    await assets.connect(developer).defineItem(gameId, params);
  }
  return { ...fixture, quests, assets, sword: items[0]!, shield: items[1]! };
}

const loaded = () => loadFixture(deployQuests);

/** A settled session in which the second player won everything, and each player earned the bits of its share. */
async function settle(
  fixture: QuestFixture,
  shares: readonly number[] = [0, 10_000],
  gameId = 1n,
  expiry: Deed = "nothing",
): Promise<bigint> {
  const sessionId = await play(fixture, { stake: 0n }, gameId);
  await fixture.engine.connect(fixture.alice).playGame(sessionId, scripted("finish", expiry, shares));
  return sessionId;
}

async function quest(fixture: QuestFixture, change: object = {}) {
  const now = await time.latest();
  const { sword } = fixture;
  const usual = {
    gameId: 1n,
    until: now + 1_000,
    played: 0,
    won: 0,
    claims: 2,
    achievements: 0,
    item: sword,
    amount: 3n,
  };
  return { ...usual, ...change };
}

async function define(fixture: QuestFixture, change: object = { played: 1 }, by = fixture.developer): Promise<bigint> {
  await fixture.quests.connect(by).defineQuest(await quest(fixture, change));
  return fixture.quests.questCount();
}

describe("GameQuests", () => {
  describe("defineQuest", () => {
    it("reverts if the caller is neither the game's developer nor its operator, or if the game is retired", async () => {
      const fixture = await loaded();
      const { quests, assets, registry, developer, alice } = fixture;
      await expect(quests.connect(alice).defineQuest(await quest(fixture, { played: 1 })))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(1, alice);
      await registry.connect(developer).retire(1);
      await expect(quests.connect(developer).defineQuest(await quest(fixture, { played: 1 })))
        .to.be.revertedWithCustomError(registry, "GameIsRetired")
        .withArgs(1);
    });

    it("reverts if the quest has already ended, has no goal, reward or claims, or requires more than 100 games", async () => {
      const fixture = await loaded();
      const { quests, developer } = fixture;
      const past = (await time.latest()) - 10;
      for (const [change, error] of [
        [{ played: 1, until: past }, "QuestEndPassed"],
        [{}, "QuestEmpty"],
        [{ played: 1, amount: 0n }, "QuestEmpty"],
        [{ played: 1, claims: 0 }, "QuestEmpty"],
      ] as const) {
        await expect(
          quests.connect(developer).defineQuest(await quest(fixture, change)),
          error,
        ).to.be.revertedWithCustomError(quests, error);
      }
      for (const change of [{ played: 101 }, { won: 101 }]) {
        await expect(quests.connect(developer).defineQuest(await quest(fixture, change)))
          .to.be.revertedWithCustomError(quests, "QuestTooLong")
          .withArgs(101, 100);
      }
    });

    it("reverts with NotAuthorizedForGame unless the caller is authorized for both the quest's game and the reward item's game [GAME-8]", async () => {
      const fixture = await loaded();
      const { quests, registry, developer, alice, bob, shield } = fixture;
      await registry.connect(developer).setOperator(1, alice, true);
      await registry.connect(developer).setOperator(2, bob, true);
      const terms = await quest(fixture, { played: 1, item: shield });
      await expect(quests.connect(alice).defineQuest(terms))
        .to.be.revertedWithCustomError(quests, "NotAuthorizedForGame")
        .withArgs(2, alice);
      await expect(quests.connect(bob).defineQuest(terms))
        .to.be.revertedWithCustomError(quests, "NotAuthorizedForGame")
        .withArgs(1, bob);
    });

    it("stores the quest and emits QuestDefined", async () => {
      const fixture = await loaded();
      const { quests, registry, developer, alice, sword } = fixture;
      await registry.connect(developer).setOperator(1, alice, true);
      const terms = await quest(fixture, { played: 100, won: 100, achievements: 5n });
      await time.setNextBlockTimestamp(terms.until);
      const sent = quests.connect(alice).defineQuest(terms);
      const expected = [1n, BigInt(terms.until), 100n, 100n, 2n, 5n, sword, 3n];
      await expect(sent).to.emit(quests, "QuestDefined").withArgs(1, 1, alice, expected);
      const definer = await alice.getAddress();
      expect(await quests.questOf(1)).to.deep.equal([expected, definer, BigInt(await time.latest()), 0n]);
      await expect(quests.questOf(2)).to.be.revertedWithCustomError(quests, "UnknownQuest").withArgs(2);
    });
  });

  describe("claimQuest", () => {
    it("reverts with UnknownQuest for an unknown quest, and with QuestEndPassed after the quest ends", async () => {
      const fixture = await loaded();
      const { quests, alice } = fixture;
      await expect(quests.connect(alice).claimQuest(1, alice, []))
        .to.be.revertedWithCustomError(quests, "UnknownQuest")
        .withArgs(1);
      await define(fixture);
      const sessionId = await settle(fixture);
      const { until } = (await quests.questOf(1)).terms;
      await time.setNextBlockTimestamp(until + 1n);
      await expect(quests.connect(alice).claimQuest(1, alice, [sessionId]))
        .to.be.revertedWithCustomError(quests, "QuestEndPassed")
        .withArgs(until, until + 1n);
    });

    it("lets anyone claim on behalf of a player, who receives the reward only once", async () => {
      const fixture = await loaded();
      const { quests, alice, players, assets, sword } = fixture;
      await define(fixture);
      const sessionId = await settle(fixture);
      const helper = players[5]!;
      await expect(quests.connect(alice).claimQuest(1, helper, [sessionId]))
        .to.be.revertedWithCustomError(quests, "SessionNotCounted")
        .withArgs(sessionId, helper);
      await expect(quests.connect(helper).claimQuest(1, alice, [sessionId]))
        .to.emit(quests, "QuestClaimed")
        .withArgs(1, alice, sword, 3);
      expect(await assets.balanceOfBatch([alice, helper], [sword, sword])).to.deep.equal([3n, 0n]);
      await expect(quests.connect(alice).claimQuest(1, alice, [sessionId]))
        .to.be.revertedWithCustomError(quests, "QuestClaimedAlready")
        .withArgs(1, alice);
    });

    it("accepts a claim in the quest's last second", async () => {
      const fixture = await loaded();
      const { quests, alice, assets, sword } = fixture;
      await define(fixture);
      const sessionId = await settle(fixture);
      await time.setNextBlockTimestamp((await quests.questOf(1)).terms.until);
      await quests.connect(alice).claimQuest(1, alice, [sessionId]);
      expect(await assets.balanceOf(alice, sword)).to.equal(3);
    });

    it("reverts with QuestClaimedAlready for a player's second claim, and with QuestExhausted once all rewards are claimed", async () => {
      const fixture = await loaded();
      const { quests, alice, bob, players, engine } = fixture;
      await define(fixture);
      const sessionId = await settle(fixture);
      for (const player of [alice, bob]) await quests.connect(player).claimQuest(1, player, [sessionId]);
      await expect(quests.connect(alice).claimQuest(1, alice, [sessionId]))
        .to.be.revertedWithCustomError(quests, "QuestClaimedAlready")
        .withArgs(1, alice);
      await expect(quests.connect(players[2]!).claimQuest(1, players[2]!, []))
        .to.be.revertedWithCustomError(quests, "QuestExhausted")
        .withArgs(1);
      expect(await quests.hasClaimed(1, bob)).to.equal(true);
      expect((await quests.questOf(1)).claimed).to.equal(2);
      expect(await engine.sessionCount()).to.equal(1);
    });

    it("reverts with SessionNotCounted for a match that is unsettled, predates the quest, or belongs to another game or other players", async () => {
      const fixture = await loaded();
      const { quests, engine, alice, bob, players } = fixture;
      const early = await settle(fixture);
      await define(fixture);
      const other = await settle(fixture, [0, 10_000], 2n);
      const running = await play(fixture, { stake: 0n });
      const voided = await play(fixture, { stake: 0n });
      await engine.connect(bob).playGame(voided, scripted("finish", "nothing", [1, 1]));
      const settled = await settle(fixture);
      for (const [sessionId, player] of [
        [early, alice],
        [other, alice],
        [running, alice],
        [voided, alice],
        [999n, alice],
        [settled, players[2]!],
      ] as const) {
        await expect(quests.connect(player).claimQuest(1, player, [sessionId]))
          .to.be.revertedWithCustomError(quests, "SessionNotCounted")
          .withArgs(sessionId, player);
      }
      await quests.connect(alice).claimQuest(1, alice, [settled]);
    });

    it("counts games settled and achievements granted in the same block as the quest's definition", async () => {
      const fixture = await loaded();
      const { quests, engine, developer, alice } = fixture;
      const sessionId = await play(fixture, { stake: 0n });
      const terms = await quest(fixture, { played: 1, achievements: 1n });
      await ethers.provider.send("evm_setAutomine", [false]);
      const overrides = { gasLimit: 4_000_000n };
      await quests.connect(developer).defineQuest(terms, overrides);
      await quests.connect(developer).grantAchievements(1, alice, 1n, overrides);
      await engine.connect(alice).playGame(sessionId, scripted("finish", "nothing", [10_000, 0]), overrides);
      await mine();
      await ethers.provider.send("evm_setAutomine", [true]);
      const { since } = await quests.questOf(1);
      expect((await engine.sessionOf(sessionId)).endedAt).to.equal(since);
      expect(await quests.earnedAt(1, alice, 0)).to.equal(since);
      await quests.connect(alice).claimQuest(1, alice, [sessionId]);
    });

    it("reverts if the list of played tables has duplicates, is unsorted or has more than 100 entries", async () => {
      const fixture = await loaded();
      const { quests, alice } = fixture;
      await define(fixture, { played: 2 });
      const first = await settle(fixture);
      const second = await settle(fixture);
      for (const [ids, current, previous] of [
        [Array<bigint>(100).fill(first), first, first],
        [[second, first], first, second],
        [[0n], 0n, 0n],
      ] as const) {
        await expect(quests.connect(alice).claimQuest(1, alice, [...ids]))
          .to.be.revertedWithCustomError(quests, "SessionsNotAscending")
          .withArgs(current, previous);
      }
      await expect(quests.connect(alice).claimQuest(1, alice, Array<bigint>(101).fill(first)))
        .to.be.revertedWithCustomError(quests, "QuestTooLong")
        .withArgs(101, 100);
      await quests.connect(alice).claimQuest(1, alice, [first, second]);
    });

    it("reverts with QuestNotFulfilled if the player played or won too few games, where a draw is not a win", async () => {
      const fixture = await loaded();
      const { quests, alice, bob } = fixture;
      await define(fixture, { played: 2, won: 1 });
      const draw = await settle(fixture, [5_000, 5_000]);
      const lost = await settle(fixture);
      await expect(quests.connect(bob).claimQuest(1, bob, [lost]))
        .to.be.revertedWithCustomError(quests, "QuestNotFulfilled")
        .withArgs(1, 1);
      await expect(quests.connect(alice).claimQuest(1, alice, [draw, lost]))
        .to.be.revertedWithCustomError(quests, "QuestNotFulfilled")
        .withArgs(2, 0);
      await quests.connect(bob).claimQuest(1, bob, [draw, lost]);
      const won = await settle(fixture, [5_001, 4_999]);
      await quests.connect(alice).claimQuest(1, alice, [draw, won]);
    });

    it("mints the reward to the player", async () => {
      const fixture = await loaded();
      const { quests, assets, bob, sword } = fixture;
      await define(fixture, { won: 1 });
      const sessionId = await settle(fixture);
      await expect(quests.connect(bob).claimQuest(1, bob, [sessionId]))
        .to.emit(quests, "QuestClaimed")
        .withArgs(1, bob, sword, 3);
      expect(await assets.balanceOf(bob, sword)).to.equal(3);
    });

    it("reverts with NotAuthorizedForGame once the developer has revoked the quest contract's right to mint the game's items", async () => {
      const fixture = await loaded();
      const { quests, registry, assets, developer, alice } = fixture;
      await define(fixture);
      const sessionId = await settle(fixture);
      await registry.connect(developer).setOperator(1, quests, false);
      await expect(quests.connect(alice).claimQuest(1, alice, [sessionId]))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(1, quests);
      expect(await quests.hasClaimed(1, alice)).to.equal(false);
    });

    it("reverts with QuestDefinerGone while the operator that defined the quest is removed, and works once it is reappointed", async () => {
      const fixture = await loaded();
      const { quests, registry, developer, alice, bob } = fixture;
      await registry.connect(developer).setOperator(1, bob, true);
      await define(fixture, { played: 1 }, bob);
      const sessionId = await settle(fixture);
      await registry.connect(developer).setOperator(1, bob, false);
      await expect(quests.connect(alice).claimQuest(1, alice, [sessionId]))
        .to.be.revertedWithCustomError(quests, "QuestDefinerGone")
        .withArgs(1, bob);
      await registry.connect(developer).setOperator(1, bob, true);
      await quests.connect(alice).claimQuest(1, alice, [sessionId]);
    });

    it("reverts with QuestDefinerGone for a former developer's quest, even if the game's new developer authorizes the quest contract", async () => {
      const fixture = await loaded();
      const { quests, registry, developer, alice, bob } = fixture;
      await define(fixture);
      const sessionId = await settle(fixture);
      await registry.connect(developer).offerDeveloper(1, bob);
      await registry.connect(bob).acceptDeveloper(1);
      await registry.connect(bob).setOperator(1, quests, true);
      await expect(quests.connect(alice).claimQuest(1, alice, [sessionId]))
        .to.be.revertedWithCustomError(quests, "QuestDefinerGone")
        .withArgs(1, developer);
    });

    it("reverts with QuestDefinerGone for a former developer's quest, even if the new developer makes that account a game operator [GAME-8]", async () => {
      const fixture = await loaded();
      const { quests, registry, developer, alice, bob, shield } = fixture;
      await define(fixture, { played: 1, item: shield });
      const sessionId = await settle(fixture);
      await registry.connect(developer).offerDeveloper(1, bob);
      await registry.connect(bob).acceptDeveloper(1);
      await registry.connect(bob).setOperator(1, developer, true);
      await expect(quests.claimQuest(1, alice, [sessionId]))
        .to.be.revertedWithCustomError(quests, "QuestDefinerGone")
        .withArgs(1, developer);
    });

    it("mints a reward item that belongs to a game other than the quest's, even if the item's developer has retired that game [ASSET-6]", async () => {
      const fixture = await loaded();
      const { quests, assets, registry, developer, alice, shield } = fixture;
      await registry.connect(developer).retire(2);
      await registry.connect(developer).setOperator(1, quests, false);
      await define(fixture, { played: 1, item: shield });
      await quests.claimQuest(1, alice, [await settle(fixture)]);
      expect(await assets.balanceOf(alice, shield)).to.equal(3);
    });

    for (const gameId of [1, 2]) {
      const game = gameId === 1 ? "the quest's game" : "the game that issues the reward item";

      it(`reverts with QuestDefinerGone if the quest's author is no longer an operator of ${game} [GAME-8]`, async () => {
        const fixture = await loaded();
        const { quests, registry, developer, alice, bob, shield } = fixture;
        await registry.connect(developer).setOperator(1, bob, true);
        await registry.connect(developer).setOperator(2, bob, true);
        await define(fixture, { played: 1, item: shield }, bob);
        const sessionId = await settle(fixture);
        await registry.connect(developer).setOperator(gameId, bob, false);
        await expect(quests.claimQuest(1, alice, [sessionId]))
          .to.be.revertedWithCustomError(quests, "QuestDefinerGone")
          .withArgs(1, bob);
      });

      it(`reverts with GameIsRetired if the guardian has retired ${game} [GAME-8]`, async () => {
        const fixture = await loaded();
        const { quests, registry, alice, shield } = fixture;
        await define(fixture, { played: 1, item: shield });
        const sessionId = await settle(fixture);
        await registry.retireUnsafe(gameId);
        await expect(quests.claimQuest(1, alice, [sessionId]))
          .to.be.revertedWithCustomError(registry, "GameIsRetired")
          .withArgs(gameId);
        await registry.reinstate(gameId);
        await expect(quests.claimQuest(1, alice, [sessionId])).to.emit(quests, "QuestClaimed");
      });
    }

    it("reverts with GameIsRetired if the developer has retired the quest's game [GAME-8]", async () => {
      const fixture = await loaded();
      const { quests, registry, developer, alice, sword, shield } = fixture;
      const questIds = [
        await define(fixture, { played: 1, item: sword }),
        await define(fixture, { played: 1, item: shield }),
      ];
      const sessionId = await settle(fixture);
      await registry.connect(developer).retire(1);
      for (const questId of questIds) {
        await expect(quests.claimQuest(questId, alice, [sessionId]))
          .to.be.revertedWithCustomError(registry, "GameIsRetired")
          .withArgs(1);
      }
    });

    it("reverts with AchievementMissing unless each required achievement was earned after the quest was defined", async () => {
      const fixture = await loaded();
      const { quests, developer, alice, bob } = fixture;
      await quests.connect(developer).grantAchievements(1, alice, 4n);
      const before = await quests.earnedAt(1, alice, 2);
      await define(fixture, { achievements: 6n });
      const { since } = await quests.questOf(1);
      await expect(quests.connect(alice).claimQuest(1, alice, []))
        .to.be.revertedWithCustomError(quests, "AchievementMissing")
        .withArgs(1, 0, since);
      await quests.connect(developer).grantAchievements(1, alice, 2n);
      await expect(quests.connect(alice).claimQuest(1, alice, []))
        .to.be.revertedWithCustomError(quests, "AchievementMissing")
        .withArgs(2, before, since);
      await quests.connect(developer).grantAchievements(1, alice, 4n);
      await quests.connect(alice).claimQuest(1, alice, []);
      await expect(quests.connect(bob).claimQuest(1, bob, [])).to.be.revertedWithCustomError(
        quests,
        "AchievementMissing",
      );
    });
  });

  describe("recordAchievements", () => {
    it("reverts with SessionNotCounted if the table is not settled or the account did not play at it", async () => {
      const fixture = await loaded();
      const { quests, engine, alice, bob, players } = fixture;
      const running = await play(fixture, { stake: 0n });
      const rejects = async (sessionId: bigint, account: AddressLike): Promise<void> => {
        await expect(quests.recordAchievements(sessionId, account))
          .to.be.revertedWithCustomError(quests, "SessionNotCounted")
          .withArgs(sessionId, account);
      };
      await rejects(running, alice);
      await rejects(999n, alice);
      await engine.connect(bob).playGame(running, scripted("finish", "nothing", [1, 1]));
      await rejects(running, alice);
      await rejects(await settle(fixture), players[2]!);
    });

    it("stores the achievements that the rules report for a player with the game's end time, and ignores a repeated call", async () => {
      const fixture = await loaded();
      const { quests, engine, alice, bob } = fixture;
      const first = await settle(fixture, [0, 10_000]);
      const second = await settle(fixture, [9_999, 1]);
      await expect(quests.recordAchievements(first, bob))
        .to.emit(quests, "AchievementsEarned")
        .withArgs(1, bob, 10_000, first);
      await expect(quests.recordAchievements(second, bob))
        .to.emit(quests, "AchievementsEarned")
        .withArgs(1, bob, 1, second);
      expect(await quests.achievementsOf(1, bob)).to.equal(10_001);
      expect(await quests.achievementsOf(1, alice)).to.equal(0);
      const { endedAt } = await engine.sessionOf(first);
      const later = await engine.sessionOf(second);
      // 10,000 is 0b10011100010000.
      expect(await quests.earnedAt(1, bob, 4)).to.equal(endedAt);
      expect(await quests.earnedAt(1, bob, 13)).to.equal(endedAt);
      expect(await quests.earnedAt(1, bob, 5)).to.equal(0);
      expect(await quests.earnedAt(1, bob, 0)).to.equal(later.endedAt);
      await expect(quests.recordAchievements(first, bob))
        .to.emit(quests, "AchievementsEarned")
        .withArgs(1, bob, 0, first);
      expect(await quests.earnedAt(1, bob, 4)).to.equal(endedAt);
    });

    it("keeps the later timestamp if an achievement is earned twice, even if the earlier game is recorded last", async () => {
      const fixture = await loaded();
      const { quests, engine, bob } = fixture;
      const first = await settle(fixture);
      const second = await settle(fixture);
      await quests.recordAchievements(second, bob);
      await quests.recordAchievements(first, bob);
      expect(await quests.earnedAt(1, bob, 4)).to.equal((await engine.sessionOf(second)).endedAt);
    });

    it("records nothing if the rules' achievements function fails or returns malformed data", async () => {
      const fixture = await loaded();
      const { quests, bob } = fixture;
      const names: readonly Deed[] = [
        ...(["revert", "burnGas", "returnBomb", "revertBomb", "malformed", "truncated"] as const),
        ...(["change", "tooLong"] as const),
      ];
      for (const name of names) {
        const sessionId = await settle(fixture, [0, 10_000], 1n, name);
        expect(await quests.recordAchievements.staticCall(sessionId, bob), name).to.equal(0);
        await quests.recordAchievements(sessionId, bob);
      }
      expect(await quests.achievementsOf(1, bob)).to.equal(0);
    });

    it("records nothing if the game's rules do not implement achievements", async () => {
      const fixture = await loaded();
      const { quests, registry, engine, developer, alice, bob } = fixture;
      const plain = await deployPureRules("TicTacToe");
      await registry.connect(developer).registerGame(await plain.getAddress(), 0, 1_000_000, "", 0);
      const sessionId = await play(fixture, { stake: 0n }, 3n);
      const moves: readonly (readonly [Signer, string])[] = [
        [alice, "0x00"],
        [bob, "0x03"],
        [alice, "0x01"],
        [bob, "0x04"],
        [alice, "0x02"],
      ];
      for (const [player, move] of moves) await engine.connect(player).playGame(sessionId, move);
      expect(await quests.recordAchievements.staticCall(sessionId, alice)).to.equal(0);
      await quests.recordAchievements(sessionId, alice);
      expect(await quests.achievementsOf(3, alice)).to.equal(0);
      await define(fixture, { won: 1, gameId: 1n });
    });
  });

  describe("grantAchievements", () => {
    it("reverts with NotAuthorizedForGame if the caller is neither the game's developer nor its operator", async () => {
      const { quests, assets, alice } = await loaded();
      await expect(quests.connect(alice).grantAchievements(1, alice, 1))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(1, alice);
    });

    it("stores the granted achievement bits, from bit 0 to bit 255, for that game only", async () => {
      const { quests, developer, alice } = await loaded();
      const bits = (1n << 255n) | 1n;
      await expect(quests.connect(developer).grantAchievements(1, alice, bits))
        .to.emit(quests, "AchievementsGranted")
        .withArgs(1, alice, bits, developer);
      expect(await quests.achievementsOf(1, alice)).to.equal(bits);
      expect(await quests.achievementsOf(2, alice)).to.equal(0);
      const now = await time.latest();
      for (const bit of [0, 255]) expect(await quests.earnedAt(1, alice, bit)).to.equal(now);
      expect(await quests.earnedAt(1, alice, 254)).to.equal(0);
    });
  });
});
