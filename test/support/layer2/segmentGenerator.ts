import { getBytes, hexlify } from "ethers";
import { itemOf } from "../../../protocol/game/assetId";
import { NO_ADDRESS, RUNNING, WAITING, type Leaf, type LeafOf } from "../../../protocol/layer2/ledger/leaves";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { leafOf } from "../../../protocol/layer2/ledger/ledgerView";
import { encodeL1QueueEntry, forcedBytes } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import {
  LIMIT_STEP,
  MAX_KEYS,
  TRANSACTIONS,
  encodeSigned,
  limitedTo,
  placedAt,
  type LeafContext,
  type SignerAccount,
  type Transaction,
  type TransactionKind,
  type TransactionOf,
} from "../../../protocol/layer2/transactions/transactions";
import { same } from "../../../protocol/layer2/transition/authority";
import { NO_HALT, unixTime, type Halt } from "../../../protocol/layer2/transition/gameClock";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { isFree } from "../../../protocol/layer2/transition/seats";
import { MAX_EXTENSIONS, PROMPT_SECONDS } from "../../../protocol/layer2/transition/turns";
import { floorAmount } from "../../../protocol/layer2/wireFormat";
import { SAMPLES } from "../games/gameRules";
import type { Random } from "../random";
import { MAX_FILL_SECONDS } from "../../../protocol/layer2/transition/transfers";
import { NEVER, OWNERS_KINDS, TIME, forcedIn, leafContextIn, player, zeros } from "./ledger";
import { lowestLimit, type TracedCall, type TracedSegment } from "./tracedSegment";
import type { GeneratedSegment } from "./segmentBody";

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

/** The highest gas limit that a prefix can express. */
const MAX_LIMIT = 0xffff * LIMIT_STEP;

/** Kinds that are generated more often: sessions and sales take several steps to get anywhere. */
const FAVOURED: readonly TransactionKind[] = [
  ...(["SessionOpen", "SessionJoin", "SessionMove", "SessionMove", "GrantKey"] as const),
  ...(["SessionOpen", "SessionJoin", "SessionJoin", "SessionMove", "ItemOffer", "ItemBuy"] as const),
  ...(["GrantKey", "ItemOffer", "ItemBuy", "GiveSeat", "SessionMove", "SessionSettle"] as const),
];
const KINDS = Object.keys(TRANSACTIONS) as readonly TransactionKind[];

/** Creates segments that are valid for a ledger more often than random ones would be, but not always. */
export class SegmentGenerator {
  /** Clock of the current batch. */
  private time = TIME;
  private halt = NO_HALT;
  /** Next nonce of each counter that has signed in this segment. */
  private nonces = new Map<string, bigint>();
  /** A session in which nobody moves, and the number of late time-outs that it still gets. */
  private stalled = { session: 0, timeOuts: 0 };

  constructor(
    private readonly random: Random,
    private readonly ledger: Ledger,
    private readonly games: readonly GeneratedGame[],
    private readonly sign: Sign,
    /** Executes a segment on the ledger without committing it. */
    private readonly trace: (segment: GeneratedSegment) => Promise<TracedSegment>,
  ) {}

  /** The next segment over the ledger's current state. */
  async next(): Promise<GeneratedSegment> {
    const { random } = this;
    const draft = this.draft();
    const { steps } = await this.trace(draft);
    this.ledger.discard();
    const posted = steps.filter((step) => "signed" in step);
    // One rejected transaction makes the state forbidden, which hides whether a limit does so too.
    const keepsRejected = random.below(2) === 0;
    const limited = draft.parts.flatMap((part, number) => {
      const step = posted[number];
      return keepsRejected || step?.result === RESULT.Applied ? [this.limited(part, step?.calls ?? [])] : [];
    });
    const parts = random.below(3) === 0 ? [...limited, this.misprefixed()] : limited;
    return {
      ...draft,
      parts: random.below(10) === 0 ? this.spoilt(parts) : parts,
      startsForbidden: random.below(12) === 0,
    };
  }

  /** Often puts a gas limit before a transaction that makes these calls if it has none. */
  private limited(part: Uint8Array, calls: readonly TracedCall[]): Uint8Array {
    const { random } = this;
    const [call] = calls;
    if (call === undefined) {
      return random.below(3) === 0 ? limitedTo(random.pick([LIMIT_STEP, 4_096, MAX_LIMIT]), part) : part;
    }
    if (random.below(4) === 0) return part;
    const enough = lowestLimit(calls);
    const tooLow = Math.max(LIMIT_STEP, enough - LIMIT_STEP * random.pick([1, 1, 50]));
    const ample = enough + LIMIT_STEP * (1 + random.below(100));
    const full = LIMIT_STEP * Math.floor(call.callGas / LIMIT_STEP);
    return limitedTo(random.pick([tooLow, enough, ample, full, random.pick([full + LIMIT_STEP, MAX_LIMIT])]), part);
  }

  /** A transaction with a gas limit that ends the segment. */
  private misprefixed(): Uint8Array {
    const { random } = this;
    switch (random.below(4)) {
      case 0:
        return limitedTo(0, this.part());
      case 1:
        return limitedTo(MAX_LIMIT, new Uint8Array()).subarray(0, 1 + random.below(3));
      case 2:
        return limitedTo(MAX_LIMIT, limitedTo(MAX_LIMIT, this.part()));
      default: {
        const open = this.signed({ kind: "SessionOpen", ...this.open() });
        return placedAt(this.free() ?? 1, limitedTo(MAX_LIMIT, open));
      }
    }
  }

  /** A segment without gas limits. */
  private draft(): GeneratedSegment {
    const { random } = this;
    this.nonces = new Map();
    const timeOut = this.lateTimeOut();
    const young = this.ledger.nextLeaf < 40;
    const max = timeOut.length > 0 ? 2 : young ? 16 : random.pick([1, 2, 2, 4, 4, 20]);
    const entries = Array.from({ length: random.below(max) }, () => this.entry());
    const length = random.below(random.below(10) === 0 ? 20 : 15);
    const parts = [...timeOut, ...Array.from({ length }, () => this.part())];
    const { time } = this;
    const segment = {
      wanted: random.below(12) === 0 ? random.below(256) : entries.length,
      entries,
      parts,
      time,
      queueTime: time - random.pick([0n, 0n, 0n, 0n, 1n, 1n, 120n, 121n]),
      movesHalt: this.nextHalt(),
      leftBehind: entries.length === 0 ? 0 : random.pick([0, 0, 0, random.below(entries.length)]),
    };
    // The clock ends sessions: most of them should continue for a while.
    this.time += BigInt(random.pick(random.below(5) === 0 ? [3_600, 3_601, 7_201, 1_000_000] : [0, 0, 1, 60, 61]));
    return segment;
  }

  /** Now and then a series of outages: moves the clock behind a session's deadline, and returns its time-out. */
  private lateTimeOut(): readonly Uint8Array[] {
    const { random } = this;
    if (this.stalled.timeOuts === 0 && random.below(12) === 0) {
      this.stalled = { session: this.session(RUNNING), timeOuts: MAX_EXTENSIONS + 1 };
    }
    const { session, timeOuts } = this.stalled;
    const leaf = this.leaf(session, "Session");
    if (leaf?.phase !== RUNNING || timeOuts === 0) {
      this.stalled = { session: 0, timeOuts: 0 };
      return [];
    }
    this.stalled.timeOuts--;
    const late = unixTime(this.halt, leaf.deadline) + PROMPT_SECONDS + random.pick([0n, 1n, 1n, 1n, 2_000n, 400_000n]);
    if (late > this.time) this.time = late;
    return [this.signed({ kind: "SessionTimeout", session })];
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
    const signed = this.signed(transaction);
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
    return this.find((leaf) => leaf.kind === kind) ?? this.index();
  }

  private amount(): bigint {
    return this.random.pick([0n, 1n, 7n, 100n, 100n, 1_000n, 3_000_000n, (1n << 35n) - 1n, floorAmount(1n << 127n)]);
  }

  /** An amount that rarely exceeds the available one. */
  private small(): bigint {
    return this.random.below(4) === 0 ? this.amount() : BigInt(1 + this.random.below(100));
  }

  private items(): bigint {
    const max = (1n << 64n) - 1n;
    return this.random.below(10) === 0 ? max : this.small() & max;
  }

  private entry(): Uint8Array {
    const { random } = this;
    const to = random.pick(PLAYERS).address;
    const queuedAt = this.time - BigInt(random.pick([-100, 0, 1, 50, 100, 8_000]));
    const id = (BigInt(1 + random.below(2)) << 128n) + BigInt(random.below(2));
    switch (random.below(this.ledger.nextLeaf < 60 ? 7 : 14)) {
      case 0:
      case 1: {
        const balance = random.below(2) === 0 ? 0 : this.of("Balance");
        // Two large amounts overflow a balance.
        const amount = random.below(3) === 0 ? 1n << 127n : this.amount() + 1_000n;
        const leaf = this.ledger.leaf(balance);
        const asset = leaf?.kind === "Balance" ? leaf.asset : this.asset();
        return encodeL1QueueEntry({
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
        const account = random.below(4) === 0 ? 0 : this.of("Account");
        return encodeL1QueueEntry({ kind, queuedAt, to: this.owner(account, to), account, id, amount: this.items() });
      }
      case 4:
        return this.gameEntry(queuedAt);
      case 5: {
        const market = random.below(2) === 0 ? 0 : this.of("Market");
        const renewed = random.below(5) === 0 ? undefined : this.leaf(market, "Market");
        const terms = { id: renewed?.id ?? itemOf(id), asset: renewed?.asset ?? this.asset() };
        const royaltyBps = random.below(1_001);
        const feeBps = random.pick([0, 250, 250, 1_000]);
        return encodeL1QueueEntry({ kind: "ListItem", queuedAt, market, ...terms, royaltyBps, feeBps });
      }
      default:
        return encodeL1QueueEntry({ kind: "Forced", queuedAt, ...this.forced(to) });
    }
  }

  private gameEntry(queuedAt: bigint): Uint8Array {
    const { random } = this;
    const gameId = BigInt(1 + random.below(3));
    if (random.below(3) === 0) {
      const kind = queuedAt % 2n === 0n ? "ReopenGame" : "CloseGame";
      return encodeL1QueueEntry({ kind, queuedAt, game: this.of("Game"), gameId });
    }
    const rules = random.below(10) === 0 ? random.bytes(20) : random.pick(this.games).rules;
    const rakeBps = random.below(1_001);
    // With the least gas some calls of the sample games fail.
    const callGas = [10_000, 25_001][rakeBps % 6] ?? 1_000_000;
    return encodeL1QueueEntry({ kind: "ListGame", queuedAt, gameId, rules, asset: this.asset(), rakeBps, callGas });
  }

  private asset(): number {
    return this.random.below(6) === 0 ? 1 : 0;
  }

  private address(): Uint8Array {
    return this.random.below(12) === 0 ? NO_ADDRESS : this.random.pick(PLAYERS).address;
  }

  /** A last second: mostly far away, otherwise about now. */
  private until(): bigint {
    return this.random.below(4) === 0 ? this.time + this.random.pick([-1n, 0n, 1n, 60n, 7_200n]) : NEVER;
  }

  /** Mostly the owner of an account, if the index is one. */
  private owner(account: number | undefined, stranger: Uint8Array): Uint8Array {
    return this.random.below(4) === 0 ? stranger : (this.leaf(account, "Account")?.owner ?? stranger);
  }

  /** A transaction with its signature, or without one and mostly with the right sender. */
  private forced(stranger: Uint8Array): { readonly sender: Uint8Array; readonly body: Uint8Array } {
    const { random } = this;
    if (random.below(10) === 0) return { sender: stranger, body: random.bytes(random.below(60)) };
    const transaction = this.transaction();
    if (random.below(12) === 0) return { sender: stranger, body: limitedTo(MAX_LIMIT, this.signed(transaction)) };
    if (random.below(3) === 0) return { sender: stranger, body: this.signed(transaction) };
    const signing = signingOf(this.ledger, transaction);
    const nonce = (signing?.nonce ?? 0n) + random.pick([0n, 0n, -1n, 1n, 5n, 2n ** 32n]);
    const lastNonce = random.below(3) === 0 && nonce >= 0n ? nonce : undefined;
    const bytes =
      random.below(3) === 0
        ? forcedBytes(transaction, lastNonce, random.pick([undefined, undefined, new Uint8Array(32), random.bytes(32)]))
        : forcedIn(this.ledger, transaction, lastNonce);
    const body = random.below(8) === 0 ? bytes.subarray(0, random.below(bytes.length)) : bytes;
    return { sender: random.below(5) === 0 ? stranger : (signing?.address ?? stranger), body };
  }

  private readonly fields: { [Kind in TransactionKind]: () => Omit<TransactionOf<Kind>, "kind"> } = {
    Transfer: () => ({ from: this.of("Balance"), to: this.of("Balance"), amount: this.small() }),
    TransferToNew: () => ({ from: this.of("Balance"), to: this.address(), amount: this.small() }),
    OpenBalance: () => ({ account: this.of("Account"), asset: this.random.below(3) }),
    Withdraw: () => {
      const amount = this.small();
      const fee = this.random.pick([0n, 0n, amount / 2n, amount]);
      const fillDeadline = fee === 0n ? 0n : this.time + MAX_FILL_SECONDS + (amount % 2n);
      return { from: this.of("Balance"), amount, receiver: this.address(), fee, fillDeadline };
    },
    ItemMint: () => ({ allowance: this.of("Allowance"), to: this.of("Account"), amount: this.items() }),
    ItemTransfer: () => {
      const item = this.of("Item");
      const to = this.of("Account");
      return { item, to, into: this.random.below(2) === 0 ? 0 : this.like(item, to), amount: this.share(item) };
    },
    ItemBurn: () => ({ item: this.of("Item"), amount: this.items() }),
    ChangeOwner: () => ({
      account: this.random.below(2) === 0 ? this.index() : this.of("Account"),
      to: this.address(),
    }),
    ItemWithdraw: () => ({ item: this.of("Item"), amount: this.items(), receiver: this.address() }),
    GrantKey: () => this.grant(),
    RevokeKey: () => {
      const account = this.of("Account");
      return { account, slot: this.slot(account) };
    },
    SessionOpen: () => this.open(),
    SessionJoin: () => this.join(),
    SessionLeave: () => {
      const session = this.session(WAITING);
      const seat = this.leaf(session, "Session")?.seats[this.random.pick([0, 0, 1, 2])];
      return { session, balance: seat?.balance ?? this.of("Balance") };
    },
    SessionMove: () => this.move(),
    SessionTimeout: () => ({ session: this.session(this.random.pick([WAITING, RUNNING, RUNNING])) }),
    SessionSettle: () => ({ session: this.session(RUNNING) }),
    CollectFees: () => ({ leaf: this.mostly((leaf) => "fees" in leaf && leaf.fees > 0n, "Game") }),
    ItemOffer: () => this.offer(),
    ItemBuy: () => this.buy(),
    GiveSeat: () => {
      const session = this.of("Session");
      const player = this.random.pick([0, 0, 1, 2]);
      const seat = this.leaf(session, "Session")?.seats[player];
      return { session, player, slot: this.slot(this.holder(seat?.balance ?? 0)) };
    },
  };

  private transaction(retries = this.random.pick([0, 3, 3, 3])): Transaction {
    const { random } = this;
    const kind = random.pick(random.below(2) === 0 ? FAVOURED : KINDS);
    const transaction = { kind, ...this.fields[kind]() } as Transaction;
    if (retries > 0 && this.isHopeless(transaction)) return this.transaction(retries - 1);
    // Now and then a slot that no transaction may have.
    if (random.below(200) === 0) return { ...transaction, signerSlot: random.below(8) };
    const signing = signingOf(this.ledger, transaction);
    if (signing === undefined || signing.account.keys.length === 0) return transaction;
    if (random.below(OWNERS_KINDS.includes(kind) ? 10 : 2) !== 0) return transaction;
    const { key = NO_ADDRESS } = signing.seat?.session.seats[signing.seat.player] ?? {};
    const seated = 1 + signing.account.keys.findIndex(({ address }) => same(address, key));
    return { ...transaction, signerSlot: seated === 0 ? this.slot(signing.holder) : seated };
  }

  /** True if a leaf that a transaction names has the wrong kind or phase, or no offer. */
  private isHopeless(transaction: Transaction): boolean {
    if (leafContextOf(this.ledger, transaction) === undefined) return true;
    if (transaction.kind === "ItemBuy") return this.leaf(transaction.item, "Item")?.offer === undefined;
    if (!("session" in transaction)) return false;
    const phase = this.leaf(transaction.session, "Session")?.phase;
    if (transaction.kind === "SessionJoin" || transaction.kind === "SessionLeave") return phase !== WAITING;
    return transaction.kind === "SessionMove" || transaction.kind === "SessionSettle"
      ? phase !== RUNNING
      : phase === undefined;
  }

  /** Mostly a slot that an account has. */
  private slot(account: number | undefined): number {
    const slots = this.leaf(account, "Account")?.keys.length ?? 0;
    return slots === 0 || this.random.below(10) === 0
      ? this.random.below(slots === 0 ? 2 : MAX_KEYS + 1)
      : 1 + this.random.below(slots);
  }

  private grant(): Omit<TransactionOf<"GrantKey">, "kind"> {
    const { random } = this;
    const account = this.holder(this.of("Balance")) ?? 0;
    const next = 1 + (this.leaf(account, "Account")?.keys.length ?? 0);
    return {
      account,
      slot: random.below(5) === 0 ? random.below(MAX_KEYS + 2) : next,
      key: this.address(),
      expiry: this.until(),
      scope: random.below(3) === 0 ? random.below(9) : 7,
      gameId: random.below(5) === 0 ? BigInt(1 + random.below(3)) : 0n,
      asset: this.asset(),
      budget: random.pick([0n, 3n, 100n, 10_000n, 10_000n, (1n << 128n) - 1n]),
    };
  }

  private offer(): Omit<TransactionOf<"ItemOffer">, "kind"> {
    const { random } = this;
    const item = this.of("Item");
    const { id = 0n, account } = this.leaf(item, "Item") ?? {};
    const receive = this.mostly((leaf) => leaf.kind === "Balance" && leaf.account === account, "Balance");
    const asset = this.leaf(receive, "Balance")?.asset;
    const market = this.mostly(
      (leaf) => leaf.kind === "Market" && leaf.id === itemOf(id) && leaf.asset === asset,
      "Market",
    );
    const buyer = random.below(3) === 0 ? this.address() : NO_ADDRESS;
    return { item, amount: this.share(item), receive, market, price: this.small(), until: this.until(), buyer };
  }

  /** Mostly on the terms of an offer. */
  private buy(): Omit<TransactionOf<"ItemBuy">, "kind"> {
    const { random } = this;
    const item = this.mostly((leaf) => leaf.kind === "Item" && leaf.offer !== undefined, "Item");
    const { amount = 1n, price = 1n, market, buyer = NO_ADDRESS } = this.leaf(item, "Item")?.offer ?? {};
    const pay = this.paying(this.leaf(market, "Market")?.asset, same(buyer, NO_ADDRESS) ? new Uint8Array() : buyer);
    return {
      item,
      into: random.below(4) === 0 ? this.like(item, this.holder(pay) ?? 0) : 0,
      amount: random.pick([amount, amount, 1n, 1n, this.items()]),
      pay,
      price: random.below(10) === 0 ? this.small() : price,
      validUntil: this.until(),
    };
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

  private open(): Omit<TransactionOf<"SessionOpen">, "kind"> {
    const { random } = this;
    const game = this.of("Game");
    const rules = this.rulesOf(game);
    const balance = this.paying(this.leaf(game, "Game")?.asset);
    const players = random.below(6) === 0 ? random.pick([1, 2, 3, 3, 8, 9]) : (rules?.players ?? 2);
    const moveSeconds = random.below(15) === 0 ? 59 : random.pick([60, 3_599, 3_600, 7_200]);
    const guests = Array.from({ length: random.below(4) === 0 ? players - 1 : 0 }, () => [...this.address()]).flat();
    return {
      balance,
      game,
      stake: random.below(8) === 0 ? this.amount() : BigInt(random.below(20)),
      players,
      moveSeconds,
      lifeSeconds:
        random.below(6) === 0 ? random.pick([100 * moveSeconds - 1, 7_776_000, 7_776_001]) : 100 * moveSeconds,
      setup: rules?.setup(random) ?? random.bytes(random.below(256)),
      item: this.shown(balance),
      allowsItems: random.below(6) === 0 ? random.pick([1, 255]) : 0,
      startBy: this.until(),
      guests: random.below(30) === 0 ? random.bytes(random.below(60)) : Uint8Array.from(guests),
    };
  }

  private join(): Omit<TransactionOf<"SessionJoin">, "kind"> {
    const session = this.session(WAITING);
    const { game, guests } = this.leaf(session, "Session") ?? {};
    const balance = this.paying(this.leaf(game, "Game")?.asset, guests);
    return { session, balance, item: this.shown(balance), validUntil: this.until() };
  }

  /** Mostly a balance with some of an asset, of one of these owners if there are any, who has not signed yet. */
  private paying(asset: number | undefined, owners: Uint8Array = new Uint8Array()): number {
    return this.mostly((leaf) => {
      if (leaf.kind !== "Balance" || leaf.asset !== asset || leaf.amount < 20n) return false;
      const { owner } = this.leaf(leaf.account, "Account") as LeafOf<"Account">;
      return (
        !this.nonces.has(`${leaf.account}/0`) &&
        (owners.length === 0 || Buffer.from(owners).includes(Buffer.from(owner)))
      );
    }, "Balance");
  }

  private move(): Omit<TransactionOf<"SessionMove">, "kind"> {
    const { random } = this;
    const session = this.session(RUNNING);
    const { players = 3, state = new Uint8Array(), game = 0 } = this.leaf(session, "Session") ?? {};
    const player = random.below(players + (random.below(10) === 0 ? 1 : 0));
    const move = this.rulesOf(game)?.move(random, player, state) ?? random.bytes(random.below(256));
    return { session, player, move };
  }

  /** Mostly a session in this phase, other than the stalled one. */
  private session(phase: number): number {
    const stalled = this.leaf(this.stalled.session, "Session");
    return this.mostly((leaf) => leaf.kind === "Session" && leaf.phase === phase && leaf !== stalled, "Session");
  }

  /** Mostly a matching leaf, if there is one; otherwise mostly one of this kind. */
  private mostly(matches: (leaf: Leaf) => boolean, kind: Leaf["kind"]): number {
    return (this.random.below(12) === 0 ? undefined : this.find(matches)) ?? this.of(kind);
  }

  private rulesOf(game: number): GeneratedGame | undefined {
    const leaf = this.ledger.leaf(game);
    return this.games.find(({ rules }) => leaf?.kind === "Game" && hexlify(rules) === hexlify(leaf.rules));
  }

  /** A matching leaf; often one for which a key can sign, because few accounts have keys. */
  private find(matches: (leaf: Leaf) => boolean): number | undefined {
    const keyed = this.random.below(2) === 0 ? this.first((leaf) => matches(leaf) && this.hasKeys(leaf)) : undefined;
    return keyed ?? this.first(matches);
  }

  private hasKeys(leaf: Leaf | undefined): boolean {
    if (leaf?.kind === "Account") return leaf.keys.some(({ expiry }) => expiry > this.time);
    if (leaf?.kind === "Session") return leaf.seats.some(({ balance }) => this.hasKeys(this.ledger.leaf(balance)));
    return leaf !== undefined && "account" in leaf && this.hasKeys(this.ledger.leaf(leaf.account));
  }

  /** The first matching leaf, from a random index on. */
  private first(matches: (leaf: Leaf) => boolean): number | undefined {
    const leaves = this.ledger.nextLeaf - 1;
    const from = this.random.below(Math.max(1, leaves));
    for (let step = 0; step < leaves; step++) {
      const index = 1 + ((from + step) % leaves);
      const leaf = this.ledger.leaf(index);
      if (leaf !== undefined && matches(leaf)) return index;
    }
    return undefined;
  }

  /** Bytes of a transaction, mostly with the right signature. */
  private signed(transaction: Transaction): Uint8Array {
    if (!TRANSACTIONS[transaction.kind].signed) return encodeSigned({ transaction, signature: undefined });
    const { random } = this;
    const signing = signingOf(this.ledger, transaction);
    const { holder = 0, owner = NO_ADDRESS, address = NO_ADDRESS, counter = "" } = signing ?? {};
    const known = PLAYERS.findIndex((some) => same(some.address, address));
    const who = known < 0 || random.below(20) === 0 ? random.below(PLAYERS.length) : known;
    const nonce = this.nonces.get(counter) ?? signing?.nonce ?? 0n;
    // Later transactions of the counter in this segment follow it, if it is applied.
    this.nonces.set(counter, nonce + 1n);
    const leafContext = random.below(30) === 0 ? zeros(transaction.kind) : leafContextIn(this.ledger, transaction);
    const signature = this.sign(who, transaction, leafContext, {
      holder: random.below(50) === 0 ? this.of("Account") : holder,
      owner: random.below(50) === 0 ? random.pick(PLAYERS).address : owner,
      nonce: random.below(30) === 0 ? nonce + 1n : nonce,
    });
    if (random.below(30) === 0) signature[random.below(64)] = random.below(256);
    return encodeSigned({ transaction, signature });
  }

  private leaf<Kind extends Leaf["kind"]>(index: number | undefined, kind: Kind) {
    return index === undefined ? undefined : leafOf(this.ledger, index, kind);
  }

  private holder(index: number): number | undefined {
    const leaf = this.ledger.leaf(index);
    return leaf !== undefined && "account" in leaf ? leaf.account : undefined;
  }
}
