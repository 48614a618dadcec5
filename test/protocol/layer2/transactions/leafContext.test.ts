import { expect } from "chai";
import type { Entry } from "../../../../protocol/layer2/transactions/entries";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { SCOPE, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { TIME, crypto, player, run, segmentOf, sign } from "../../../support/layer2/ledger";

const [alice, bob] = [player(0), player(1)];
const queuedAt = TIME - 100n;

/** A ledger that executed these queue entries. */
function ledgerOf(...entries: readonly Entry[]): Ledger {
  const ledger = new Ledger(crypto);
  run(ledger, segmentOf(entries.length), entries);
  return ledger;
}

function deposit(to: Uint8Array): Entry {
  return { kind: "Deposit", queuedAt, to, balance: 0, asset: 0, amount: 1_000n };
}

describe("a signature over leaves", () => {
  it("sells, and buys nothing where the item has become another's", () => {
    /** Accounts 1 and 3 with balances 2 and 4, and an item 5 of account 1. */
    const market = (seller: Uint8Array, buyer: Uint8Array): Ledger =>
      ledgerOf(deposit(seller), deposit(buyer), {
        ...{ kind: "ItemDeposit", queuedAt, to: seller, account: 1, id: 77n, amount: 1n },
      });
    const swap = { kind: "ItemSwap", item: 5, into: 0, amount: 1n, pay: 4, receive: 2, price: 900n } as const;
    const seen = market(alice.address, bob.address);
    const byAlice = sign(alice.key, swap, 0n, seen);
    const sold = run(seen, segmentOf(0, [swap, byAlice, sign(bob.key, swap, 0n, seen)]));
    expect(sold.transactions).to.deep.equal([RESULT.Applied]);

    const other = market(bob.address, alice.address);
    const bought = run(other, segmentOf(0, [swap, sign(bob.key, swap, 0n, other), byAlice]));
    expect(bought.transactions).to.deep.equal([RESULT.NotAuthorized]);
  });

  it("holds for one account, though its owner has others to which an item comes", () => {
    const ledger = ledgerOf(deposit(alice.address), deposit(alice.address), deposit(bob.address), {
      ...{ kind: "ItemDeposit", queuedAt, to: alice.address, account: 1, id: 77n, amount: 10n },
    });
    const apply = (transaction: Transaction, signature: Uint8Array): readonly number[] =>
      run(ledger, segmentOf(0, [transaction, signature])).transactions;
    const give = { kind: "ItemTransfer", item: 7, to: 5, into: 0, amount: 3n } as const;
    const given = sign(alice.key, give, 0n, ledger);
    expect(apply(give, given)).to.deep.equal([RESULT.Applied]);
    const move = { ...give, to: 3, amount: 7n } as const;
    expect(apply(move, sign(alice.key, move, 1n, ledger))).to.deep.equal([RESULT.Applied]);
    expect(apply(give, given)).to.deep.equal([RESULT.NotAuthorized]);
  });

  it("speaks for one account, though its key may speak for others", () => {
    const [guild, sword] = [player(2), { kind: "ItemDeposit", queuedAt, account: 1, id: 77n, amount: 1n } as const];
    const ledger = ledgerOf(deposit(alice.address), deposit(guild.address), { ...sword, to: alice.address });
    const rights = { expiry: TIME + 1_000n, scope: SCOPE.Transfers, game: 0 };
    const grant: Transaction = { kind: "GrantKey", account: 3, key: alice.address, ...rights };
    run(ledger, segmentOf(0, [grant, sign(guild.key, grant, 0n, ledger)]));
    const wait: Transaction = { kind: "OpenBalance", account: 1, asset: 1 };
    run(ledger, segmentOf(0, [wait, sign(alice.key, wait, 0n, ledger)]));
    const offer = { kind: "ItemSwap", item: 5, into: 0, amount: 1n, pay: 4, receive: 2, price: 900n } as const;
    const offered = sign(alice.key, offer, 1n, ledger);
    expect(run(ledger, segmentOf(0, [offer, offered, offered])).transactions).to.deep.equal([RESULT.NotAuthorized]);
  });

  it("counts once, with a forced transaction for the same nonce", () => {
    const pay = { kind: "Transfer", from: 2, to: 4, amount: 400n } as const;
    const due = (nonce: bigint | undefined): Entry => {
      return { kind: "Forced", queuedAt, sender: alice.address, transaction: pay, lastNonce: nonce };
    };
    const twice = (nonce: bigint | undefined, isForcedFirst: boolean): readonly number[] => {
      const ledger = ledgerOf(deposit(alice.address), deposit(bob.address));
      const signed = segmentOf(0, [pay, sign(alice.key, pay, 0n, ledger)]);
      const force = (): readonly number[] => run(ledger, segmentOf(1), [due(nonce)]).entries;
      const post = (): readonly number[] => run(ledger, signed).transactions;
      return (isForcedFirst ? [force, post] : [post, force]).flatMap((act) => act());
    };
    for (const isForcedFirst of [false, true]) {
      expect(twice(0n, isForcedFirst)).to.deep.equal([RESULT.Applied, RESULT.NotAuthorized]);
      expect(twice(undefined, isForcedFirst)).to.deep.equal([RESULT.Applied, RESULT.Applied]);
    }
  });

  it("counts once, though what was signed before a forced transaction never came", () => {
    const ledger = ledgerOf(deposit(alice.address), deposit(bob.address));
    const pay = (amount: bigint): Transaction => ({ kind: "Transfer", from: 2, to: 4, amount });
    const signed = [0n, 1n, 2n].map(
      (nonce) => [pay(nonce + 1n), sign(alice.key, pay(nonce + 1n), nonce, ledger)] as const,
    );
    const force = (lastNonce: bigint): readonly number[] => {
      const entry: Entry = { kind: "Forced", queuedAt, sender: alice.address, transaction: pay(3n), lastNonce };
      return run(ledger, segmentOf(1), [entry]).entries;
    };
    expect(force(2n ** 32n)).to.deep.equal([RESULT.NotAuthorized]);
    expect(force(2n)).to.deep.equal([RESULT.Applied]);
    expect(force(2n)).to.deep.equal([RESULT.NotAuthorized]);
    for (const late of signed) {
      expect(run(ledger, segmentOf(0, [...late])).transactions).to.deep.equal([RESULT.NotAuthorized]);
    }
    expect(ledger.committedLeaf(1)).to.include({ nonce: 3n });
  });

  it("moves in no other game, for no other stake, and behind no other setup", () => {
    const listed = (gameId: bigint): Entry => {
      return {
        kind: "ListGame",
        queuedAt,
        gameId,
        rules: player(50).address,
        asset: 0,
        rakeBps: 0,
        callGas: 1_000_000,
      };
    };
    /** Session 7 between both players: Alice opened it with her first nonce, Bob's next nonce is 1. */
    const sessionOf = (game: number, stake: bigint, setup = new Uint8Array()): Ledger => {
      const ledger = ledgerOf(deposit(alice.address), deposit(bob.address), listed(1n), listed(2n));
      const terms = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup };
      const open: Transaction = { kind: "SessionOpen", item: 0, balance: 2, game, stake, ...terms };
      const join: Transaction = { kind: "SessionJoin", item: 0, session: 7, balance: 4 };
      play(ledger, open, sign(alice.key, open, 0n, ledger));
      play(ledger, join, sign(bob.key, join, 0n, ledger));
      return ledger;
    };
    const play = (ledger: Ledger, transaction: Transaction, signature: Uint8Array): readonly number[] =>
      run(ledger, segmentOf(0, [transaction, signature]), [], {}, () => ({ state: Uint8Array.of(1) })).transactions;
    const move: Transaction = { kind: "SessionMove", session: 7, player: 1, move: Uint8Array.of(1) };
    const signature = sign(bob.key, move, 1n, sessionOf(5, 1n));
    expect(play(sessionOf(6, 1n), move, signature)).to.deep.equal([RESULT.NotAuthorized]);
    expect(play(sessionOf(5, 900n), move, signature)).to.deep.equal([RESULT.NotAuthorized]);
    expect(play(sessionOf(5, 1n, Uint8Array.of(5)), move, signature)).to.deep.equal([RESULT.NotAuthorized]);
    expect(play(sessionOf(5, 1n), move, signature)).to.deep.equal([RESULT.Applied]);
  });
});
