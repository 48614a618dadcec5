import { TypedDataEncoder, getBytes, id } from "ethers";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import {
  decodeL1QueueEntry,
  encodeL1QueueEntry,
  type L1QueueEntry,
} from "../../../protocol/layer2/transactions/l1QueueEntries";
import { FREE_SEAT, RUNNING, WAITING, type LeafOf } from "../../../protocol/layer2/ledger/leaves";
import { MAX_IN_SEGMENT, METER, SEGMENT_METER, meterOf } from "../../../protocol/layer2/batches/meter";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { executeSegment, type SegmentResult } from "../../../protocol/layer2/batches/segment";
import {
  MAX_KEYS,
  TRANSACTIONS,
  TransactionDigests,
  encodeSigned,
  limitedTo,
  placedAt,
  type Transaction,
  type TransactionKind,
  type TransactionOf,
} from "../../../protocol/layer2/transactions/transactions";
import type { Multiproof } from "../../../protocol/layer2/ledger/tree";
import { TREE_CAPACITY } from "../../../protocol/layer2/ledger/ledgerView";
import { itemOf } from "../../../protocol/game/assetId";
import { MAX_EXTENSIONS } from "../../../protocol/layer2/transition/turns";
import { DOMAIN, OWNERS_KINDS, TIME, contextOf, crypto, player, sign } from "./ledger";
import { FullTree, nonZero } from "./fullTree";
import { Random } from "../random";

/** Input of a verifier for a segment, with the expected result. */
export interface HeavySegment {
  readonly before: {
    readonly root: Uint8Array;
    readonly nextLeaf: number;
    readonly queue: bigint;
    readonly work: bigint;
  };
  readonly after: {
    readonly root: Uint8Array;
    readonly nextLeaf: number;
    readonly queue: bigint;
    readonly work: bigint;
  };
  readonly context: BatchContext;
  readonly body: Uint8Array;
  readonly witness: {
    readonly indices: readonly number[];
    readonly leaves: readonly Uint8Array[];
    readonly siblings: Multiproof;
    readonly entries: readonly Uint8Array[];
  };
  readonly result: SegmentResult;
  /** Charged meter. */
  readonly meter: number;
  /** The sum of the gas limits of all calls to rules. */
  readonly granted: number;
  /** The number of leaves that the segment changes. */
  readonly changed: number;
}

/** Possible content of a segment: a transaction, or an entry of the queue, forced or not. */
export type Part = TransactionKind | `Forced${TransactionKind}` | "Malformed" | PlainEntry;
type PlainEntry = Exclude<L1QueueEntry["kind"], "Forced">;

const PLAYERS = 8;
const STATE_BYTES = 1_024;
const SETUP_BYTES = 255;
/** More than 16 bits without zero bytes. */
const ASSET = 0x11_22_33_44;
const LONG = 0x11_22_33_44_55_66_77_88n;
const FAR = (1n << 64n) - 1n;
const BPS = 0x0111;
const ID = BigInt(`0x${"5a".repeat(32)}`);
const PIECES = 0x11_22_33_44_55n;
const CALL_GAS = 1_000_000;
const STRANGER = new Uint8Array(20).fill(0x5a);
const AMOUNT = (1n << 120n) + 0x11_22_33_44_55_66_77_88n;
const PAID = 34_359_738_367n;
const MOVE_SECONDS = 7_203;
const LIFE_SECONDS = 7_000_003;

/**
 * Code of rules that hashes 8 KB until only 2,000 gas are left, then gives the worst or longest possible answer.
 * `again: keccak256(0, 8192); GAS > 2000 → again`, and an answer from memory.
 */
export const BURN = "5b6120005f20505a6107d0105f57";
/** 1,088 zero bytes: not a valid encoding. */
const GARBAGE_RULES = `0x${BURN}6104405ff3`;
/** A state of 1,024 bytes. */
const STATE_RULES = `0x${BURN}60205f526104006020526104405ff3`;
/** An outcome that is over, with an eighth for each of eight players. */
const SHARES = Array.from({ length: PLAYERS }, (_, i) => `6104e261${(0x60 + 32 * i).toString(16).padStart(4, "0")}52`);
const OUTCOME_RULES = `0x${BURN}60015f5260406020526008604052${SHARES.join("")}6101605ff3`;

/**
 * Answers "not over" to `outcome`, and 1,088 zero bytes to `expire`: both calls burn their gas, and stakes are
 * returned.
 */
const OUTCOME_SELECTOR = id("outcome(bytes)").slice(2, 10);
const UNDECIDED_RULES = `0x${BURN}5f3560e01c63${OUTCOME_SELECTOR}146021576104405ff35b604060205260086040526101605ff3`;

/** Code and address of each kind of rules, for `hardhat_setCode`. */
export const HEAVY_RULES = {
  garbage: { address: getBytes("0x1111111111111111111111111111111111111101"), code: GARBAGE_RULES },
  state: { address: getBytes("0x1111111111111111111111111111111111111102"), code: STATE_RULES },
  outcome: { address: getBytes("0x1111111111111111111111111111111111111103"), code: OUTCOME_RULES },
  undecided: { address: getBytes("0x1111111111111111111111111111111111111104"), code: UNDECIDED_RULES },
} as const;

function resultOf({ rules, call }: RulesCall): RulesResult {
  if (rules[19] === HEAVY_RULES.undecided.address[19]) {
    return call === "outcome" ? { over: false, shareBps: Array<bigint>(PLAYERS).fill(0n) } : undefined;
  }
  if (rules[19] === HEAVY_RULES.garbage.address[19]) return undefined;
  if (rules[19] === HEAVY_RULES.state.address[19]) return { state: new Uint8Array(STATE_BYTES) };
  return { over: true, shareBps: Array<bigint>(PLAYERS).fill(1_250n) };
}

type Rules = keyof typeof HEAVY_RULES;

/** Signs for every account, as its owner or as its last key. */
export const SIGNER = player(0);
const GUESTS = Uint8Array.from(Array.from({ length: PLAYERS - 1 }, () => [...SIGNER.address]).flat());

/** Creates parts, each with its own leaves, which it plants in `tree`. */
export class Maker {
  private readonly seen = { committedLeaf: (index: number) => this.tree.peek(index) };

  constructor(
    private readonly random: Random,
    private readonly tree: Pick<FullTree, "plant" | "peek"> = new FullTree(random),
    private readonly domain = DOMAIN,
    private readonly long: readonly string[] = [],
  ) {}

  /** An account with four keys, of which only the last is valid: a search for the signer reads them all. */
  private account(owner = SIGNER.address): number {
    const key = { address: SIGNER.address, scope: 7, gameId: 0n, asset: ASSET, budget: AMOUNT, nonce: LONG };
    const keys = [1n, 1n, 1n, FAR].map((expiry) => ({ ...key, expiry }));
    return this.tree.plant({ kind: "Account", owner, nonce: LONG, keys });
  }

  private balance(account = this.account()): number {
    return this.tree.plant({ kind: "Balance", account, asset: ASSET, amount: AMOUNT });
  }

  /** An item that the last key of its account has offered to one buyer. */
  private item(account = this.account(), receive = ASSET, market = ASSET): number {
    const { address } = SIGNER;
    const terms = { amount: 2n * PIECES, feeBps: BPS, price: PAID, until: FAR, buyer: address, signer: address };
    return this.tree.plant({ kind: "Item", account, id: ID, amount: LONG, offer: { ...terms, receive, market } });
  }

  private market(): number {
    const terms = { id: itemOf(ID), asset: ASSET, royaltyBps: BPS, feeBps: BPS };
    return this.tree.plant({ kind: "Market", ...terms, royalties: AMOUNT, fees: AMOUNT });
  }

  private game(rules: Rules): number {
    const terms = { gameId: LONG, rules: HEAVY_RULES[rules].address, asset: ASSET, rakeBps: BPS, callGas: CALL_GAS };
    return this.tree.plant({ kind: "Game", ...terms, fees: AMOUNT, retired: 0 });
  }

  /** A session of eight players; while it waits, the last seat is free. */
  private session(phase: number, rules: Rules, deadline = TIME + 1_000n): { index: number; balances: number[] } {
    const balances = Array.from({ length: PLAYERS }, () => this.balance());
    const waiting = phase === WAITING;
    const seats = balances.map((balance, guest) => ({ balance, key: SIGNER.address, guest, nonce: LONG }));
    const index = this.tree.plant({
      kind: "Session",
      game: this.game(rules),
      stake: PAID,
      players: PLAYERS,
      joined: waiting ? PLAYERS - 1 : PLAYERS,
      phase,
      moveSeconds: MOVE_SECONDS,
      lifeSeconds: LIFE_SECONDS,
      deadline: waiting ? 0n : deadline,
      endsBy: waiting ? 0n : TIME + 100_000n,
      opening: (1n << 256n) - 1n,
      startBy: FAR,
      extensions: waiting ? 0 : MAX_EXTENSIONS,
      seats: waiting ? seats.with(-1, FREE_SEAT) : seats,
      state: nonZero(this.random, waiting ? SETUP_BYTES : STATE_BYTES),
      guests: waiting ? GUESTS : new Uint8Array(),
      items: Array<bigint>(waiting ? PLAYERS - 1 : 0).fill(ID),
    });
    return { index, balances };
  }

  private holderOf(index: number): number {
    return (this.tree.peek(index) as LeafOf<"Balance">).account;
  }

  /** The heaviest transaction of each kind, but for its signer. */
  private readonly heaviest: { [Kind in TransactionKind]: () => Omit<TransactionOf<Kind>, "kind"> } = {
    Transfer: () => ({ from: this.balance(), to: this.balance(), amount: PAID }),
    TransferToNew: () => ({ from: this.balance(), to: STRANGER, amount: PAID }),
    OpenBalance: () => ({ account: this.account(), asset: ASSET }),
    Withdraw: () => ({
      from: this.balance(),
      amount: AMOUNT - 1n,
      receiver: STRANGER,
      fee: AMOUNT - 2n,
      fillDeadline: TIME,
    }),
    ItemMint: () => {
      const allowance = this.tree.plant({ kind: "Allowance", account: this.account(), id: ID, amount: LONG });
      return { allowance, to: this.account(), amount: PIECES };
    },
    ItemTransfer: () => {
      const to = this.account();
      return { item: this.item(), to, into: this.item(to), amount: PIECES };
    },
    ItemBurn: () => ({ item: this.item(), amount: PIECES }),
    ChangeOwner: () => ({ account: this.account(), to: STRANGER }),
    ItemWithdraw: () => ({ item: this.item(), amount: PIECES, receiver: STRANGER }),
    GrantKey: () => {
      const rights = { expiry: FAR, scope: 5, gameId: LONG, asset: ASSET, budget: AMOUNT };
      return { account: this.account(), slot: MAX_KEYS, key: STRANGER, ...rights };
    },
    RevokeKey: () => ({ account: this.account(), slot: MAX_KEYS }),
    SessionOpen: () => {
      const balance = this.balance();
      const terms = { stake: PAID, players: PLAYERS, moveSeconds: MOVE_SECONDS, lifeSeconds: LIFE_SECONDS };
      const setup = nonZero(this.random, SETUP_BYTES);
      const item = this.item(this.holderOf(balance));
      return {
        balance,
        game: this.game("garbage"),
        ...terms,
        setup,
        item,
        allowsItems: 1,
        startBy: FAR,
        guests: GUESTS,
      };
    },
    SessionJoin: () => {
      const { index, balances } = this.session(WAITING, "garbage");
      const balance = balances.at(-1) as number;
      return { session: index, balance, item: this.item(this.holderOf(balance)), validUntil: FAR };
    },
    SessionLeave: () => {
      const { index, balances } = this.session(WAITING, "garbage");
      return { session: index, balance: balances.at(-2) as number };
    },
    SessionMove: () => {
      const move = nonZero(this.random, SETUP_BYTES);
      return { session: this.session(RUNNING, "state").index, player: PLAYERS - 1, move };
    },
    SessionTimeout: () => ({ session: this.session(RUNNING, "undecided", TIME - 2_000n).index }),
    SessionSettle: () => ({ session: this.session(RUNNING, "outcome").index }),
    CollectFees: () => ({ leaf: this.market() }),
    ItemOffer: () => {
      const receive = this.balance();
      const terms = { amount: PIECES, price: PAID, until: FAR, buyer: STRANGER };
      return { item: this.item(this.holderOf(receive)), receive, market: this.market(), ...terms };
    },
    ItemBuy: () => {
      const receive = this.balance(this.account(STRANGER));
      const pay = this.balance();
      const item = this.item(this.holderOf(receive), receive, this.market());
      const into = this.item(this.holderOf(pay));
      return { item, into, amount: PIECES, pay, price: PAID, validUntil: FAR };
    },
    GiveSeat: () => ({ session: this.session(RUNNING, "state").index, player: PLAYERS - 1, slot: MAX_KEYS }),
  };

  /** The heaviest transaction of a kind; each field in `long` names a running session. */
  transaction(kind: TransactionKind): Transaction {
    const { signed } = TRANSACTIONS[kind];
    const fields = this.heaviest[kind]();
    const misnamed = this.long.filter((name) => name in fields).map((name) => [name, this.longLeaf()] as const);
    const signerSlot = signed && !OWNERS_KINDS.includes(kind) ? MAX_KEYS : 0;
    return { kind, signerSlot, ...fields, ...Object.fromEntries(misnamed) } as Transaction;
  }

  /** The heaviest transaction of a kind, encoded with its signature. */
  signed(kind: TransactionKind): Uint8Array {
    const { signed } = TRANSACTIONS[kind];
    const transaction = this.transaction(kind);
    const signature = signed ? sign(SIGNER.key, transaction, LONG, this.seen, this.domain) : undefined;
    return encodeSigned({ transaction, signature });
  }

  longLeaf(): number {
    return this.session(RUNNING, "garbage").index;
  }

  /** The heaviest entry of a kind. A forced transaction is heaviest with a signature. */
  entry(part: Exclude<Part, TransactionKind>): Uint8Array {
    const queuedAt = TIME - 100n;
    const to = STRANGER;
    const named = (leaf: number): number => (this.long.length === 0 ? leaf : this.longLeaf());
    switch (part) {
      case "Deposit":
        // Names another owner's balance: its account is read too, and then a new one opened.
        return encodeL1QueueEntry({
          kind: part,
          queuedAt,
          to,
          balance: named(this.balance()),
          asset: ASSET,
          amount: AMOUNT,
        });
      case "ItemDeposit":
      case "Allow":
        return encodeL1QueueEntry({ kind: part, queuedAt, to, account: named(this.account()), id: ID, amount: PIECES });
      case "ListGame":
        return encodeL1QueueEntry({
          kind: part,
          queuedAt,
          gameId: LONG,
          rules: to,
          asset: ASSET,
          rakeBps: BPS,
          callGas: CALL_GAS,
        });
      case "ListItem": {
        const terms = { id: itemOf(ID), asset: ASSET, royaltyBps: BPS, feeBps: BPS };
        return encodeL1QueueEntry({ kind: part, queuedAt, market: named(0), ...terms });
      }
      case "CloseGame":
      case "ReopenGame":
        return encodeL1QueueEntry({ kind: part, queuedAt, game: named(this.game("state")), gameId: LONG });
      case "Malformed":
        return encodeL1QueueEntry({
          kind: "Forced",
          queuedAt,
          sender: to,
          body: new Uint8Array(MAX_FORCED_BYTES).fill(255),
        });
      default: {
        const body = this.signed(part.slice("Forced".length) as TransactionKind);
        return encodeL1QueueEntry({ kind: "Forced", queuedAt, sender: to, body });
      }
    }
  }
}

/** Maximum length of a transaction in layer 1's queue. */
const MAX_FORCED_BYTES = 512;

export const PLAIN_ENTRIES: readonly PlainEntry[] = [
  "Deposit",
  "ItemDeposit",
  "Allow",
  "ListGame",
  "ListItem",
  "CloseGame",
  "ReopenGame",
];
export const TRANSACTION_KINDS = Object.keys(TRANSACTIONS) as readonly TransactionKind[];

const isTransaction = (part: Part): part is TransactionKind => part in TRANSACTIONS;

/** Charged meter of a part. */
export function meterOfPart(part: Part): number {
  if (isTransaction(part)) return METER[part];
  return meterOf(decodeL1QueueEntry(new Maker(new Random(1)).entry(part)) as L1QueueEntry);
}

/**
 * A segment of these parts, each the heaviest of its kind, over different leaves of a full tree. Entries come first.
 * Each posted transaction has a gas limit, which adds bytes to the proof and leaves the rules all of their gas.
 * @param free Number of unused indices; by default more than needed.
 * @param long Fields that name a running session instead of their own leaf; `at` does so for a `SessionOpen`.
 */
export function heavySegment(
  parts: readonly Part[],
  seed = 1,
  domain = DOMAIN,
  free?: number,
  long: readonly string[] = [],
): HeavySegment {
  const random = new Random(seed);
  const tree = new FullTree(random);
  const maker = new Maker(random, tree, domain, long);
  if (free !== undefined) tree.nextLeaf = TREE_CAPACITY - free;
  const entries = parts.flatMap((part) => (isTransaction(part) ? [] : [maker.entry(part)]));
  const transactions = parts.flatMap((part) => (isTransaction(part) ? [maker.signed(part)] : []));
  const placed = transactions.map((signed) => (long.includes("at") ? placedAt(maker.longLeaf(), signed) : signed));
  const body = Uint8Array.from([entries.length, ...placed.flatMap((signed) => [...limitedTo(CALL_GAS, signed)])]);
  const queue = 0x11_22_33_44n;
  const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(domain)));
  const context = contextOf({ queueTo: queue + BigInt(entries.length), digests });
  const { nextLeaf, work } = tree;
  const entryAt = (number: bigint): L1QueueEntry =>
    decodeL1QueueEntry(entries[Number(number - queue)] as Uint8Array) as L1QueueEntry;
  const steps = executeSegment(tree, body, queue, entryAt, context);
  let step = steps.next();
  let granted = 0;
  while (step.done !== true) {
    granted += step.value.callGas;
    step = steps.next(resultOf(step.value));
  }
  const { indices, leaves, siblings, changed, before, after } = tree.proof();
  return {
    before: { root: before, nextLeaf, queue, work },
    after: { root: after, nextLeaf: tree.nextLeaf, queue: step.value.queue, work: tree.work },
    context,
    body,
    witness: { indices, leaves, siblings, entries },
    result: step.value,
    meter: parts.reduce((sum, part) => sum + meterOfPart(part), 0),
    granted,
    changed,
  };
}

/**
 * The heaviest segment of all: the maximum number of moves, each of which burns all gas of the rules over states of
 * full length.
 */
export function heaviestSegment(seed = 1, domain = DOMAIN): HeavySegment {
  return heavySegment(fill("SessionMove"), seed, domain);
}

/** The maximum number of `part`, then of the other parts that still fit. */
export function fill(part: Part, ...then: readonly Part[]): readonly Part[] {
  return filled([], part, ...then);
}

/** These parts, then the maximum number of each of the others that still fits. */
export function filled(first: readonly Part[], ...then: readonly Part[]): readonly Part[] {
  const parts = [...first];
  let meter = parts.reduce((sum, part) => sum + meterOfPart(part), 0);
  for (const next of then) {
    const cost = meterOfPart(next);
    while (parts.length < MAX_IN_SEGMENT && meter + cost <= SEGMENT_METER) {
      parts.push(next);
      meter += cost;
    }
  }
  return parts;
}
