import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import type { SessionLeaf } from "../../../protocol/layer2/ledger/leaves";
import { scripted } from "../../support/contracts/gamesFixture";
import { NEVER, OPEN_TABLE, segmentOf } from "../../support/layer2/ledger";
import {
  BNB_ASSET,
  Bank,
  GAME,
  bytesOf,
  deployVault,
  load,
  scriptedResult,
  somebody,
} from "../../support/layer2/vault";

const alice = somebody(0);
const bob = somebody(1);
const GAME_LEAF = 5;
const SESSION = 6;

/** A quest for one win, and a session on layer 2 that bob has won in the second of its definition. */
async function played() {
  const fixture = await deployVault();
  const { games, assets, rollup, sword } = fixture;
  const deployed = await ethers.deployContract("GameQuests", [games.registry, games.engine, assets, rollup]);
  const quests = deployed.connect(games.developer);
  await games.registry.connect(games.developer).setOperator(GAME, quests, true);
  const until = (await time.latest()) + 10_000_000;
  const terms = { gameId: GAME, until, played: 1, won: 1, claims: 2, achievements: 0, item: sword, amount: 3n };
  const bankOf = new Bank(fixture);
  for (const { address } of [alice, bob]) {
    await bankOf.deposit(BNB_ASSET, 100n, address);
    await fixture.payer.sendTransaction({ to: address, value: 10n ** 18n });
  }
  await bankOf.listGame(BNB_ASSET);
  await bankOf.post();
  const setup = bytesOf(scripted("finish", "nothing", [3, 9_997]));
  const table = { game: GAME_LEAF, stake: 100n, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup };
  await bankOf.post([alice.key, { kind: "SessionOpen", ...OPEN_TABLE, balance: 2, ...table }, 0n]);
  await bankOf.post([bob.key, { kind: "SessionJoin", item: 0, session: SESSION, balance: 4, validUntil: NEVER }, 0n]);
  const { opening } = bankOf.ledger.committedLeaf(SESSION) as SessionLeaf;
  const seatOf = (seat: number) => ({
    batch: bankOf.layer2.latest.batch,
    seat,
    session: bankOf.proof(SESSION),
    game: bankOf.proof(GAME_LEAF),
    balance: bankOf.proof(2 * seat + 2),
    account: bankOf.proof(2 * seat + 1),
  });
  const running = seatOf(1);
  await quests.defineQuest(terms);
  await bankOf.layer2.run([segmentOf(0, [{ kind: "SessionSettle", session: SESSION }])], { callRules: scriptedResult });
  return { ...fixture, bankOf, quests, terms, opening, running, seatOf, lost: seatOf(0), won: seatOf(1) };
}

describe("GameQuests: games finished on the rollup", () => {
  it("counts a rollup game once, only for quests that were defined by the time it ended, and as a win only for its winner", async () => {
    const { bankOf, quests, assets, sword, terms, opening, lost, won } = await load(played);
    await bankOf.finalize();
    const by = ({ key }: typeof bob) => quests.connect(new ethers.Wallet(key, ethers.provider));
    await quests.recordLayer2Session(lost);
    await expect(by(alice).claimQuest(1, alice.address, [opening]))
      .to.be.revertedWithCustomError(quests, "QuestNotFulfilled")
      .withArgs(1, 0);
    await expect(by(bob).claimQuest(1, bob.address, [opening]))
      .to.be.revertedWithCustomError(quests, "SessionNotCounted")
      .withArgs(opening, bob.address);
    await expect(quests.recordLayer2Session(won))
      .to.emit(quests, "AchievementsEarned")
      .withArgs(GAME, bob.address, 9_997, opening);
    expect(await quests.earnedAt(GAME, bob.address, 0)).to.equal((await quests.questOf(1)).since);
    await expect(by(bob).claimQuest(1, bob.address, [opening, opening]))
      .to.be.revertedWithCustomError(quests, "SessionsNotAscending")
      .withArgs(opening, opening);
    await by(bob).claimQuest(1, bob.address, [opening]);
    expect(await assets.balanceOf(bob.address, sword)).to.equal(3n);
    await quests.defineQuest(terms);
    await expect(by(bob).claimQuest(2, bob.address, [opening]))
      .to.be.revertedWithCustomError(quests, "SessionNotCounted")
      .withArgs(opening, bob.address);
  });

  it("reverts with SessionNotCounted if a player's recorded result is submitted again for the new owner of their rollup account", async () => {
    const { bankOf, quests, opening, seatOf, won } = await load(played);
    const newOwner = somebody(2).address;
    await bankOf.post([bob.key, { kind: "ChangeOwner", account: 3, to: bytesOf(newOwner) }, 1n]);
    await bankOf.finalize();
    await quests.recordLayer2Session(won);
    await quests.recordLayer2Session(won);
    await expect(quests.recordLayer2Session(seatOf(1)))
      .to.be.revertedWithCustomError(quests, "SessionNotCounted")
      .withArgs(opening, newOwner);
  });

  it("reverts if the game's batch is not final, the game is still running, or the proof is for another seat", async () => {
    const { bankOf, quests, rollup, running, lost, won } = await load(played);
    await expect(quests.recordLayer2Session(won)).to.be.revertedWithCustomError(rollup, "BatchNotFinal");
    await bankOf.finalize();
    for (const [proof, error, args] of [
      [running, "WrongLeafKind", [SESSION, 6]],
      [{ ...lost, seat: 1 }, "LeafReferenceMismatch", [2, 4]],
      [{ ...won, account: lost.account }, "LeafReferenceMismatch", [1, 3]],
      [{ ...won, seat: 2 }, "LeafReferenceMismatch", [4, 0]],
    ] as const) {
      await expect(quests.recordLayer2Session(proof))
        .to.be.revertedWithCustomError(quests, error)
        .withArgs(...args);
    }
  });

  it("does not let the emergency withdrawal (escape hatch) of a frozen rollup pay out a finished game a second time", async () => {
    const { bankOf, bank, lost, won } = await load(played);
    const batch = await bankOf.freeze();
    await expect(
      bank.escapeSession(batch, won.session, won.game, [lost.balance, won.balance], [lost.account, won.account]),
    )
      .to.be.revertedWithCustomError(bank, "WrongLeafKind")
      .withArgs(SESSION, 10);
  });
});
