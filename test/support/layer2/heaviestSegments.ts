import { TypedDataEncoder, getBytes, id } from "ethers";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import { decodeEntry, encodeEntry, type Entry } from "../../../protocol/layer2/transactions/entries";
import { RUNNING, WAITING, type Leaf, type LeafOf } from "../../../protocol/layer2/ledger/leaves";
import { MAX_IN_SEGMENT, METER, SEGMENT_METER, meterOf } from "../../../protocol/layer2/batches/meter";
import type { RulesAnswer, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { executeSegment, type SegmentResult } from "../../../protocol/layer2/batches/segment";
import {
  TRANSACTIONS,
  TransactionDigests,
  placedAt,
  type Transaction,
  type TransactionKind,
} from "../../../protocol/layer2/transactions/transactions";
import type { Multiproof } from "../../../protocol/layer2/ledger/tree";
import { TREE_CAPACITY } from "../../../protocol/layer2/ledger/ledgerView";
import { DOMAIN, TIME, contextOf, crypto, player, segmentOf, sign, forcedIn } from "./ledger";
import { FullTree, nonZero } from "../../contracts/layer2/fullTree";
import { Random } from "../random";

/** Input of a verifier for a segment, with the expected result. */
export interface HeavySegment {
  readonly before: {
    readonly root: Uint8Array;
    readonly nextLeaf: number;
    readonly queue: bigint;
    readonly gas: bigint;
  };
  readonly after: {
    readonly root: Uint8Array;
    readonly nextLeaf: number;
    readonly queue: bigint;
    readonly gas: bigint;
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
}

/** Possible content of a segment: a transaction with signatures, or an entry of the queue, forced or not. */
export type Part = TransactionKind | `Forced${TransactionKind}` | "Malformed" | PlainEntry;
type PlainEntry = Exclude<Entry["kind"], "Forced">;

const PLAYERS = 8;
const STATE_BYTES = 1_024;
const SETUP_BYTES = 255;
/** More than 16 bits without zero bytes. */
const ASSET = 0x11_22_33_44;
const GAMES_SCOPE = 7;
const AMOUNT = (1n << 120n) + 0x11_22_33_44_55_66_77_88n;
const PAID = 34_359_738_367n;
const MOVE_SECONDS = 7_203;
const LIFE_SECONDS = 7_000_003;

/**
 * Code of rules that hashes 8 KB until only 2,000 gas are left, then gives the worst or longest possible answer.
 * `again: keccak256(0, 8192); GAS > 2000 → again`, and an answer from memory.
 */
const BURN = "5b6120005f20505a6107d0105f57";
/** 1,088 zero bytes: not a valid encoding. */
export const GARBAGE_RULES = `0x${BURN}6104405ff3`;
/** A state of 1,024 bytes. */
export const STATE_RULES = `0x${BURN}60205f526104006020526104405ff3`;
/** An outcome that is over, with an eighth for each of eight players. */
const SHARES = Array.from({ length: PLAYERS }, (_, i) => `6104e261${(0x60 + 32 * i).toString(16).padStart(4, "0")}52`);
export const OUTCOME_RULES = `0x${BURN}60015f5260406020526008604052${SHARES.join("")}6101605ff3`;

/**
 * Answers "not over" to `outcome`, and 1,088 zero bytes to `expire`: both calls burn their gas, and stakes are
 * returned.
 */
const OUTCOME_SELECTOR = id("outcome(bytes)").slice(2, 10);
export const UNDECIDED_RULES = `0x${BURN}5f3560e01c63${OUTCOME_SELECTOR}146021576104405ff35b604060205260086040526101605ff3`;

/** Code and address of each kind of rules, for `hardhat_setCode`. */
export const HEAVY_RULES = {
  garbage: { address: getBytes("0x1111111111111111111111111111111111111101"), code: GARBAGE_RULES },
  state: { address: getBytes("0x1111111111111111111111111111111111111102"), code: STATE_RULES },
  outcome: { address: getBytes("0x1111111111111111111111111111111111111103"), code: OUTCOME_RULES },
  undecided: { address: getBytes("0x1111111111111111111111111111111111111104"), code: UNDECIDED_RULES },
} as const;

function answerOf({ rules, call }: RulesCall): RulesAnswer {
  if (rules[19] === HEAVY_RULES.undecided.address[19]) {
    return call === "outcome" ? { over: false, shareBps: Array<bigint>(PLAYERS).fill(0n) } : undefined;
  }
  if (rules[19] === HEAVY_RULES.garbage.address[19]) return undefined;
  if (rules[19] === HEAVY_RULES.state.address[19]) return { state: new Uint8Array(STATE_BYTES) };
  return { over: true, shareBps: Array<bigint>(PLAYERS).fill(1_250n) };
}

type Rules = keyof typeof HEAVY_RULES;

/** Creates parts, each with its own leaves. */
class Maker {
  readonly tree: FullTree;
  private readonly accounts = new Map<number, number>();

  constructor(
    private readonly random: Random,
    private readonly domain: typeof DOMAIN,
    private readonly long: readonly string[] = [],
  ) {
    this.tree = new FullTree(random);
  }

  /** An account whose session key has every scope, so that the owner is compared first. */
  account(owner = false): number {
    const number = this.accounts.size % 20;
    const { address } = player(number);
    const index = this.tree.plant({
      kind: "Account",
      owner: owner ? address : nonZero(this.random, 20),
      nonce: 0x11_22_33_44_55_66_77_88n,
      key: owner ? nonZero(this.random, 20) : address,
      keyExpiry: 0x7fff_ffff_ffff_ffffn,
      keyScope: GAMES_SCOPE,
      keyGame: 0,
    });
    this.accounts.set(index, number);
    return index;
  }

  balance(account = this.account()): number {
    return this.tree.plant({ kind: "Balance", account, asset: ASSET, amount: AMOUNT });
  }

  item(kind: "Item" | "Allowance" = "Item", account = this.account(), receive = ASSET): number {
    const offer = { amount: 0x11_22_33_44_55n, receive, price: PAID, until: (1n << 64n) - 1n };
    return this.tree.plant({
      kind,
      account,
      id: this.id,
      amount: 0x11_22_33_44_55_66_77n,
      ...(kind === "Item" && { offer }),
    });
  }

  private readonly id = BigInt(`0x${"5a".repeat(32)}`);

  game(rules: Rules): number {
    const { address } = HEAVY_RULES[rules];
    const game: LeafOf<"Game"> = {
      kind: "Game",
      gameId: 0x11_22_33_44_55_66_77_88n,
      rules: address,
      asset: ASSET,
      rakeBps: 0x0111,
      callGas: 1_000_000,
      fees: AMOUNT,
    };
    return this.tree.plant(game);
  }

  /** A session of eight players; while it waits, the last seat is free. */
  session(
    phase: typeof WAITING | typeof RUNNING,
    rules: Rules,
    deadline = TIME + 1_000n,
  ): { index: number; balances: number[] } {
    const balances = Array.from({ length: PLAYERS }, () => this.balance());
    const waiting = phase === WAITING;
    const session: Leaf = {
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
      balances: waiting ? [...balances.slice(0, PLAYERS - 1), 0] : balances,
      state: nonZero(this.random, waiting ? SETUP_BYTES : STATE_BYTES),
      moveNonces: Array<bigint>(PLAYERS).fill(waiting ? 0n : 0x11_22_33_44_55_66_77_88n),
      items: Array<bigint>(waiting ? PLAYERS - 1 : 0).fill(this.id),
    };
    return { index: this.tree.plant(session), balances };
  }

  /** The heaviest transaction of a kind, with its signers. */
  transaction(kind: TransactionKind): { readonly transaction: Transaction; readonly accounts: readonly number[] } {
    const of = (balance: number): number => (this.tree.peek(balance) as LeafOf<"Balance">).account;
    const one = (transaction: Transaction, ...leaves: number[]) => ({ transaction, accounts: leaves.map(of) });
    const ownBalance = (): number => this.balance(this.account(true));
    const move = nonZero(this.random, SETUP_BYTES);
    switch (kind) {
      case "Transfer": {
        const from = this.balance();
        return one({ kind, from, to: this.balance(), amount: PAID }, from);
      }
      case "TransferToNew": {
        const from = this.balance();
        return one({ kind, from, to: nonZero(this.random, 20), amount: PAID }, from);
      }
      case "OpenBalance": {
        const account = this.account();
        return { transaction: { kind, account, asset: ASSET }, accounts: [account] };
      }
      case "Withdraw": {
        const from = ownBalance();
        return one({ kind, from, amount: AMOUNT - 1n }, from);
      }
      case "ItemMint": {
        const allowance = this.item("Allowance");
        return one({ kind, allowance, to: this.account(), amount: 0x11_22_33_44_55n }, allowance);
      }
      case "ItemTransfer": {
        const [item, to] = [this.item(), this.account()];
        return one({ kind, item, to, into: this.item("Item", to), amount: 0x11_22_33_44_55n }, item);
      }
      case "ItemBurn": {
        const item = this.item();
        return one({ kind, item, amount: 0x11_22_33_44_55n }, item);
      }
      case "ItemOffer": {
        const item = this.item();
        return one({ kind, item, amount: 0x11_22n, receive: this.balance(of(item)), price: PAID, until: TIME }, item);
      }
      case "ItemSwap":
      case "ItemBuy": {
        const [receive, pay] = [this.balance(), this.balance()];
        const [item, into] = [this.item("Item", of(receive), receive), this.item("Item", of(pay))];
        const signers = kind === "ItemSwap" ? [item, pay] : [pay];
        return one({ kind, item, into, amount: 0x11_22_33_44_55n, pay, receive, price: PAID }, ...signers);
      }
      case "ItemWithdraw": {
        const item = this.item("Item", this.account(true));
        return one({ kind, item, amount: 0x11_22_33_44_55n }, item);
      }
      case "GrantKey": {
        const account = this.account(true);
        const key = nonZero(this.random, 20);
        const transaction: Transaction = { kind, account, key, expiry: (1n << 63n) - 1n, scope: 7, game: ASSET };
        return { transaction, accounts: [account] };
      }
      case "RevokeKey": {
        const account = this.account();
        return { transaction: { kind, account }, accounts: [account] };
      }
      case "SessionOpen": {
        const balance = this.balance();
        const [moveSeconds, lifeSeconds] = [MOVE_SECONDS, LIFE_SECONDS];
        const game = this.game("garbage");
        return one(
          {
            kind,
            balance,
            game,
            stake: PAID,
            players: 8,
            moveSeconds,
            lifeSeconds,
            setup: move,
            item: this.item("Item", of(balance)),
          },
          balance,
        );
      }
      case "SessionJoin": {
        const { index, balances } = this.session(WAITING, "garbage");
        const balance = balances[PLAYERS - 1] as number;
        return one({ kind, session: index, balance, item: this.item("Item", of(balance)) }, balance);
      }
      case "SessionLeave": {
        const { index, balances } = this.session(WAITING, "garbage");
        return one({ kind, session: index, player: 0 }, balances[0] as number);
      }
      case "SessionMove": {
        const { index, balances } = this.session(RUNNING, "state");
        return one({ kind, session: index, player: 7, move }, balances[7] as number);
      }
      case "SessionTimeout": {
        const { index } = this.session(RUNNING, "undecided", TIME - 1_000n);
        return { transaction: { kind, session: index }, accounts: [] };
      }
      case "SessionSettle":
        return { transaction: { kind, session: this.session(RUNNING, "outcome").index }, accounts: [] };
      case "CollectFees":
        return { transaction: { kind, game: this.game("state") }, accounts: [] };
    }
  }

  /** The heaviest transaction of a kind, in which the fields of `long` name the longest leaves instead. */
  private misnamed(kind: TransactionKind): ReturnType<Maker["transaction"]> {
    const { transaction, accounts } = this.transaction(kind);
    const others = this.long.map((name) => [name, this.session(RUNNING, "garbage").index] as const);
    return { transaction: { ...transaction, ...Object.fromEntries(others) }, accounts };
  }

  signed(kind: TransactionKind): readonly [Transaction, ...Uint8Array[]] {
    const { transaction, accounts } = this.misnamed(kind);
    const signatures = accounts.map((account) => {
      const { key } = player(this.accounts.get(account) as number);
      const { nonce } = this.tree.peek(account) as LeafOf<"Account">;
      return sign(key, transaction, nonce, { committedLeaf: (index) => this.tree.peek(index) }, this.domain);
    });
    return [transaction, ...signatures];
  }

  /** The heaviest entry of a kind. */
  entry(part: Exclude<Part, TransactionKind>): Uint8Array {
    const queuedAt = TIME - 100n;
    const to = nonZero(this.random, 20);
    switch (part) {
      case "Deposit":
        // Names another owner's balance: its account is read too, and then a new one opened.
        return encodeEntry({ kind: part, queuedAt, to, balance: this.balance(), asset: ASSET, amount: AMOUNT });
      case "ItemDeposit":
      case "Allow":
        return encodeEntry({ kind: part, queuedAt, to, account: this.account(), id: this.id, amount: 0x11_22_33_44n });
      case "ListGame":
        return encodeEntry({
          kind: part,
          queuedAt,
          gameId: 0x11_22_33_44n,
          rules: to,
          asset: ASSET,
          rakeBps: 0x0111,
          callGas: 1_000_000,
        });
      case "Malformed":
        return encodeEntry({ kind: "Forced", queuedAt, sender: to, body: nonZero(this.random, MAX_FORCED_BYTES) });
      default: {
        const { transaction, accounts } = this.misnamed(part.slice("Forced".length) as TransactionKind);
        const account = accounts[0] === undefined ? undefined : (this.tree.peek(accounts[0]) as LeafOf<"Account">);
        const signer = accounts[0] === undefined ? undefined : player(this.accounts.get(accounts[0]) as number);
        const sender = account === undefined ? to : (signer?.address ?? to);
        return encodeEntry({
          kind: "Forced",
          queuedAt,
          sender,
          body: forcedIn({ committedLeaf: (index) => this.tree.peek(index) }, transaction, account?.nonce),
        });
      }
    }
  }
}

/** Maximum length of a transaction in layer 1's queue. */
const MAX_FORCED_BYTES = 512;

export const TRANSACTION_KINDS = Object.keys(TRANSACTIONS) as readonly TransactionKind[];

const isTransaction = (part: Part): part is TransactionKind => part in TRANSACTIONS;

/** Charged meter of a part. */
export function meterOfPart(part: Part): number {
  if (isTransaction(part)) return METER[part];
  return meterOf(decodeEntry(new Maker(new Random(1), DOMAIN).entry(part)) as Entry);
}

/**
 * A segment of these parts, each the heaviest of its kind, over different leaves of a full tree. Entries come first.
 * @param free Number of unused indices; by default more than needed.
 * @param long Fields that name a running session instead of their own leaf; `at` does so for a single `SessionOpen`.
 */
export function heavySegment(
  parts: readonly Part[],
  seed = 1,
  domain = DOMAIN,
  free?: number,
  long: readonly string[] = [],
): HeavySegment {
  const maker = new Maker(new Random(seed), domain, long);
  if (free !== undefined) maker.tree.nextLeaf = TREE_CAPACITY - free;
  const entries = parts.flatMap((part) => (isTransaction(part) ? [] : [maker.entry(part)]));
  const transactions = parts.flatMap((part) => (isTransaction(part) ? [maker.signed(part)] : []));
  const plain = segmentOf(entries.length, ...transactions);
  const at = long.includes("at") ? maker.session(RUNNING, "garbage").index : undefined;
  const body = at === undefined ? plain : Uint8Array.of(0, ...placedAt(at, plain.subarray(1)));
  const { tree } = maker;
  const queue = 0x11_22_33_44n;
  const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(domain)));
  const context = contextOf({ queueTo: queue + BigInt(entries.length), digests });
  const { nextLeaf, gas } = tree;
  const entryAt = (number: bigint): Entry => decodeEntry(entries[Number(number - queue)] as Uint8Array) as Entry;
  const steps = executeSegment(tree, body, queue, entryAt, context);
  let step = steps.next();
  while (step.done !== true) step = steps.next(answerOf(step.value));
  const { indices, leaves, siblings, before, after } = tree.proof();
  return {
    before: { root: before, nextLeaf, queue, gas },
    after: { root: after, nextLeaf: tree.nextLeaf, queue: step.value.queue, gas: tree.gas },
    context,
    body,
    witness: { indices, leaves, siblings, entries },
    result: step.value,
    meter: parts.reduce((sum, part) => sum + meterOfPart(part), 0),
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
  const parts: Part[] = [];
  let meter = 0;
  for (const next of [part, ...then]) {
    const cost = meterOfPart(next);
    while (parts.length < MAX_IN_SEGMENT && meter + cost <= SEGMENT_METER) {
      parts.push(next);
      meter += cost;
    }
  }
  return parts;
}
