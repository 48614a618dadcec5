import { getBytes, hexlify } from "ethers";
import { encodeEntry, forcedBytes } from "../../../protocol/layer2/transactions/entries";
import type { Leaf, LeafOf } from "../../../protocol/layer2/ledger/leaves";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import {
  TRANSACTIONS,
  encodeTransaction,
  placedAt,
  type LeafContext,
  type SignerAccount,
  type Transaction,
  type TransactionOf,
} from "../../../protocol/layer2/transactions/transactions";
import { floorAmount } from "../../../protocol/layer2/wireFormat";
import { TIME, leafContextIn, player, zeros, forcedIn } from "./ledger";
import { SAMPLES } from "../games/gameRules";
import type { Random } from "../random";
import { NO_HALT, type Halt } from "../../../protocol/layer2/transition/gameClock";
import { isFree } from "../../../protocol/layer2/transition/sessions";

/** Six players, each of whom can sign for its own accounts. */
export const PLAYERS = Array.from({ length: 6 }, (_, number) => player(number));

/** Signature of the player of that number over a transaction, for an account. */
export type Sign = (
  player: number,
  transaction: Transaction,
  leafContext: LeafContext,
  signerAccount: SignerAccount,
) => Uint8Array;

/** Rules for sessions, with legal and illegal setups and moves. */
export interface GeneratedGame {
  readonly rules: Uint8Array;
  readonly players: number;
  setup(random: Random): Uint8Array;
  move(random: Random, player: number, state: Uint8Array): Uint8Array;
}

/** A sample game by its name. */
export function sampleGame(name: string, rules: Uint8Array): GeneratedGame {
  const sample = SAMPLES.find((game) => game.name === name);
  if (sample === undefined) throw new Error(`no sample ${name}`);
  return {
    rules,
    players: sample.players,
    setup: (random) => getBytes(random.below(4) === 0 ? random.pick(sample.setups) : "0x"),
    move: (random, seat, state) => getBytes(sample.move(random.below, seat, hexlify(state))).slice(0, 255),
  };
}

/** Generates states and moves of `ScriptedGameMock`, with good and bad behaviours. */
export function scriptedGame(rules: Uint8Array): GeneratedGame {
  const script = (random: Random): Uint8Array => {
    if (random.below(4) === 0) return random.bytes(random.below(3));
    const share = random.pick([0, 2_500, 9_999, 10_000]);
    const shares = [share, 10_000 - share, ...Array<number>(random.below(2)).fill(0)];
    const deeds = [random.pick([0, 1, 1, 2, 3, 4, 5, 6, 7, 8]), random.below(10)];
    return Uint8Array.from([...deeds, ...shares.flatMap((part) => [part >> 8, part & 255])]);
  };
  return { rules, players: 2, setup: script, move: script };
}

/** Parts of a segment, so that a failing one can be reduced. */
export interface GeneratedSegment {
  /** Number of entries that the segment claims to consume. */
  readonly wanted: number;
  readonly entries: readonly Uint8Array[];
  /** Transactions with their signatures; the last one may be arbitrary bytes. */
  readonly parts: readonly Uint8Array[];
  readonly time: bigint;
  readonly queueTime: bigint;
  readonly movesHalt: Halt;
  /** Number of available entries that the batch leaves for later. */
  readonly leftBehind: number;
}

/** Creates segments that are valid for a ledger more often than random ones would be, but not always. */
export class SegmentGenerator {
  /** Clock of the current batch. */
  private time = TIME;
  private halt = NO_HALT;
  private nonces = new Map<number, bigint>();

  constructor(
    private readonly random: Random,
    private readonly ledger: Ledger,
    private readonly games: readonly GeneratedGame[],
    private readonly sign: Sign,
  ) {}

  /** The next segment over the ledger's current state. */
  next(): GeneratedSegment {
    const { random } = this;
    this.nonces = new Map();
    const young = this.ledger.nextLeaf < 40;
    const entries = Array.from({ length: random.below(young ? 16 : random.pick([2, 4, 20])) }, () => this.entry());
    const parts = Array.from({ length: random.below(random.below(10) === 0 ? 20 : 15) }, () => this.part());
    const { time } = this;
    const segment = {
      wanted: random.below(12) === 0 ? random.below(256) : entries.length,
      entries,
      parts: random.below(10) === 0 ? this.spoilt(parts) : parts,
      time,
      queueTime: time - BigInt(random.below(2)),
      movesHalt: this.nextHalt(),
      leftBehind: entries.length === 0 ? 0 : random.pick([0, 0, 0, random.below(entries.length)]),
    };
    // The clock ends sessions: most of them should continue for a while.
    this.time += BigInt(random.pick(random.below(5) === 0 ? [7_200, 7_201, 100_000, 1_000_000] : [0, 0, 1, 100]));
    return segment;
  }

  /** The latest halt; now and then a new one, which begins about now. */
  private nextHalt(): Halt {
    const { random, halt, time } = this;
    if (time > halt.to + 100n && random.below(6) === 0) {
      const from = time + random.pick([-50n, 0n, 1n, 100n]);
      this.halt = { from, to: from + random.pick([1n, 50n, 7_200n]), before: halt.before + halt.to - halt.from };
    }
    return this.halt;
  }

  /** Bytes that are no transactions, or damaged ones. */
  private spoilt(parts: readonly Uint8Array[]): readonly Uint8Array[] {
    const { random } = this;
    const all = parts.map((part) => part.slice());
    const last = all.at(-1);
    switch (random.below(4)) {
      case 0:
        return [...all, random.bytes(random.below(300))];
      case 1:
        return last === undefined ? all : [...all.slice(0, -1), last.subarray(0, random.below(last.length))];
      case 2: {
        const part = all.length === 0 ? undefined : random.pick(all);
        if (part !== undefined) part[random.below(part.length)] = random.below(256);
        return all;
      }
      default:
        return [random.bytes(random.below(2_000))];
    }
  }

  private part(): Uint8Array {
    const transaction = this.transaction();
    const count = TRANSACTIONS[transaction.kind].signatures;
    const signatures = Array.from({ length: count }, (_, index) => this.signature(transaction, index));
    const signed = Uint8Array.from([encodeTransaction(transaction), ...signatures].flatMap((bytes) => [...bytes]));
    const isPlaced = this.random.below(transaction.kind === "SessionOpen" ? 2 : 300) === 0;
    const at = isPlaced ? this.free() : undefined;
    return at === undefined ? signed : placedAt(at, signed);
  }

  /** Mostly a leaf that a new session can take, if there is one. */
  private free(): number | undefined {
    if (this.random.below(6) === 0) return this.index();
    for (let index = this.ledger.nextLeaf - 1; index > 0; index--) if (isFree(this.ledger.leaf(index))) return index;
    return undefined;
  }

  /** Now and then an item, mostly of the balance's account. */
  private shown(balance: number): number {
    if (this.random.below(4) !== 0) return 0;
    if (this.random.below(6) === 0) return this.of("Item");
    return this.find((leaf) => leaf.kind === "Item" && leaf.account === this.holder(balance)) ?? 0;
  }

  /** An index that often has the kind that a field requires. */
  private index(): number {
    if (this.random.below(20) === 0) return this.random.pick([0, this.ledger.nextLeaf, 4_294_967_295]);
    return 1 + this.random.below(Math.max(1, this.ledger.nextLeaf - 1));
  }

  private of(kind: Leaf["kind"]): number {
    if (this.random.below(12) === 0) return this.index();
    // From a random index on: the first of its kind.
    const leaves = this.ledger.nextLeaf - 1;
    const from = this.random.below(Math.max(1, leaves));
    for (let step = 0; step < leaves; step++) {
      const index = 1 + ((from + step) % leaves);
      if (this.ledger.leaf(index)?.kind === kind) return index;
    }
    return this.index();
  }

  private amount(): bigint {
    return this.random.pick([0n, 1n, 7n, 100n, 100n, 1_000n, 3_000_000n, (1n << 35n) - 1n, floorAmount(1n << 127n)]);
  }

  /** An amount that rarely exceeds the available one. */
  private small(): bigint {
    return this.random.below(4) === 0 ? this.amount() : BigInt(1 + this.random.below(100));
  }

  private items(): bigint {
    const most = (1n << 64n) - 1n;
    return this.random.below(10) === 0 ? most : this.small() & most;
  }

  private entry(): Uint8Array {
    const { random } = this;
    const to = random.pick(PLAYERS).address;
    const queuedAt = this.time - BigInt(random.pick([-100, 0, 1, 50, 100, 8_000]));
    const id = BigInt(1 + random.below(3));
    switch (random.below(7)) {
      case 0:
      case 1: {
        const balance = random.below(2) === 0 ? 0 : this.of("Balance");
        // Two large amounts overflow a balance.
        const amount = random.below(3) === 0 ? 1n << 127n : this.amount() + 1_000n;
        const leaf = this.ledger.leaf(balance);
        const asset = leaf?.kind === "Balance" ? leaf.asset : random.below(2);
        return encodeEntry({
          kind: "Deposit",
          queuedAt,
          to: this.owner(this.holder(balance), to),
          balance,
          asset: random.below(8) === 0 ? 2 : asset,
          amount,
        });
      }
      case 2:
      case 3: {
        const kind = random.pick(["ItemDeposit", "Allow"] as const);
        const account = random.below(2) === 0 ? 0 : this.of("Account");
        return encodeEntry({ kind, queuedAt, to: this.owner(account, to), account, id, amount: this.items() });
      }
      case 4: {
        const rules = random.below(10) === 0 ? random.bytes(20) : random.pick(this.games).rules;
        const asset = random.below(5) === 0 ? 1 : 0;
        const rakeBps = random.below(1_001);
        // With the least gas some calls of the sample games fail.
        const callGas = [10_000, 25_001][rakeBps % 4] ?? 1_000_000;
        return encodeEntry({
          kind: "ListGame",
          queuedAt,
          gameId: id,
          rules,
          asset,
          rakeBps,
          callGas,
        });
      }
      default:
        return encodeEntry({ kind: "Forced", queuedAt, ...this.forced(to) });
    }
  }

  /** Mostly the owner of an account, if the index is one. */
  private owner(account: number | undefined, stranger: Uint8Array): Uint8Array {
    return this.random.below(4) === 0 ? stranger : (this.account(account)?.owner ?? stranger);
  }

  /** A transaction without signatures, mostly with the right sender. */
  private forced(stranger: Uint8Array): { readonly sender: Uint8Array; readonly body: Uint8Array } {
    const { random } = this;
    if (random.below(8) === 0) return { sender: stranger, body: random.bytes(random.below(60)) };
    const transaction = this.transaction();
    const account = this.account(this.accountOf(transaction, 0));
    const nonce = (account?.nonce ?? 0n) + random.pick([0n, 0n, -1n, 1n, 5n, 2n ** 32n]);
    const lastNonce = random.below(3) === 0 && nonce >= 0n ? nonce : undefined;
    const bytes =
      random.below(3) === 0
        ? forcedBytes(transaction, lastNonce, random.pick([undefined, undefined, new Uint8Array(32), random.bytes(32)]))
        : forcedIn(this.ledger, transaction, lastNonce);
    const body = random.below(8) === 0 ? bytes.subarray(0, random.below(bytes.length)) : bytes;
    return { sender: account === undefined || random.below(5) === 0 ? stranger : account.owner, body };
  }

  private transaction(): Transaction {
    const { random } = this;
    const make: readonly (() => Transaction)[] = [
      () => ({ kind: "Transfer", from: this.of("Balance"), to: this.of("Balance"), amount: this.small() }),
      () => {
        const to = random.below(9) === 0 ? new Uint8Array(20) : random.pick(PLAYERS).address;
        return { kind: "TransferToNew", from: this.of("Balance"), to, amount: this.small() };
      },
      () => ({ kind: "OpenBalance", account: this.of("Account"), asset: random.below(3) }),
      () => ({ kind: "Withdraw", from: this.of("Balance"), amount: this.small() }),
      () => ({ kind: "ItemMint", allowance: this.of("Allowance"), to: this.of("Account"), amount: this.items() }),
      () => this.itemTransfer(),
      () => ({ kind: "ItemBurn", item: this.of("Item"), amount: this.items() }),
      () => this.swap(),
      () => this.offer(),
      () => this.buy(),
      () => ({ kind: "ItemWithdraw", item: this.of("Item"), amount: this.items() }),
      () => ({
        kind: "GrantKey",
        account: this.of("Account"),
        key: random.below(9) === 0 ? new Uint8Array(20) : random.pick(PLAYERS).address,
        expiry: this.time + random.pick([-1n, 0n, 1n, 1_000_000n, 1_000_000n]),
        scope: random.below(9),
        game: random.below(2) * this.of("Game"),
      }),
      () => ({ kind: "RevokeKey", account: this.of("Account") }),
      () => this.open(),
      () => this.open(),
      () => this.join(),
      () => this.join(),
      () => this.join(),
      () => this.move(),
      () => this.move(),
      () => this.move(),
      () => this.move(),
      () => ({ kind: "SessionTimeout", session: this.session(1) }),
      () => ({ kind: "SessionSettle", session: this.session(1) }),
      () => ({ kind: "SessionLeave", session: this.session(0), player: random.pick([0, 0, 1, 2]) }),
      () => ({ kind: "CollectFees", game: this.of("Game") }),
    ];
    // The second half is about sessions, which take several steps to get anywhere.
    return random.pick(random.below(3) === 0 ? make.slice(make.length / 2) : make)();
  }

  private itemTransfer(): Transaction {
    const item = this.of("Item");
    const to = this.of("Account");
    const into = this.random.below(2) === 0 ? 0 : this.like(item, to);
    return { kind: "ItemTransfer", item, to, into, amount: this.share(item) };
  }

  /** An item in exchange for a balance of another account. */
  private swap(): TransactionOf<"ItemSwap"> {
    const item = this.of("Item");
    const pay = this.of("Balance");
    const seller = this.holder(item);
    const receive = this.find((leaf) => leaf.kind === "Balance" && leaf.account === seller) ?? this.of("Balance");
    const into = this.random.below(2) === 0 ? 0 : this.like(item, this.holder(pay) ?? 0);
    return { kind: "ItemSwap", item, into, amount: this.share(item), pay, receive, price: this.small() };
  }

  private offer(): Transaction {
    const { item, amount, receive, price } = this.swap();
    const until = this.time + this.random.pick([0n, 100n, 10_000_000n, 10_000_000n]);
    return { kind: "ItemOffer", item, amount, receive, price, until };
  }

  /** Mostly on the terms of an offer. */
  private buy(): Transaction {
    const any = { ...this.swap(), kind: "ItemBuy" } as const;
    const item = this.find((leaf) => leaf.kind === "Item" && leaf.offer !== undefined);
    if (item === undefined) return any;
    const { amount, receive, price } = (this.ledger.leaf(item) as LeafOf<"Item">).offer!;
    const other = this.random.pick([
      {},
      {},
      {},
      { amount: 1n },
      { price: 1n },
      { into: this.like(item, this.holder(any.pay) ?? 0) },
    ]);
    return { ...any, item, into: 0, amount, receive, price, ...other };
  }

  /** All pieces of an item, or some. */
  private share(item: number): bigint {
    const leaf = this.ledger.leaf(item);
    return leaf?.kind === "Item" && this.random.below(2) === 0 ? leaf.amount : this.items();
  }

  /** An item leaf of an account, to which another one can be added. */
  private like(item: number, account: number): number {
    const leaf = this.ledger.leaf(item);
    const id = leaf?.kind === "Item" ? leaf.id : 0n;
    const found = this.find((other) => other.kind === "Item" && other.id === id && other.account === account);
    return found ?? this.of("Item");
  }

  private open(): Transaction {
    const { random } = this;
    const game = this.of("Game");
    const rules = this.rulesOf(game);
    const balance = this.playing(game);
    return {
      kind: "SessionOpen",
      item: this.shown(balance),
      balance,
      game,
      stake: random.below(8) === 0 ? this.amount() : BigInt(random.below(20)),
      players: random.below(6) === 0 ? random.pick([1, 2, 3, 8, 9]) : (rules?.players ?? 2),
      moveSeconds: random.pick([3_599, 3_600, 7_200, 7_200, 7_200]),
      lifeSeconds: random.pick([719_999, 720_000, 720_000, 720_000, 7_776_000, 7_776_001]),
      setup: rules?.setup(random) ?? random.bytes(random.below(256)),
    };
  }

  private join(): Transaction {
    const session = this.session(0);
    const leaf = this.ledger.leaf(session);
    const balance = this.playing(leaf?.kind === "Session" ? leaf.game : 0);
    return { kind: "SessionJoin", session, balance, item: this.shown(balance) };
  }

  /** Mostly a balance that can play a game, of an account that has not signed in this segment. */
  private playing(game: number): number {
    const terms = this.ledger.leaf(game);
    const asset = terms?.kind === "Game" && this.random.below(10) !== 0 ? terms.asset : undefined;
    const fits = (leaf: Leaf): boolean =>
      leaf.kind === "Balance" && leaf.asset === asset && leaf.amount >= 20n && !this.nonces.has(leaf.account);
    return this.find(fits) ?? this.of("Balance");
  }

  private move(): Transaction {
    const { random } = this;
    const index = this.session(1);
    const session = this.ledger.leaf(index);
    const [seats, state, game] =
      session?.kind === "Session" ? [session.players, session.state, session.game] : [3, new Uint8Array(), 0];
    const seat = random.below(seats + (random.below(10) === 0 ? 1 : 0));
    const move = this.rulesOf(game)?.move(random, seat, state) ?? random.bytes(random.below(256));
    return { kind: "SessionMove", session: index, player: seat, move };
  }

  /** A session in this phase, if there is one. */
  private session(phase: number): number {
    const found = this.find((leaf) => leaf.kind === "Session" && leaf.phase === phase);
    return found === undefined || this.random.below(10) === 0 ? this.of("Session") : found;
  }

  private rulesOf(game: number): GeneratedGame | undefined {
    const leaf = this.ledger.leaf(game);
    return this.games.find(({ rules }) => leaf?.kind === "Game" && hexlify(rules) === hexlify(leaf.rules));
  }

  /** The first matching leaf, from a random index on. */
  private find(matches: (leaf: Leaf) => boolean): number | undefined {
    const leaves = this.ledger.nextLeaf - 1;
    const from = this.random.below(Math.max(1, leaves));
    for (let step = 0; step < leaves; step++) {
      const index = 1 + ((from + step) % leaves);
      const leaf = this.ledger.leaf(index);
      if (leaf !== undefined && matches(leaf)) return index;
    }
    return undefined;
  }

  private signature(transaction: Transaction, index: number): Uint8Array {
    const { random } = this;
    const number = this.accountOf(transaction, index);
    const account = this.account(number);
    const keyed = account !== undefined && account.keyScope !== 0 && random.below(3) === 0;
    const wanted = keyed ? account.key : account?.owner;
    const known = PLAYERS.findIndex(({ address }) => wanted !== undefined && hexlify(address) === hexlify(wanted));
    const who = known < 0 || random.below(10) === 0 ? random.below(PLAYERS.length) : known;
    const nonce = this.nonces.get(number ?? 0) ?? account?.nonce ?? 0n;
    // Later transactions of the account in this segment follow it, if it is applied.
    if (number !== undefined) this.nonces.set(number, nonce + 1n);
    const leafContext = random.below(30) === 0 ? zeros(transaction.kind) : leafContextIn(this.ledger, transaction);
    const signature = this.sign(who, transaction, leafContext, {
      holder: random.below(50) === 0 ? this.of("Account") : (number ?? 0),
      owner: random.below(50) === 0 ? random.pick(PLAYERS).address : (account?.owner ?? new Uint8Array(20)),
      nonce: random.below(30) === 0 ? nonce + 1n : nonce,
    });
    if (random.below(30) === 0) signature[random.below(64)] = random.below(256);
    return signature;
  }

  private account(index: number | undefined): LeafOf<"Account"> | undefined {
    const leaf = index === undefined ? undefined : this.ledger.leaf(index);
    return leaf?.kind === "Account" ? leaf : undefined;
  }

  private holder(index: number): number | undefined {
    const leaf = this.ledger.leaf(index);
    return leaf !== undefined && "account" in leaf ? leaf.account : undefined;
  }

  /** The account of signature number `index`. */
  private accountOf(transaction: Transaction, index: number): number | undefined {
    if ("account" in transaction) return transaction.account;
    if (transaction.kind === "ItemSwap" && index === 1) return this.holder(transaction.pay);
    if ("from" in transaction) return this.holder(transaction.from);
    if (transaction.kind === "ItemBuy") return this.holder(transaction.pay);
    if ("balance" in transaction) return this.holder(transaction.balance);
    if ("item" in transaction) return this.holder(transaction.item);
    if ("allowance" in transaction) return this.holder(transaction.allowance);
    if (transaction.kind === "SessionLeave" || transaction.kind === "SessionMove") {
      const session = this.ledger.leaf(transaction.session);
      return session?.kind === "Session" ? this.holder(session.balances[transaction.player] ?? 0) : undefined;
    }
    return undefined;
  }
}
