import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { scripted } from "../../../support/contracts/gamesFixture";
import { NEVER, OPEN_TABLE, segmentOf } from "../../../support/layer2/ledger";
import {
  BNB_ASSET,
  Bank,
  GAME,
  GOLD_ASSET,
  REPAID,
  bytesOf,
  deployVault,
  load,
  somebody,
} from "../../../support/layer2/vault";
import { loadSharedFixture } from "../../../support/sharedFixture";

const alice = somebody(0);
const bob = somebody(1);
const WAGER = 100_000n;
/** 5 % of both wagers. */
const RAKE = 10_000n;
/** 5 % of it. */
const RESERVED = 500n;

/**
 * A settled session of two players in the asset, whose rake is still in the game's leaf, 5. Posts one batch after the
 * deposits'.
 */
async function settled(asset: number, stake = WAGER) {
  const fixture = await loadSharedFixture(deployVault);
  const bankOf = new Bank(fixture);
  await bankOf.deposit(asset, stake, alice.address);
  await bankOf.deposit(asset, stake, bob.address);
  await bankOf.listGame(asset);
  await bankOf.post();
  const setup = bytesOf(scripted("finish", "nothing", [10_000, 0]));
  await bankOf.post(
    [
      alice.key,
      {
        kind: "SessionOpen",
        ...OPEN_TABLE,
        balance: 2,
        game: 5,
        stake,
        players: 2,
        moveSeconds: 7_200,
        lifeSeconds: 720_000,
        setup,
      },
      0n,
    ],
    [bob.key, { kind: "SessionJoin", item: 0, session: 6, balance: 4, validUntil: NEVER }, 0n],
  );
  await bankOf.post([alice.key, { kind: "SessionSettle", session: 6 }, 0n]);
  return { ...fixture, bankOf };
}

/** The fees were collected from the game: leaf 7, in batch 5, which is final. */
async function collected(asset: number, wager = WAGER) {
  const fixture = await settled(asset, wager);
  const { bankOf } = fixture;
  const { batch } = await bankOf.post([alice.key, { kind: "CollectFees", leaf: 5 }, 0n]);
  await bankOf.finalize();
  return { ...fixture, batch };
}

const collectedBnb = () => collected(BNB_ASSET);
const collectedMuch = () => collected(BNB_ASSET, 10n ** 19n);
const collectedGold = () => collected(GOLD_ASSET);
const settledBnb = () => settled(BNB_ASSET);

describe("RollupVault: claimFees", () => {
  it("reverts with WrongLeafKind for a leaf that holds no fees, and with LeafClaimed on a second claim", async () => {
    const { bank, bankOf, batch } = await load(collectedBnb);
    await expect(bank.claimFees(batch, bankOf.proof(2)))
      .to.be.revertedWithCustomError(bank, "WrongLeafKind")
      .withArgs(2, 2);
    await bank.claimFees(batch, bankOf.proof(7));
    await expect(bank.claimFees(batch, bankOf.proof(7)))
      .to.be.revertedWithCustomError(bank, "LeafClaimed")
      .withArgs(7);
    await expect(bank.claimExit(batch, bankOf.proof(7)))
      .to.be.revertedWithCustomError(bank, "WrongLeafKind")
      .withArgs(7, 9);
  });

  it("reverts with TokenNotAllowed while the revenue splitter disallows the token, and succeeds once it is allowed again", async () => {
    const { bank, bankOf, batch, games } = await load(collectedGold);
    await games.splitter.setTokenAllowed(games.gold, false);
    await expect(bank.claimFees(batch, bankOf.proof(7)))
      .to.be.revertedWithCustomError(games.splitter, "TokenNotAllowed")
      .withArgs(await games.gold.getAddress());
    expect(await bank.isClaimed(7)).to.equal(false);
    await games.splitter.setTokenAllowed(games.gold, true);
    await expect(bank.claimFees(batch, bankOf.proof(7))).to.emit(bank, "FeesClaimed");
  });

  it("reverts while the token rejects transfers, and pays all of the fees once it accepts them again", async () => {
    const { bank, bankOf, batch, games } = await load(collectedGold);
    await games.gold.setReturnsFalse(true);
    await expect(bank.claimFees(batch, bankOf.proof(7))).to.be.revertedWithCustomError(
      bank,
      "SafeERC20FailedOperation",
    );
    await games.gold.setReturnsFalse(false);
    await expect(bank.claimFees(batch, bankOf.proof(7))).to.changeTokenBalance(games.gold, bank, -RAKE);
  });

  it("pays the configured share of BNB fees toward batch posting costs, and the rest as the game's revenue", async () => {
    const { bank, bankOf, batch, games } = await load(collectedBnb);
    const sent = bank.claimFees(batch, bankOf.proof(7));
    await expect(sent).to.emit(bank, "FeesClaimed").withArgs(7, GAME, BNB_ASSET, RAKE, RESERVED);
    await expect(sent).to.emit(bank, "PostingRepaid").withArgs(REPAID, RESERVED);
    await expect(sent)
      .to.emit(games.revenue, "GamePaid")
      .withArgs(GAME, bank, ZeroAddress, RAKE - RESERVED);
    await expect(sent).to.changeEtherBalances([bank, REPAID, games.splitter], [-RAKE, RESERVED, RAKE - RESERVED]);
    expect(await bank.postingRepayment()).to.deep.equal([REPAID, 500n, 0n, RESERVED]);
    expect(await bank.heldOf(BNB_ASSET)).to.equal(2n * WAGER - RAKE);
  });

  it("reimburses no more than posting batches has cost so far, and keeps the rest of the fees set aside for that for later batches", async () => {
    const { bank, bankOf, batch, rollup, games } = await load(collectedMuch);
    const cost = async (): Promise<bigint> => (await rollup.rateLimitState()).postingGwei * 10n ** 9n;
    const rake = 10n ** 18n;
    const reserved = 5n * 10n ** 16n;
    const first = await cost();
    await expect(bank.claimFees(batch, bankOf.proof(7))).to.changeEtherBalances(
      [REPAID, games.splitter],
      [first, rake - reserved],
    );
    expect(await bank.postingRepayment()).to.deep.equal([REPAID, 500n, reserved - first, first]);

    await bankOf.layer2.run([segmentOf(0)]);
    const frozen = await bankOf.freeze();
    const all = await cost();
    expect(all).to.be.greaterThan(first);
    await expect(bank.claimFees(frozen, bankOf.proof(5))).to.changeEtherBalance(REPAID, all - first);
    expect(await bank.postingRepayment()).to.deep.equal([REPAID, 500n, reserved - all, all]);
  });

  it("sends all fees to the revenue splitter if the share for posting costs is zero", async () => {
    const { bank, bankOf, batch, games } = await load(collectedBnb);
    await bank.setPostingRepayment(REPAID, 0);
    await expect(bank.claimFees(batch, bankOf.proof(7))).to.changeEtherBalances([REPAID, games.splitter], [0, RAKE]);
  });

  it("does not repay posting costs from fees in an ERC-20 token", async () => {
    const { bank, bankOf, batch, games } = await load(collectedGold);
    const sent = bank.claimFees(batch, bankOf.proof(7));
    await expect(sent).to.emit(bank, "FeesClaimed").withArgs(7, GAME, GOLD_ASSET, RAKE, 0);
    await expect(sent).not.to.emit(bank, "PostingRepaid");
    await expect(sent).to.changeTokenBalances(games.gold, [bank, games.splitter], [-RAKE, RAKE]);
    expect(await bank.postingRepayment()).to.deep.equal([REPAID, 500n, 0n, 0n]);
  });

  it("defers the repayment of posting costs if its receiver rejects BNB", async () => {
    const { bank, bankOf, batch, vault } = await load(collectedBnb);
    await vault.setRejects(true);
    await bank.setPostingRepayment(vault, 4);
    await expect(bank.claimFees(batch, bankOf.proof(7)))
      .to.emit(bank, "PayoutDeferred")
      .withArgs(vault, ZeroAddress, 4);
  });

  it("pays out a game's uncollected fees only after the rollup is frozen, and only once", async () => {
    const { bank, bankOf, rollup, games } = await load(settledBnb);
    await bankOf.finalize();
    const final = bankOf.layer2.latest.batch;
    await expect(bank.claimFees(final, bankOf.proof(5))).to.be.revertedWithCustomError(rollup, "RollupIsNotFrozen");
    const frozen = await bankOf.freeze();
    const sent = bank.claimFees(frozen, bankOf.proof(5));
    await expect(sent).to.emit(bank, "FeesClaimed").withArgs(5, GAME, BNB_ASSET, RAKE, RESERVED);
    await expect(sent).to.changeEtherBalances([bank, games.splitter], [-RAKE, RAKE - RESERVED]);
    await expect(bank.claimFees(frozen, bankOf.proof(5)))
      .to.be.revertedWithCustomError(bank, "LeafClaimed")
      .withArgs(5);
  });

  it("reverts with NotTheLastFinal for uncollected fees proven against a batch older than the one at which the rollup froze", async () => {
    const { bank, bankOf, rollup } = await load(settledBnb);
    const older = bankOf.layer2.latest.batch;
    const leaf = bankOf.proof(5);
    await bankOf.post([alice.key, { kind: "CollectFees", leaf: 5 }, 0n]);
    await bankOf.freeze();
    await expect(bank.claimFees(older, leaf))
      .to.be.revertedWithCustomError(rollup, "NotTheLastFinal")
      .withArgs(older.number);
  });
});
