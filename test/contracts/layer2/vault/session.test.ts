import { expect } from "chai";
import { hexlify } from "ethers";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { scripted, type Deed } from "../../../support/contracts/gamesFixture";
import { NEVER, OPEN_TABLE } from "../../../support/layer2/ledger";
import type { BatchStruct } from "../../../support/layer2/rollup";
import {
  BNB_ASSET,
  Bank,
  bytesOf,
  deployVault,
  load,
  rootOfPath,
  somebody,
  type VaultFixture,
} from "../../../support/layer2/vault";
import { loadSharedFixture } from "../../../support/sharedFixture";

const alice = somebody(0);
const bob = somebody(1);
const WAGER = 1_001n;
const BALANCES = [2, 4] as const;
const ACCOUNTS = [1, 3] as const;
const GAME_LEAF = 5;
const SESSION = 6;

/** A session with the state of the scripted rules. Alice has opened it, and Bob has joined it if `joins` is true. */
async function opened(state: string, joins: boolean, players = 2) {
  const fixture = await loadSharedFixture(deployVault);
  const bankOf = new Bank(fixture);
  await bankOf.deposit(BNB_ASSET, WAGER, alice.address);
  await bankOf.deposit(BNB_ASSET, 5n * WAGER, bob.address);
  await bankOf.listGame(BNB_ASSET);
  await bankOf.post();
  const open: Transaction = {
    kind: "SessionOpen",
    ...OPEN_TABLE,
    balance: 2,
    game: GAME_LEAF,
    stake: WAGER,
    players,
    moveSeconds: 7_200,
    lifeSeconds: 720_000,
    setup: bytesOf(state),
  };
  await bankOf.post([alice.key, open, 0n]);
  if (joins) {
    await bankOf.post([bob.key, { kind: "SessionJoin", item: 0, session: SESSION, balance: 4, validUntil: NEVER }, 0n]);
  }
  return { ...fixture, bankOf };
}

/** Like {@link opened}, followed by a freeze. */
async function left(state: string, joins = true, players = 2) {
  const fixture = await opened(state, joins, players);
  const batch = await fixture.bankOf.freeze();
  return { ...fixture, batch };
}

type Left = VaultFixture & { readonly bankOf: Bank; readonly batch: BatchStruct };

function escape({ bank, bankOf, batch }: Left, joined = 2) {
  const of = (indices: readonly number[]) => indices.slice(0, joined).map((index) => bankOf.proof(index));
  return bank.escapeSession(batch, bankOf.proof(SESSION), bankOf.proof(GAME_LEAF), of(BALANCES), of(ACCOUNTS));
}

const running = () => left(scripted("nothing", "nothing", [10_000, 0]));
const over = () => left(scripted("finish", "nothing", [3_333, 6_667]));
const waiting = () => left(scripted("nothing", "nothing", [10_000, 0]), false);
const stillRunning = () => opened(scripted("nothing", "nothing", [10_000, 0]), true);

describe("RollupVault: escapeSession, which pays out game tables after a freeze", () => {
  it("reverts with RollupIsNotFrozen before the rollup is frozen", async () => {
    const { bankOf, rollup, bank, ...rest } = await load(stillRunning);
    await bankOf.finalize();
    const { batch } = bankOf.layer2.latest;
    await expect(escape({ ...rest, rollup, bank, bankOf, batch })).to.be.revertedWithCustomError(
      rollup,
      "RollupIsNotFrozen",
    );
  });

  it("reverts with WrongLeafKind if given a balance instead of a table, as escape does if given a table instead of a balance", async () => {
    const { bank, bankOf, batch } = await load(running);
    const proof = (index: number) => bankOf.proof(index);
    const balances = BALANCES.map(proof);
    const accounts = ACCOUNTS.map(proof);
    await expect(bank.escapeSession(batch, proof(2), proof(GAME_LEAF), balances, accounts))
      .to.be.revertedWithCustomError(bank, "WrongLeafKind")
      .withArgs(2, 2);
    await expect(bank.escape(batch, proof(SESSION), proof(1)))
      .to.be.revertedWithCustomError(bank, "WrongLeafKind")
      .withArgs(SESSION, 6);
  });

  it("reverts with LeafReferenceMismatch if the game, balance or account proofs do not belong to the table", async () => {
    const { bank, bankOf, batch } = await load(running);
    const proof = (index: number) => bankOf.proof(index);
    const session = proof(SESSION);
    const game = proof(GAME_LEAF);
    const balances = BALANCES.map(proof);
    const accounts = ACCOUNTS.map(proof);
    const cases = [
      [bank.escapeSession(batch, session, proof(1), balances, accounts), 1, GAME_LEAF],
      [bank.escapeSession(batch, session, game, [...balances].reverse(), accounts), 4, 2],
      [bank.escapeSession(batch, session, game, balances, [...accounts].reverse()), 3, 1],
    ] as const;
    for (const [call, given, named] of cases) {
      await expect(call).to.be.revertedWithCustomError(bank, "LeafReferenceMismatch").withArgs(given, named);
    }
  });

  it("reverts with WrongPlayers if the proofs cover more or fewer players than have joined", async () => {
    const { bank, bankOf, batch } = await load(waiting);
    const proof = (index: number) => bankOf.proof(index);
    const session = proof(SESSION);
    const game = proof(GAME_LEAF);
    for (const [balances, accounts, given] of [
      [[2, 4], [1, 3], 2],
      [[], [], 0],
      [[2], [1, 3], 2],
      [[2, 4], [1], 2],
    ] as [number[], number[], number][]) {
      await expect(bank.escapeSession(batch, session, game, balances.map(proof), accounts.map(proof)))
        .to.be.revertedWithCustomError(bank, "WrongPlayers")
        .withArgs(given, 1);
    }
  });

  it("reverts with WrongLeaf if the proof has an inflated wager", async () => {
    const { bank, bankOf, batch } = await load(running);
    const proof = (index: number) => bankOf.proof(index);
    const session = proof(SESSION);
    const bytes = session.leaf.slice(0, 12) + "ff".repeat(16) + session.leaf.slice(44);
    const inflated = { ...session, leaf: hexlify(bytes) };
    await expect(bank.escapeSession(batch, inflated, proof(GAME_LEAF), BALANCES.map(proof), ACCOUNTS.map(proof)))
      .to.be.revertedWithCustomError(bank, "WrongLeaf")
      .withArgs(SESSION, rootOfPath(inflated), batch.state.root);
  });

  it("reverts with LeafClaimed if the same table is claimed twice", async () => {
    const fixture = await load(over);
    await escape(fixture);
    await expect(escape(fixture)).to.be.revertedWithCustomError(fixture.bank, "LeafClaimed").withArgs(SESSION);
  });

  it("reverts with NotEnoughGas if the caller supplies too little gas for the game rules call", async () => {
    const { bank, bankOf, batch } = await load(over);
    const proof = (index: number) => bankOf.proof(index);
    const balances = BALANCES.map(proof);
    const accounts = ACCOUNTS.map(proof);
    await expect(
      bank.escapeSession(batch, proof(SESSION), proof(GAME_LEAF), balances, accounts, { gasLimit: 1_000_000 }),
    ).to.be.revertedWithCustomError(bank, "NotEnoughGas");
  });

  it("pays a finished game by its outcome, without rake, with the rounding remainder to the last player", async () => {
    const fixture = await load(over);
    const { bank } = fixture;
    const first = (2n * WAGER * 3_333n) / 10_000n;
    const sent = escape(fixture);
    await expect(sent).to.emit(bank, "SessionEscaped").withArgs(SESSION, GAME_LEAF);
    await expect(sent).to.emit(bank, "ExitClaimed").withArgs(SESSION, alice.address, BNB_ASSET, first);
    await expect(sent).to.changeEtherBalances(
      [bank, alice.address, bob.address],
      [-2n * WAGER, first, 2n * WAGER - first],
    );
    expect(await bank.isClaimed(SESSION)).to.equal(true);
    expect(await bank.heldOf(BNB_ASSET)).to.equal(4n * WAGER);
  });

  it("refunds the wagers of a game that is still running", async () => {
    const fixture = await load(running);
    await expect(escape(fixture)).to.changeEtherBalances([alice.address, bob.address], [WAGER, WAGER]);
  });

  it("refunds the wager of the player who opened a table that is still waiting for players", async () => {
    const fixture = await load(waiting);
    await expect(escape(fixture, 1)).to.changeEtherBalances([fixture.bank, alice.address], [-WAGER, WAGER]);
  });

  it("refunds the wagers of a table that has not started, even if its setup data looks like a game that its creator has won", async () => {
    const fixture = await left(scripted("finish", "nothing", [10_000, 0]), true, 3);
    await expect(escape(fixture)).to.changeEtherBalances([alice.address, bob.address], [WAGER, WAGER]);
  });

  const badly: readonly (readonly [Deed, string])[] = [
    ["revert", "whose rules revert"],
    ["burnGas", "whose rules burn all gas"],
    ["malformed", "whose outcome is malformed"],
    ["change", "whose outcome lists more shares than there are players"],
  ];
  for (const [deed, what] of badly) {
    it(`refunds the wagers of a game ${what}`, async () => {
      const fixture = await left(scripted(deed, "nothing", [10_000, 0]));
      await expect(escape(fixture)).to.changeEtherBalances([alice.address, bob.address], [WAGER, WAGER]);
    });
  }

  it("refunds the wagers if the outcome's shares do not add up to 100%", async () => {
    const fixture = await left(scripted("finish", "nothing", [10_000, 1]));
    await expect(escape(fixture)).to.changeEtherBalances([alice.address, bob.address], [WAGER, WAGER]);
  });

  it("leaves the players' remaining balances to be claimed separately with escape", async () => {
    const fixture = await load(over);
    const { bank, bankOf, batch } = fixture;
    await escape(fixture);
    await bank.escape(batch, bankOf.proof(2), bankOf.proof(1));
    await expect(bank.escape(batch, bankOf.proof(4), bankOf.proof(3))).to.changeEtherBalance(bob.address, 4n * WAGER);
    expect(await bank.heldOf(BNB_ASSET)).to.equal(0);
  });
});
