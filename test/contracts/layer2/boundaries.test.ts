import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { getBytes, hexlify } from "ethers";
import { ethers } from "hardhat";
import { encodeEntry, forcedBytes } from "../../../protocol/layer2/transactions/entries";
import { RUNNING, WAITING, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { RESULT, type Result } from "../../../protocol/layer2/transition/result";
import {
  SCOPE,
  encodeTransaction,
  placedAt,
  type Transaction,
} from "../../../protocol/layer2/transactions/transactions";
import { scripted } from "../../support/contracts/gamesFixture";
import {
  TIME,
  contextOf,
  crypto,
  digests,
  leafContextIn,
  player,
  signInContext,
  forcedIn,
} from "../../support/layer2/ledger";
import { Twins } from "../../support/layer2/twins";
import { verifierCall } from "./verifierCall";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";

const [ALICE, BOB, CAROL, DORA] = [0, 1, 2, 3];
/** Players, each with the numbers of its account and its balance. */
const HOLDERS = [
  { account: 1, balance: 2 },
  { account: 3, balance: 4 },
  { account: 5, balance: 6 },
] as const;
/** Items of one kind: alice's ten, bob's maximum of a leaf, carol's five; an allowance of alice; a game. */
const [SWORDS, MANY_SWORDS, CAROLS_SWORDS, ALLOWANCE, GAME] = [7, 8, 9, 10, 11];
/** The first leaf that a test adds. */
const NEXT = 12;
const FUNDS = 1_000n;
const MOVE_SECONDS = 3_600;
const LIFE_SECONDS = 360_000;
const NOTHING = scripted("nothing", "nothing", [10_000, 0]);

type Queued = Parameters<typeof encodeEntry>[0];

interface SegmentOptions {
  readonly entries?: readonly Queued[];
  /** Number of entries that the segment claims to consume; all if absent. */
  readonly wanted?: number;
}

/** A signer for an account. */
interface Signer {
  readonly who: number;
  readonly account: number;
}
const owner = (who: number): Signer => ({ who, account: HOLDERS[who]!.account });

/**
 * A ledger that Solidity and TypeScript maintain together: both execute each segment, and must reach the same state.
 */
class Scene {
  readonly ledger = new Ledger(crypto);
  time = TIME;
  halt = NO_HALT;
  private waiting: readonly Uint8Array[] = [];

  private constructor(private readonly twins: Twins) {}

  static async open(): Promise<Scene> {
    const twins = await loadFixture(Twins.deploy);
    const scene = new Scene(twins);
    const common = { queuedAt: TIME };
    const funds = [FUNDS, FUNDS, (1n << 128n) - 1n];
    const items = [10n, (1n << 64n) - 1n, 5n];
    const rules = twins.games[0]!.rules;
    const entries: readonly Queued[] = [
      ...funds.map((amount, who): Queued => {
        return { kind: "Deposit", ...common, to: player(who).address, balance: 0, asset: 0, amount };
      }),
      ...items.map((amount, who): Queued => {
        const { account } = HOLDERS[who]!;
        return { kind: "ItemDeposit", ...common, to: player(who).address, account, id: 7n, amount };
      }),
      { kind: "Allow", ...common, to: player(ALICE).address, account: 1, id: 7n, amount: 20n },
      { kind: "ListGame", ...common, gameId: 1n, rules, asset: 0, rakeBps: 500, callGas: 1_000_000 },
    ];
    expect(await scene.run([], { entries })).to.deep.equal(entries.map(() => RESULT.Applied));
    expect(scene.ledger.nextLeaf).to.equal(NEXT);
    return scene;
  }

  /** Results of the entries and transactions of a segment. Entries that are left out wait. */
  async run(parts: readonly Uint8Array[], options: SegmentOptions = {}): Promise<readonly Result[]> {
    const { entries = [], wanted = entries.length } = options;
    const { time, twins, ledger } = this;
    const queued = [...this.waiting, ...entries.map((entry) => encodeEntry(entry))];
    const times = { time, queueTime: time, movesHalt: this.halt };
    const segment = { wanted, entries: queued, parts, ...times, leftBehind: 0 };
    const { results, difference } = await twins.execute(ledger, segment, { digests, crypto });
    expect(difference).to.equal(undefined);
    this.waiting = queued.slice(wanted);
    return results;
  }

  /** A transaction with the signatures of these signers, at the current nonces of their accounts. */
  signed(transaction: Transaction, ...signers: readonly Signer[]): Uint8Array {
    const signatures = signers.map(({ who, account }) => {
      const leaf = this.ledger.committedLeaf(account);
      const { owner, nonce } = leaf?.kind === "Account" ? leaf : { owner: new Uint8Array(20), nonce: 0n };
      const signerAccount = { holder: account, owner, nonce };
      return signInContext(player(who).key, transaction, leafContextIn(this.ledger, transaction), signerAccount);
    });
    return Uint8Array.from([encodeTransaction(transaction), ...signatures].flatMap((bytes) => [...bytes]));
  }

  async do(transaction: Transaction, ...signers: readonly Signer[]): Promise<Result | undefined> {
    return (await this.run([this.signed(transaction, ...signers)]))[0];
  }

  /** An entry of a player who expects the leaves as they are now. */
  forced(transaction: Transaction, who: number, queuedAt = this.time, nonce?: bigint): Queued {
    return { kind: "Forced", queuedAt, sender: player(who).address, body: forcedIn(this.ledger, transaction, nonce) };
  }

  async reopen(at: number, open = openOf()): Promise<Result | undefined> {
    return (await this.run([placedAt(at, this.signed(open, owner(ALICE)))]))[0];
  }

  /** Requires the expected result of each case; a refusal must change nothing. */
  async expectAll(cases: readonly (readonly [Transaction, readonly Signer[], Result])[]): Promise<void> {
    for (const [transaction, signers, expected] of cases) {
      const { root } = this.ledger.state();
      const title = `${transaction.kind} ${signers.map(({ who }) => who).join()}`;
      expect(await this.do(transaction, ...signers), title).to.equal(expected);
      if (expected !== RESULT.Applied) expect(this.ledger.state().root, title).to.deep.equal(root);
    }
  }

  /** Solidity's results for a segment that reads no leaf: the state must not change. */
  async execute(body: Uint8Array): Promise<readonly Result[]> {
    const { root, nextLeaf, queue, gas } = this.ledger.state();
    const context = contextOf({ queueTo: queue });
    const witness = { indices: [], leaves: [], siblings: [], entries: [] };
    const verifier = await ethers.deployContract("RollupVerifier");
    const [after, results] = await verifier.execute(
      ...verifierCall({ root, nextLeaf, queue, gas }, context, body, witness),
    );
    expect([after.root, after.nextLeaf, after.queue]).to.deep.equal([hexlify(root), BigInt(nextLeaf), queue]);
    return results.map((result) => Number(result) as Result);
  }

  leaf<Kind extends Leaf["kind"]>(index: number, kind: Kind): Extract<Leaf, { readonly kind: Kind }> {
    const leaf = this.ledger.committedLeaf(index);
    if (leaf?.kind !== kind) throw new Error(`leaf ${index} is no ${kind}`);
    return leaf as Extract<Leaf, { readonly kind: Kind }>;
  }

  amount(who: number): bigint {
    return this.leaf(HOLDERS[who]!.balance, "Balance").amount;
  }

  /** A session of alice, joined by bob if it is for two players; it starts with this state of the scripted rules. */
  async openSession(state = NOTHING, players = 2): Promise<number> {
    const session = this.ledger.nextLeaf;
    expect(await this.do(openOf({ players, setup: getBytes(state) }), owner(ALICE))).to.equal(RESULT.Applied);
    if (players !== 2) return session;
    expect(await this.do({ kind: "SessionJoin", item: 0, session, balance: 4 }, owner(BOB))).to.equal(RESULT.Applied);
    expect(this.leaf(session, "Session").phase).to.equal(RUNNING);
    return session;
  }
}

const openOf = (change: Partial<Extract<Transaction, { readonly kind: "SessionOpen" }>> = {}): Transaction => ({
  ...{ kind: "SessionOpen", item: 0, balance: 2, game: GAME, stake: 100n, players: 2 },
  ...{ moveSeconds: MOVE_SECONDS, lifeSeconds: LIFE_SECONDS, setup: getBytes(NOTHING) },
  ...change,
});

const { Applied, WrongLeaf, WrongAmount, Overflow, NotAuthorized, WrongTerms, WrongPhase, WrongTime, RulesRefused } =
  RESULT;

describe("boundaries of the ledger, in Solidity and in TypeScript", () => {
  it("moves and withdraws neither nothing nor more than there is, nor into what would not fit", async () => {
    const scene = await Scene.open();
    const [alice] = [[owner(ALICE)]];
    await scene.expectAll([
      [{ kind: "Transfer", from: 2, to: 3, amount: 1n }, alice, WrongLeaf],
      [{ kind: "Transfer", from: 2, to: 4, amount: 0n }, alice, WrongAmount],
      [{ kind: "Transfer", from: 2, to: 4, amount: FUNDS + 1n }, alice, WrongAmount],
      [{ kind: "Transfer", from: 2, to: 6, amount: 1n }, alice, Overflow],
      [{ kind: "TransferToNew", from: 2, to: player(DORA).address, amount: 0n }, alice, WrongAmount],
      [{ kind: "TransferToNew", from: 2, to: player(DORA).address, amount: FUNDS + 1n }, alice, WrongAmount],
      [{ kind: "Withdraw", from: 2, amount: 0n }, alice, WrongAmount],
      [{ kind: "Withdraw", from: 2, amount: FUNDS + 1n }, alice, WrongAmount],
      [{ kind: "Transfer", from: 2, to: 4, amount: FUNDS }, alice, Applied],
      [{ kind: "Withdraw", from: 4, amount: 2n * FUNDS }, [owner(BOB)], Applied],
    ]);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([0n, 0n]);
  });

  it("takes of a key what its scope, its time and its game allow", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession();
    const key = { who: DORA, account: 1 };
    const grant = (scope: number, game: number, expiry = TIME + 10n): Transaction => {
      return { kind: "GrantKey", account: 1, key: player(DORA).address, expiry, scope, game };
    };
    const transfer: Transaction = { kind: "Transfer", from: 2, to: 4, amount: 1n };
    const move: Transaction = { kind: "SessionMove", session, player: 0, move: getBytes(NOTHING) };
    await scene.expectAll([
      [transfer, [key], NotAuthorized],
      [grant(SCOPE.Games, GAME), [key], NotAuthorized],
      [grant(SCOPE.Games, GAME), [owner(ALICE)], Applied],
      [transfer, [key], NotAuthorized],
      [move, [key], Applied],
      [grant(SCOPE.Games, GAME + 1), [owner(ALICE)], Applied],
      [move, [key], NotAuthorized],
      [grant(SCOPE.Transfers, GAME + 1), [owner(ALICE)], Applied],
      [move, [key], NotAuthorized],
      [transfer, [key], Applied],
    ]);
    scene.time += 9n;
    expect(await scene.do(transfer, key)).to.equal(Applied);
    scene.time += 1n;
    expect(await scene.do(transfer, key)).to.equal(NotAuthorized);
  });

  it("lets the owner and the key itself revoke a key, and nobody else", async () => {
    const scene = await Scene.open();
    const key = { who: DORA, account: 1 };
    const revoke = { kind: "RevokeKey", account: 1 } as const;
    const grant = {
      ...({ kind: "GrantKey", account: 1 } as const),
      ...{ key: player(DORA).address, expiry: TIME + 10n, scope: SCOPE.Items, game: 0 },
    };
    await scene.expectAll([
      [revoke, [owner(ALICE)], WrongTerms],
      [{ ...revoke, account: 2 }, [owner(ALICE)], WrongLeaf],
      [{ ...grant, key: new Uint8Array(20) }, [owner(ALICE)], WrongTerms],
      [{ ...grant, account: 2 }, [owner(ALICE)], WrongLeaf],
      [grant, [owner(ALICE)], Applied],
      [revoke, [{ who: BOB, account: 1 }], NotAuthorized],
    ]);
    const unsigned = scene.signed(revoke, owner(ALICE)).fill(0, -64);
    expect(await scene.run([unsigned])).to.deep.equal([NotAuthorized]);
    await scene.expectAll([
      [revoke, [key], Applied],
      [grant, [owner(ALICE)], Applied],
      [revoke, [owner(ALICE)], Applied],
    ]);
    expect(scene.leaf(1, "Account").keyExpiry).to.equal(0n);
  });

  it("moves items neither into what is none, nor into themselves, nor beyond what a leaf holds", async () => {
    const scene = await Scene.open();
    const give = (into: number, amount: bigint): Transaction => {
      return { kind: "ItemTransfer", item: SWORDS, to: 3, into, amount };
    };
    const alice = [owner(ALICE)];
    await scene.expectAll([
      [{ kind: "ItemTransfer", item: SWORDS, to: 4, into: 0, amount: 1n }, alice, WrongLeaf],
      [give(2, 1n), alice, WrongLeaf],
      [give(SWORDS, 1n), alice, WrongLeaf],
      [give(CAROLS_SWORDS, 1n), alice, WrongLeaf],
      [give(0, 0n), alice, WrongAmount],
      [give(0, 11n), alice, WrongAmount],
      [give(MANY_SWORDS, 1n), alice, Overflow],
      [{ kind: "ItemBurn", item: SWORDS, amount: 0n }, alice, WrongAmount],
      [{ kind: "ItemBurn", item: SWORDS, amount: 11n }, alice, WrongAmount],
      [{ kind: "ItemBurn", item: ALLOWANCE, amount: 1n }, alice, WrongLeaf],
      [{ kind: "ItemWithdraw", item: SWORDS, amount: 0n }, alice, WrongAmount],
      [give(0, 4n), alice, Applied],
      [{ kind: "ItemBurn", item: MANY_SWORDS, amount: 6n }, [owner(BOB)], Applied],
      [give(MANY_SWORDS, 6n), alice, Applied],
    ]);
    expect(scene.ledger.committedLeaf(SWORDS)).to.equal(undefined);
    expect(scene.leaf(NEXT, "Item")).to.deep.include({ account: 3, amount: 4n });
    expect(scene.leaf(MANY_SWORDS, "Item").amount).to.equal((1n << 64n) - 1n);
  });

  it("mints into an account, for the holder of the allowance, neither nothing nor more than is allowed", async () => {
    const scene = await Scene.open();
    const mint = { kind: "ItemMint", allowance: ALLOWANCE, to: 3, amount: 20n } as const;
    const alice = [owner(ALICE)];
    await scene.expectAll([
      [{ ...mint, to: 4 }, alice, WrongLeaf],
      [{ ...mint, amount: 0n }, alice, WrongAmount],
      [{ ...mint, amount: 21n }, alice, WrongAmount],
      [mint, [{ who: BOB, account: 1 }], NotAuthorized],
      [mint, alice, Applied],
    ]);
    expect(scene.leaf(NEXT, "Item")).to.deep.include({ account: 3, id: 7n, amount: 20n });
  });

  it("swaps an item for a price that both have signed, between two accounts, or does nothing", async () => {
    const scene = await Scene.open();
    const swap = (change: Partial<Extract<Transaction, { readonly kind: "ItemSwap" }>> = {}): Transaction => {
      return { kind: "ItemSwap", item: SWORDS, into: 0, amount: 3n, pay: 4, receive: 2, price: 50n, ...change };
    };
    const both = [owner(ALICE), owner(BOB)];
    await scene.expectAll([
      [swap({ item: ALLOWANCE }), both, WrongLeaf],
      [swap({ pay: 3 }), both, WrongLeaf],
      [swap({ receive: 1 }), both, WrongLeaf],
      [swap({ pay: 2 }), both, WrongLeaf],
      [swap({ receive: 6 }), both, WrongLeaf],
      [swap({ amount: 0n }), both, WrongAmount],
      [swap({ price: 0n }), both, WrongAmount],
      [swap({ price: FUNDS + 1n }), both, WrongAmount],
      [swap({ item: CAROLS_SWORDS, receive: 6 }), [owner(CAROL), owner(BOB)], Overflow],
      [swap(), [owner(BOB), owner(BOB)], NotAuthorized],
      [swap(), [owner(ALICE), owner(ALICE)], NotAuthorized],
      [swap(), both, Applied],
    ]);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS + 50n, FUNDS - 50n]);
    expect(scene.leaf(SWORDS, "Item").amount).to.equal(7n);
    expect(scene.leaf(NEXT, "Item")).to.deep.include({ account: 3, id: 7n, amount: 3n });
  });

  it("takes a forced swap for the word of one, even where both accounts are its sender's", async () => {
    const scene = await Scene.open();
    const [sender, second] = [player(ALICE).address, NEXT];
    const terms = { pay: second + 1, receive: 2, price: 50n };
    const swap: Transaction = { kind: "ItemSwap", item: SWORDS, into: 0, amount: 3n, ...terms };
    const entries: readonly Queued[] = [
      { kind: "Deposit", queuedAt: TIME, to: sender, balance: 0, asset: 0, amount: FUNDS },
      { kind: "Forced", queuedAt: TIME, sender, body: encodeTransaction(swap) },
    ];
    expect(await scene.run([], { entries })).to.deep.equal([Applied, NotAuthorized]);
    expect(scene.leaf(SWORDS, "Item").amount).to.equal(10n);
    expect(await scene.do(swap, owner(ALICE), { who: ALICE, account: second })).to.equal(Applied);
  });

  it("seats two to eight players, who can pay and have signed, and lets them leave until the last has come", async () => {
    const scene = await Scene.open();
    const alice = [owner(ALICE)];
    await scene.expectAll([
      [openOf({ players: 1 }), alice, WrongTerms],
      [openOf({ players: 9 }), alice, WrongTerms],
      [openOf({ moveSeconds: MOVE_SECONDS - 1 }), alice, WrongTerms],
      [openOf({ lifeSeconds: LIFE_SECONDS - 1 }), alice, WrongTerms],
      [openOf({ lifeSeconds: 90 * 86_400 + 1 }), alice, WrongTerms],
      [openOf({ stake: FUNDS + 1n }), alice, WrongAmount],
      [openOf({ players: 8 }), alice, Applied],
    ]);
    const session = await scene.openSession(NOTHING, 3);
    const join: Transaction = { kind: "SessionJoin", item: 0, session, balance: 4 };
    const leave = (seat: number): Transaction => ({ kind: "SessionLeave", session, player: seat });
    await scene.expectAll([
      [{ kind: "SessionJoin", item: 0, session, balance: 3 }, [owner(BOB)], WrongLeaf],
      [join, [{ who: ALICE, account: 3 }], NotAuthorized],
      [join, [owner(BOB)], Applied],
      [leave(2), [owner(CAROL)], WrongPhase],
      [leave(0), [{ who: BOB, account: 1 }], NotAuthorized],
      [leave(0), alice, Applied],
    ]);
    expect(scene.leaf(session, "Session")).to.deep.include({ phase: WAITING, joined: 1, balances: [4, 0, 0] });
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS - 100n, FUNDS - 100n]);
    await scene.expectAll([
      [{ kind: "Withdraw", from: 2, amount: FUNDS - 199n }, alice, Applied],
      [{ kind: "SessionJoin", item: 0, session, balance: 2 }, alice, WrongAmount],
      [leave(0), [owner(BOB)], Applied],
    ]);
    expect(scene.ledger.committedLeaf(session)).to.equal(undefined);
    expect(scene.amount(BOB)).to.equal(FUNDS);
  });

  it("takes moves of seats that there are, until the deadline and until the end of the session's life", async () => {
    const scene = await Scene.open();
    // Its rules continue after a missed deadline.
    const session = await scene.openSession(scripted("nothing", "change", [10_000, 0]));
    const move = (seat: number): Transaction => {
      return { kind: "SessionMove", session, player: seat, move: getBytes(NOTHING) };
    };
    const timeOut: Transaction = { kind: "SessionTimeout", session };
    expect(await scene.do(move(2), owner(ALICE))).to.equal(WrongPhase);
    scene.time += BigInt(MOVE_SECONDS);
    expect(await scene.do(timeOut)).to.equal(WrongTime);
    scene.time += 1n;
    expect(await scene.do(move(0), owner(ALICE))).to.equal(WrongTime);
    // Shortly before the end of its life, a new deadline is after that end.
    const { endsBy } = scene.leaf(session, "Session");
    expect(endsBy).to.equal(TIME + BigInt(LIFE_SECONDS));
    scene.time = endsBy - 1n;
    expect(await scene.do(timeOut)).to.equal(Applied);
    expect(scene.leaf(session, "Session").deadline).to.equal(endsBy - 1n + BigInt(MOVE_SECONDS));
    scene.time = endsBy;
    const losing = getBytes(scripted("nothing", "finish", [10_000, 0]));
    expect(await scene.do({ kind: "SessionMove", session, player: 0, move: losing }, owner(ALICE))).to.equal(Applied);
    scene.time = endsBy + 1n;
    expect(await scene.do(move(0), owner(ALICE))).to.equal(WrongTime);
    expect(await scene.do(timeOut)).to.equal(Applied);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS, FUNDS]);
    expect(scene.ledger.committedLeaf(session)).to.equal(undefined);
  });

  const WON = [FUNDS + 90n, FUNDS - 100n, 10n];
  const BACK = [FUNDS, FUNDS, 0n];
  for (const [what, state, seconds, expected] of [
    ["pays what is over", scripted("finish", "nothing", [10_000, 0]), MOVE_SECONDS, WON],
    ["pays what is over, however late", scripted("finish", "revert", [10_000, 0]), LIFE_SECONDS, WON],
    ["gives stakes back where the rules fail about it", scripted("revert", "change", [10_000, 0]), MOVE_SECONDS, BACK],
    ["gives stakes back where nothing changes", NOTHING, MOVE_SECONDS, BACK],
    ["gives stakes back where the rules refuse", scripted("nothing", "revert", [10_000, 0]), MOVE_SECONDS, BACK],
  ] as const) {
    it(`${what}, by a time-out`, async () => {
      const scene = await Scene.open();
      const session = await scene.openSession(state);
      scene.time += BigInt(seconds) + 1n;
      expect(await scene.do({ kind: "SessionTimeout", session })).to.equal(Applied);
      expect([scene.amount(ALICE), scene.amount(BOB), scene.leaf(GAME, "Game").fees]).to.deep.equal(expected);
      expect(scene.ledger.committedLeaf(session)?.kind).to.equal(expected === WON ? "FinishedSession" : undefined);
    });
  }

  it("lets the rules judge a move that was missed before the end of a life, however late", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession(scripted("nothing", "finish", [10_000, 0]));
    scene.time += BigInt(LIFE_SECONDS) + 1n;
    for (const kind of ["SessionTimeout", "SessionSettle"] as const)
      expect(await scene.do({ kind, session })).to.equal(Applied);
    expect([scene.amount(ALICE), scene.amount(BOB), scene.leaf(GAME, "Game").fees]).to.deep.equal(WON);
  });

  it("settles what is over, gives stakes back where the rules fail, and collects the fees of games alone", async () => {
    const scene = await Scene.open();
    const running = await scene.openSession();
    expect(await scene.do({ kind: "SessionSettle", session: running })).to.equal(RulesRefused);
    const over = await scene.openSession(scripted("finish", "nothing", [10_000, 0]));
    expect(await scene.do({ kind: "SessionSettle", session: over })).to.equal(Applied);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS - 10n, FUNDS - 200n]);
    const failing = await scene.openSession(scripted("malformed", "nothing", [10_000, 0]));
    expect(await scene.do({ kind: "SessionSettle", session: failing })).to.equal(Applied);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS - 10n, FUNDS - 200n]);
    await scene.expectAll([
      [{ kind: "CollectFees", game: running }, [], WrongLeaf],
      [{ kind: "CollectFees", game: GAME }, [], Applied],
      [{ kind: "CollectFees", game: GAME }, [], WrongAmount],
    ]);
    expect(scene.leaf(scene.ledger.nextLeaf - 1, "FeeExit")).to.deep.include({ gameId: 1n, asset: 0, amount: 10n });
  });

  it("ends a segment at nothing, at a signature that is cut short, and at an amount of more than 128 bits", async () => {
    const scene = await Scene.open();
    const transfer: Transaction = { kind: "Transfer", from: 2, to: 4, amount: 1n };
    const good = scene.signed(transfer, owner(ALICE));
    expect(await scene.run([good.subarray(0, -1)])).to.deep.equal([]);
    expect(await scene.execute(new Uint8Array())).to.deep.equal([]);
    // 2^35 - 1 times 10^31, in the five bytes after the type and two leaves.
    const large = good.slice();
    large.fill(255, 9, 14);
    expect(await scene.run([large])).to.deep.equal([]);
    expect(await scene.run([large, good])).to.deep.equal([]);
    expect(await scene.run([good, good.subarray(0, -1)])).to.deep.equal([Applied]);
    expect(scene.amount(BOB)).to.equal(FUNDS + 1n);
  });

  it("ends a segment at an amount that has an encoding with a smaller exponent", async () => {
    const scene = await Scene.open();
    const signed = scene.signed({ kind: "Transfer", from: 6, to: 4, amount: 34_359_738_370n }, owner(CAROL));
    // The mantissa before it, 3,435,973,836, fits into 35 bits ten times.
    const other = Buffer.from(signed);
    other.writeUIntBE(other.readUIntBE(9, 5) - 32, 9, 5);
    expect(await scene.run([other])).to.deep.equal([]);
    expect(await scene.run([signed])).to.deep.equal([Applied]);
  });

  it("executes over no leaf whose number is beyond those that a tree has", async () => {
    const scene = await Scene.open();
    const { root, nextLeaf, queue, gas } = scene.ledger.state();
    const witness = { indices: [2 ** 32], leaves: [new Uint8Array()], siblings: [], entries: [] };
    const verifier = await ethers.deployContract("RollupVerifier");
    const call = verifierCall({ root, nextLeaf, queue, gas }, contextOf({ queueTo: queue }), Uint8Array.of(0), witness);
    await expect(verifier.execute(...call))
      .to.be.revertedWithCustomError(verifier, "LeavesNotAscending")
      .withArgs(2 ** 32);
  });

  it("ends no session by a time-out before the queue is consumed", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession();
    scene.time += BigInt(MOVE_SECONDS) + 1n;
    const timeOut = encodeTransaction({ kind: "SessionTimeout", session });
    const entries: readonly Queued[] = [
      { kind: "Deposit", queuedAt: TIME, to: player(BOB).address, balance: 4, asset: 0, amount: 1n },
    ];
    expect(await scene.run([timeOut], { entries, wanted: 0 })).to.deep.equal([WrongTime]);
    expect(await scene.run([timeOut], { wanted: 1 })).to.deep.equal([Applied, Applied]);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS, FUNDS + 1n]);
  });
});

const moveOf = (session: number, seat: number): Transaction => ({
  kind: "SessionMove",
  session,
  player: seat,
  move: getBytes(NOTHING),
});
const DEADLINE = TIME + BigInt(MOVE_SECONDS);
const DAYS_3 = 3n * 86_400n;

describe("the clocks of sessions, in Solidity and in TypeScript", () => {
  it("takes a forced time-out by the time at which it was queued, whatever is queued behind it", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession(scripted("nothing", "finish", [0, 10_000]));
    scene.time += BigInt(LIFE_SECONDS) + 1n;
    const entries: readonly Queued[] = [
      scene.forced({ kind: "SessionTimeout", session }, BOB, DEADLINE),
      scene.forced({ kind: "SessionTimeout", session }, BOB, DEADLINE + 1n),
      scene.forced({ kind: "SessionSettle", session }, BOB, DEADLINE + 1n),
      { kind: "Forced", queuedAt: DEADLINE + 1n, sender: player(ALICE).address, body: new Uint8Array() },
    ];
    expect(await scene.run([], { entries })).to.deep.equal([WrongTime, Applied, Applied, RESULT.Malformed]);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS - 100n, FUNDS + 90n]);
  });

  it("takes a move that was forced in time before a time-out that was forced behind it", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession();
    scene.time = DEADLINE + 3_600n;
    const entries = [
      scene.forced(moveOf(session, 0), ALICE, DEADLINE),
      scene.forced({ kind: "SessionTimeout", session }, BOB),
    ];
    expect(await scene.run([], { entries })).to.deep.equal([Applied, WrongTime]);
  });

  it("takes a forced move whose nonce anything else has used, but not beside the same seat's move for it", async () => {
    const scene = await Scene.open();
    const [first, second] = [await scene.openSession(), await scene.openSession()];
    const force = (nonce: bigint, ...sessions: readonly number[]) =>
      scene.run([], { entries: sessions.map((session) => scene.forced(moveOf(session, 0), ALICE, TIME, nonce)) });
    expect(await scene.do({ kind: "Transfer", from: 2, to: 4, amount: 1n }, owner(ALICE))).to.equal(Applied);
    expect(await scene.do({ kind: "Transfer", from: 2, to: 4, amount: 1n }, owner(ALICE))).to.equal(Applied);
    expect(await force(2n, first, second, first)).to.deep.equal([Applied, Applied, NotAuthorized]);
    expect(scene.leaf(1, "Account").nonce).to.equal(4n);
    expect(await scene.do(moveOf(first, 0), owner(ALICE))).to.equal(Applied);
    const kept = scene.signed(moveOf(first, 0), owner(ALICE));
    expect([await force(4n, first), await force(5n, first), await scene.run([kept])]).to.deep.equal([
      [NotAuthorized],
      [Applied],
      [NotAuthorized],
    ]);
  });

  it("takes nothing from a session's life for the time that forced moves wait, and adds none twice", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession();
    const entry = scene.forced(moveOf(session, 0), ALICE, TIME + 10n);
    scene.time += 80_010n;
    expect(await scene.run([], { entries: [entry, entry] })).to.deep.equal([Applied, Applied]);
    expect(scene.leaf(session, "Session").endsBy).to.equal(TIME + BigInt(LIFE_SECONDS) + 80_000n);
  });

  it("gives a player the rest of the turn after a halt, to the second, and the session the rest of its life", async () => {
    const scene = await Scene.open();
    scene.halt = { from: TIME + 10n, to: TIME + 10n + 10n * DAYS_3, before: 500n };
    const [answered, missed] = [await scene.openSession(), await scene.openSession()];
    scene.time = scene.halt.to - 1n;
    expect(await scene.do(moveOf(answered, 1), owner(BOB))).to.equal(WrongTime);
    scene.time = scene.halt.to + BigInt(MOVE_SECONDS) - 10n;
    expect(await scene.do({ kind: "SessionTimeout", session: missed })).to.equal(WrongTime);
    expect(await scene.do(moveOf(answered, 1), owner(BOB))).to.equal(Applied);
    scene.time += 1n;
    expect(await scene.do(moveOf(missed, 1), owner(BOB))).to.equal(WrongTime);
    expect(await scene.do({ kind: "SessionTimeout", session: missed })).to.equal(Applied);
  });

  it("ends no session by a time-out during a halt, even if its deadline has passed before", async () => {
    const scene = await Scene.open();
    const timeout = { kind: "SessionTimeout", session: await scene.openSession() } as const;
    scene.halt = { from: DEADLINE + 1n, to: DEADLINE + DAYS_3, before: 0n };
    scene.time = scene.halt.to - 1n;
    expect(await scene.do(timeout)).to.equal(WrongTime);
    scene.time += 1n;
    expect(await scene.do(timeout)).to.equal(Applied);
  });

  it("takes a move in a halt that was forced before it, and starts the next turn at its end", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession();
    scene.halt = { from: TIME + 10n, to: TIME + 10n + DAYS_3, before: 0n };
    scene.time += 3_000n;
    const entries = [
      scene.forced(moveOf(session, 0), ALICE, TIME + 9n),
      scene.forced(moveOf(session, 1), BOB, TIME + 10n),
    ];
    expect(await scene.run([], { entries })).to.deep.equal([Applied, WrongTime]);
    expect(scene.leaf(session, "Session").deadline).to.equal(DEADLINE + 10n);
  });
});

describe("reused leaves, in Solidity and in TypeScript", () => {
  it("opens a session in the leaf of a closed one, and in none that holds anything or was never used", async () => {
    const scene = await Scene.open();
    const session = await scene.openSession(scripted("finish", "nothing", [10_000, 0]));
    await scene.do({ kind: "Withdraw", from: 2, amount: 1n }, owner(ALICE));
    for (const at of [1, 2, SWORDS, GAME, session, session + 1, session + 2]) {
      expect(await scene.reopen(at), `leaf ${at}`).to.equal(WrongLeaf);
    }
    await scene.do({ kind: "SessionSettle", session });
    expect(await scene.do({ kind: "SessionSettle", session })).to.equal(WrongLeaf);
    expect(await scene.reopen(0)).to.equal(undefined);
    expect(await scene.reopen(session, { kind: "Withdraw", from: 2, amount: 1n })).to.equal(undefined);
    expect(await scene.reopen(session)).to.equal(Applied);
    expect(scene.leaf(session, "Session").phase).to.equal(WAITING);
    expect(scene.ledger.nextLeaf).to.equal(session + 2);
  });

  it("refuses a join, forced or signed, of a session that was reopened meanwhile, even by a clock that lags", async () => {
    const scene = await Scene.open();
    // Forced without a nonce, and reopened on the same terms: the opening differs all the same.
    await scene.run([], { entries: [scene.forced(openOf(), ALICE)] });
    const join: Transaction = { kind: "SessionJoin", session: NEXT, balance: 4, item: 0 };
    const [forced, signed] = [scene.forced(join, BOB, TIME + 900n), scene.signed(join, owner(BOB))];
    await scene.run([], { entries: [scene.forced({ kind: "SessionLeave", session: NEXT, player: 0 }, ALICE)] });
    expect(await scene.reopen(NEXT)).to.equal(Applied);
    const blind: Queued = {
      kind: "Forced",
      queuedAt: TIME + 900n,
      sender: player(BOB).address,
      body: encodeTransaction(join),
    };
    expect(await scene.run([signed], { entries: [forced, blind] })).to.deep.equal([
      NotAuthorized,
      NotAuthorized,
      NotAuthorized,
    ]);
    expect(scene.amount(BOB)).to.equal(FUNDS);
    expect(await scene.run([], { entries: [scene.forced(join, BOB)] })).to.deep.equal([Applied]);
  });
});

describe("items in play and on offer, in Solidity and in TypeScript", () => {
  const [alice, bob] = [[owner(ALICE)], [owner(BOB)]];
  const offer = { kind: "ItemOffer", item: SWORDS, amount: 3n, receive: 2, price: 50n, until: TIME + 10n } as const;
  const buy = { kind: "ItemBuy", item: SWORDS, into: 0, amount: 3n, pay: 4, receive: 2, price: 50n } as const;

  it("gives the rules the items that the seated players have shown, each its own", async () => {
    const scene = await Scene.open();
    const join = (balance: number, item: number, session = NEXT): Transaction => ({
      kind: "SessionJoin",
      session,
      balance,
      item,
    });
    await scene.expectAll([
      [openOf({ item: CAROLS_SWORDS }), alice, WrongLeaf],
      [openOf({ item: ALLOWANCE }), alice, WrongLeaf],
      [openOf({ item: SWORDS, players: 3, setup: Uint8Array.of(0, 0) }), alice, Applied],
      [join(4, SWORDS), bob, WrongLeaf],
      [join(4, 0), bob, Applied],
      [{ kind: "SessionLeave", session: NEXT, player: 0 }, alice, Applied],
      [join(6, CAROLS_SWORDS), [owner(CAROL)], Applied],
      [join(2, 0), alice, Applied],
      [openOf(), alice, Applied],
      [join(4, MANY_SWORDS, NEXT + 1), bob, WrongTerms],
    ]);
    expect(hexlify(scene.leaf(NEXT, "Session").state)).to.equal(scripted("nothing", "nothing", [0, 7, 0]));
  });

  it("sells to a buyer alone, on the terms of the offer, once, until its last second", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [buy, bob, WrongTerms],
      [offer, bob, NotAuthorized],
      [{ ...offer, item: ALLOWANCE }, alice, WrongLeaf],
      [{ ...offer, receive: 4 }, alice, WrongLeaf],
      [{ ...offer, amount: 11n }, alice, WrongAmount],
      [{ ...offer, price: 0n }, alice, WrongAmount],
      [offer, alice, Applied],
      [{ kind: "ItemTransfer", item: MANY_SWORDS, to: 1, into: SWORDS, amount: 1n }, bob, Applied],
      [{ kind: "OpenBalance", account: 1, asset: 0 }, alice, Applied],
      [{ ...buy, receive: NEXT }, bob, WrongTerms],
      [{ ...buy, price: 49n }, bob, WrongTerms],
      [{ ...buy, amount: 4n }, bob, WrongTerms],
      [buy, alice, NotAuthorized],
    ]);
    scene.time += 11n;
    expect(await scene.do(buy, ...bob)).to.equal(WrongTime);
    const inTime = scene.forced(buy, BOB, TIME + 10n);
    expect(await scene.run([], { entries: [inTime, inTime] })).to.deep.equal([Applied, WrongTerms]);
    expect([scene.amount(ALICE), scene.amount(BOB)]).to.deep.equal([FUNDS + 50n, FUNDS - 50n]);
    expect(scene.leaf(NEXT + 1, "Item")).to.deep.equal({ kind: "Item", account: 3, id: 7n, amount: 3n });
  });

  it("takes a forced offer whose sender names no context", async () => {
    const scene = await Scene.open();
    const entry: Queued = { kind: "Forced", queuedAt: TIME, sender: player(ALICE).address, body: forcedBytes(offer) };
    expect(await scene.run([], { entries: [entry] })).to.deep.equal([Applied]);
    expect(await scene.do(buy, ...bob)).to.equal(Applied);
  });

  it("ends an offer when its seller says so, or any piece leaves", async () => {
    const scene = await Scene.open();
    for (const end of [
      { ...offer, amount: 0n },
      { kind: "ItemBurn", item: SWORDS, amount: 1n },
      { kind: "ItemTransfer", item: SWORDS, to: 5, into: 0, amount: 9n },
    ] as const) {
      await scene.expectAll([
        [offer, alice, Applied],
        [end, alice, Applied],
      ]);
      expect(scene.leaf(SWORDS, "Item").offer, end.kind).to.equal(undefined);
    }
  });
});
