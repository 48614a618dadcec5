import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { LIVE_CALL_GAS, LIVE_TABLE } from "../../../protocol/game/live";
import type { LeafOf, SessionLeaf } from "../../../protocol/layer2/ledger/leaves";
import { encodeTransaction, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { RESULT, type Result } from "../../../protocol/layer2/transition/result";
import { PROMPT_SECONDS } from "../../../protocol/layer2/transition/turns";
import { FORBIDDEN } from "../../../protocol/layer2/work";
import { Lock } from "../../../sdk/live/lock";
import { deployPureRules } from "../../support/games/pureRules";
import { NEVER, OPEN_TABLE, player, segmentOf } from "../../support/layer2/ledger";
import { commit } from "../../support/layer2/rollup";
import { balanceOf, joined } from "../../support/layer2/sequencer";
import { BNB_ASSET, Bank, deployVault, load, somebody } from "../../support/layer2/vault";
import { forgeriesOf } from "../../support/live/forgedVerdicts";
import { LIVE_TERMS, callerOf } from "../../support/live/liveTables";

const LIVE_GAME = 2n;
const WAGER = 1_000n;
const RAKE_BPS = 250;
const SEATS = [0, 1, 2, 3];
const GAME_LEAF = 9;
const SESSION = 10;
const SETTLE = { kind: "SessionSettle", session: SESSION } as const;
const TIME_OUT = { kind: "SessionTimeout", session: SESSION } as const;

/** Deploys a rollup and its vault, on which `LiveGameMock` is listed and four players have one wager each. */
async function listed() {
  const fixture = await deployVault();
  const { games, bank, payer, price } = fixture;
  const rules = await deployPureRules("LiveGameMock");
  await games.registry.connect(games.developer).registerGame(rules, RAKE_BPS, LIVE_CALL_GAS, "", 0);
  const bankOf = new Bank(fixture);
  for (const seat of SEATS) await bankOf.deposit(BNB_ASSET, WAGER, player(seat).address);
  await bankOf.entryOf(bank.connect(payer).listGame(LIVE_GAME, BNB_ASSET, { value: price }));
  await bankOf.post();
  return { ...fixture, bankOf, callRules: await callerOf(await ethers.provider.getCode(rules)) };
}

/** A real-time table on that rollup. The fraud proof verifier confirms every batch that it posts. */
class LiveTable {
  /** The number of transactions that were applied. */
  applied = 0;

  private constructor(
    readonly fixture: Awaited<ReturnType<typeof listed>>,
    readonly lock: Lock,
  ) {}

  static async start(seats: number, allowsItems = 1): Promise<LiveTable> {
    const table = new LiveTable(await load(listed), new Lock(seats));
    const terms = { ...OPEN_TABLE, ...LIVE_TERMS, allowsItems, stake: WAGER, players: seats, setup: table.lock.setup };
    await table.sendAs(0, { kind: "SessionOpen", balance: balanceOf(0), game: GAME_LEAF, ...terms }, 0n);
    for (const seat of SEATS.slice(1, seats)) {
      const join = { session: SESSION, balance: balanceOf(seat), item: 0, validUntil: NEVER };
      await table.sendAs(seat, { kind: "SessionJoin", ...join }, 0n);
    }
    return table;
  }

  get session(): SessionLeaf {
    return this.fixture.bankOf.ledger.committedLeaf(SESSION) as SessionLeaf;
  }

  /** The players' balances. Each started with one wager. */
  get balances(): readonly bigint[] {
    const { ledger } = this.fixture.bankOf;
    const seats = SEATS.slice(0, this.lock.seats);
    return seats.map((seat) => (ledger.committedLeaf(balanceOf(seat)) as LeafOf<"Balance">).amount);
  }

  /** Posts a transaction that needs no signature. */
  send(transaction: Transaction): Promise<Result> {
    return this.post(segmentOf(0, [transaction]));
  }

  /** Posts a move as the sequencer would. */
  move(seat: number, move: Uint8Array): Promise<Result> {
    const transaction = { kind: "SessionMove", session: SESSION, player: seat, move } as const;
    return this.sendAs(seat, transaction, this.session.seats[seat]!.nonce);
  }

  /** Forces a move through the L1 queue, and posts the batch that executes it. */
  async force(seat: number, move: Uint8Array): Promise<Result> {
    const { bankOf, stranger } = this.fixture;
    const transaction = { kind: "SessionMove", session: SESSION, player: seat, move } as const;
    const signature = bankOf.layer2.sign(player(seat).key, transaction, this.session.seats[seat]!.nonce);
    await bankOf.layer2.force(stranger, joined(encodeTransaction(transaction), signature));
    return this.post(segmentOf(1));
  }

  private sendAs(seat: number, transaction: Transaction, nonce: bigint): Promise<Result> {
    return this.post(this.fixture.bankOf.body([player(seat).key, transaction, nonce]));
  }

  private async post(body: Uint8Array): Promise<Result> {
    const { bankOf, callRules, rollup, prover } = this.fixture;
    const draft = await bankOf.layer2.draft([body], { callRules });
    const { results, undo } = draft.segments[0]!;
    const result = results[0]!;
    // A batch with a rejected transaction cannot be posted, unless that transaction was forced.
    if (draft.state.work >= FORBIDDEN) {
      bankOf.ledger.revert(undo);
      return result;
    }
    const posted = await bankOf.layer2.post(draft);
    await commit(this.fixture, posted, 0);
    const proof = bankOf.layer2.proofOf(posted, 0, await prover.getAddress());
    await expect(rollup.proveFraud(proof)).to.be.revertedWithCustomError(rollup, "BatchIsValid");
    if (result === RESULT.Applied) this.applied++;
    return result;
  }
}

describe("Real-time tables on the rollup", () => {
  for (const [seats, balances] of [
    [2, [0n, 1_950n]],
    [3, [0n, 0n, 2_925n]],
    [4, [0n, 0n, 0n, 3_900n]],
  ] as const) {
    it(`pays the winner of ${seats} players in ${seats + 2} transactions, although the others sign nothing after joining [LIVE-1]`, async () => {
      const table = await LiveTable.start(seats);
      await table.move(seats - 1, table.lock.verdict(balances.map((amount) => (amount > 0n ? 10_000n : 0n))));
      await table.send(SETTLE);
      expect(table.balances).to.deep.equal(balances);
      expect(table.applied).to.equal(seats + 2);
    });
  }

  for (const route of ["move", "force"] as const) {
    const how = route === "move" ? "sent to the sequencer" : "forced through layer 1";

    it(`rejects forged verdicts that are ${how}, accepts the referee's, and rejects every move after it [LIVE-2]`, async () => {
      const table = await LiveTable.start(2);
      const verdict = table.lock.verdict([10_000n, 0n]);
      for (const [name, move] of forgeriesOf(verdict)) {
        expect(await table[route](1, move), name).to.equal(RESULT.RulesRejected);
      }
      expect(await table.send(SETTLE)).to.equal(RESULT.RulesRejected);
      expect(await table[route](1, verdict)).to.equal(RESULT.Applied);
      expect(await table[route](0, verdict)).to.equal(RESULT.RulesRejected);
      await table.send(SETTLE);
      expect(table.balances).to.deep.equal([1_950n, 0n]);
    });
  }

  it("refunds every wager without rake if there is no verdict by the deadline, but not earlier [LIVE-1]", async () => {
    const table = await LiveTable.start(4);
    expect(await table.send(TIME_OUT)).to.equal(RESULT.WrongTime);
    await time.increase(LIVE_TABLE.moveSeconds);
    expect(await table.send(TIME_OUT)).to.equal(RESULT.Applied);
    expect(table.balances).to.deep.equal([WAGER, WAGER, WAGER, WAGER]);
  });

  it("pays a posted verdict with the timeout if nobody settles the table [LIVE-1]", async () => {
    const table = await LiveTable.start(2);
    await table.move(0, table.lock.verdict([2_000n, 8_000n]));
    await time.increase(LIVE_TABLE.moveSeconds);
    await table.send(TIME_OUT);
    expect(table.balances).to.deep.equal([390n, 1_560n]);
  });

  it("still pays a verdict after an outage that delayed the timeout", async () => {
    const table = await LiveTable.start(2);
    await time.increase(LIVE_TABLE.moveSeconds + Number(PROMPT_SECONDS));
    await table.send(TIME_OUT);
    expect(table.session.extensions).to.equal(1);
    await table.move(0, table.lock.verdict([10_000n, 0n]));
    await table.send(SETTLE);
    expect(table.balances).to.deep.equal([1_950n, 0n]);
  });

  it("refunds the wagers at once if the table does not allow items", async () => {
    const table = await LiveTable.start(2, 0);
    expect(table.session).to.equal(undefined);
    expect(table.balances).to.deep.equal([WAGER, WAGER]);
  });

  it("counts a match for a quest, and as a win only for its winner", async () => {
    const table = await LiveTable.start(2);
    const { games, assets, rollup, sword, bankOf } = table.fixture;
    const { opening } = table.session;
    const quests = await ethers.deployContract("GameQuests", [games.registry, games.engine, assets, rollup]);
    await games.registry.connect(games.developer).setOperator(1, quests, true);
    const until = (await time.latest()) + 10_000_000;
    const terms = { gameId: LIVE_GAME, until, played: 1, won: 1, claims: 2, achievements: 0, item: sword, amount: 3n };
    await quests.connect(games.developer).defineQuest(terms);
    await table.move(1, table.lock.verdict([0n, 10_000n]));
    await table.send(SETTLE);
    await bankOf.finalize();

    const claim = async (seat: number) => {
      const { key, address } = somebody(seat);
      await quests.recordLayer2Session({
        batch: bankOf.layer2.latest.batch,
        seat,
        session: bankOf.proof(SESSION),
        game: bankOf.proof(GAME_LEAF),
        balance: bankOf.proof(balanceOf(seat)),
        account: bankOf.proof(balanceOf(seat) - 1),
      });
      await table.fixture.payer.sendTransaction({ to: address, value: 10n ** 18n });
      return quests.connect(new ethers.Wallet(key, ethers.provider)).claimQuest(1, address, [opening]);
    };
    await expect(claim(0)).to.be.revertedWithCustomError(quests, "QuestNotFulfilled");
    await claim(1);
    expect(await assets.balanceOf(somebody(1).address, sword)).to.equal(3n);
  });
});
