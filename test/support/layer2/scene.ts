import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { getBytes } from "ethers";
import { FORBIDDEN } from "../../../protocol/layer2/work";
import { NO_ADDRESS, RUNNING, type Leaf, type SessionLeaf } from "../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { encodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import {
  SCOPE,
  TRANSACTIONS,
  encodeSigned,
  type Transaction,
  type TransactionOf,
} from "../../../protocol/layer2/transactions/transactions";
import { same } from "../../../protocol/layer2/transition/authority";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { RESULT, type Result } from "../../../protocol/layer2/transition/result";
import { scripted } from "../contracts/gamesFixture";
import { NEVER, OPEN_TABLE, TIME, crypto, digests, forcedIn, sign } from "./ledger";
import { PLAYERS } from "./segmentGenerator";
import { Twins, type Comparison } from "./twins";

/** The player with account 1 and balance 2. */
export const ALICE = 0;
/** The player with account 3 and balance 4. */
export const BOB = 1;
/** The player with account 5 and balance 6. */
export const CAROL = 2;
/** A player without an account, who serves as a key. */
export const DORA = 3;
/** Another player without an account, who serves as a key. */
export const EMIL = 4;
/** The leaf of Alice's ten swords. */
export const SWORDS = 7;
/** The leaf of Bob's swords, which holds the maximum amount. */
export const MANY_SWORDS = 8;
/** The leaf of Carol's five swords. */
export const CAROLS_SWORDS = 9;
/** The leaf of an allowance of Alice. */
export const ALLOWANCE = 10;
/** The leaf of a game. */
export const GAME = 11;
/** The leaf of a market. */
export const MARKET = 12;
/** The first leaf that a test adds. */
export const NEXT = 13;
/** Id of the swords, with serial 7. */
export const SWORD = (1n << 128n) + 7n;
/** Balance of alice and of bob; carol has the maximum. */
export const FUNDS = 1_000n;
export const MOVE_SECONDS = 3_600;
export const LIFE_SECONDS = 360_000;
/** End of the first turn of a session that starts at `TIME`. */
export const DEADLINE = TIME + BigInt(MOVE_SECONDS);
/** A state of the scripted rules that is not over, and that a time-out does not change. */
export const NOTHING = scripted("nothing", "nothing", [10_000, 0]);
/** The entry that opens `MARKET`. */
export const LISTING = {
  kind: "ListItem",
  queuedAt: TIME,
  market: 0,
  id: 1n << 128n,
  asset: 0,
  royaltyBps: 1_000,
  feeBps: 250,
} as const;

export type Queued = Parameters<typeof encodeL1QueueEntry>[0];
/** A transaction, its expected result, and its signer unless that is the right one. */
export type Case = readonly [Transaction, Result, number?];

interface SegmentOptions {
  readonly entries?: readonly Queued[];
  /** Number of entries that the segment claims to consume; all if absent. */
  readonly wanted?: number;
  /** Seconds by which the batch's queue is behind its clock. */
  readonly lag?: bigint;
  /** Leaves that the witness has although the segment does not need them. */
  readonly surplus?: readonly number[];
  readonly startsForbidden?: boolean;
}

export const addressOf = (who: number): Uint8Array => PLAYERS[who]!.address;

/** A ledger that Solidity and TypeScript maintain together: both execute each segment, and must reach the same state. */
export class Scene {
  readonly ledger = new Ledger(crypto);
  time = TIME;
  halt = NO_HALT;
  private waiting: readonly Uint8Array[] = [];

  private constructor(readonly twins: Twins) {}

  static async open(): Promise<Scene> {
    const scene = new Scene(await loadFixture(Twins.deploy));
    const entries: readonly Queued[] = [
      ...[FUNDS, FUNDS, (1n << 128n) - 1n].map((amount, who) => depositOf(who, { amount })),
      ...[10n, (1n << 64n) - 1n, 5n].map((amount, who): Queued => {
        return { kind: "ItemDeposit", queuedAt: TIME, to: addressOf(who), account: 1 + 2 * who, id: SWORD, amount };
      }),
      { kind: "Allow", queuedAt: TIME, to: addressOf(ALICE), account: 1, id: SWORD, amount: 20n },
      scene.gameListing(1n),
      LISTING,
    ];
    expect(await scene.consume(...entries)).to.deep.equal(entries.map(() => RESULT.Applied));
    expect(scene.ledger.nextLeaf).to.equal(NEXT);
    return scene;
  }

  /** The entry that lists the scripted rules, with a rake of 5 %. */
  gameListing(gameId: bigint, asset = 0): Queued {
    const { rules } = this.twins.games[0]!;
    return { kind: "ListGame", queuedAt: TIME, gameId, rules, asset, rakeBps: 500, callGas: 1_000_000 };
  }

  /** Results of the entries and transactions of a segment. Entries that are left out wait. */
  async run(parts: readonly Uint8Array[], options: SegmentOptions = {}): Promise<readonly Result[]> {
    return (await this.compare(parts, options)).results;
  }

  /** Like `run`, but returns everything that is known about the segment. */
  async compare(parts: readonly Uint8Array[], options: SegmentOptions = {}): Promise<Comparison> {
    const { entries = [], wanted = entries.length, lag = 0n, surplus = [], startsForbidden = false } = options;
    const { time, twins, ledger } = this;
    const queued = [...this.waiting, ...entries.map((entry) => encodeL1QueueEntry(entry))];
    const times = { time, queueTime: time - lag, movesHalt: this.halt };
    const segment = { wanted, entries: queued, parts, ...times, leftBehind: 0, startsForbidden };
    const from = ledger.queue;
    const compared = await twins.execute(ledger, segment, { digests, crypto }, surplus);
    expect(compared.difference).to.equal(undefined);
    this.waiting = queued.slice(Number(ledger.queue - from));
    return compared;
  }

  consume(...entries: readonly Queued[]): Promise<readonly Result[]> {
    return this.run([], { entries });
  }

  /** A transaction with its signature, for the nonce that is `ahead` of the next one. */
  signed(transaction: Transaction, who = this.signerOf(transaction), ahead = 0n): Uint8Array {
    const nonce = (this.signing(transaction)?.nonce ?? 0n) + ahead;
    const { signed } = TRANSACTIONS[transaction.kind];
    return encodeSigned({
      transaction,
      signature: signed ? sign(PLAYERS[who]!.key, transaction, nonce, this.ledger) : undefined,
    });
  }

  async do(transaction: Transaction, who?: number): Promise<Result | undefined> {
    return (await this.run([this.signed(transaction, who)]))[0];
  }

  /** An entry of the transaction's signer, who expects the leaves as they are now. */
  forced(transaction: Transaction, queuedAt = this.time, lastNonce?: bigint): Queued {
    return this.queued(forcedIn(this.ledger, transaction, lastNonce), this.signerOf(transaction), queuedAt);
  }

  /** An entry with any bytes. */
  queued(body: Uint8Array, who: number, queuedAt = this.time): Queued {
    return { kind: "Forced", queuedAt, sender: addressOf(who), body };
  }

  /** Requires the expected result of each case; a refusal must change no leaf, and must make the state forbidden. */
  async expectAll(cases: readonly Case[]): Promise<void> {
    for (const [number, [transaction, expected, who]] of cases.entries()) {
      const { root } = this.ledger.state();
      const title = `case ${number}, ${transaction.kind}`;
      expect(await this.do(transaction, who), title).to.equal(expected);
      expect(this.ledger.work >= FORBIDDEN, title).to.equal(expected !== RESULT.Applied);
      if (expected !== RESULT.Applied) expect(this.ledger.state().root, title).to.deep.equal(root);
    }
  }

  /** Requires that each transaction is applied. */
  apply(...transactions: readonly Transaction[]): Promise<void> {
    return this.expectAll(transactions.map((transaction) => [transaction, RESULT.Applied]));
  }

  leaf<Kind extends Leaf["kind"]>(index: number, kind: Kind): Extract<Leaf, { readonly kind: Kind }> {
    const leaf = this.ledger.committedLeaf(index);
    if (leaf?.kind !== kind) throw new Error(`leaf ${index} is no ${kind}`);
    return leaf as Extract<Leaf, { readonly kind: Kind }>;
  }

  /** Balances of alice and bob. */
  amounts(): readonly bigint[] {
    return [2, 4].map((index) => this.leaf(index, "Balance").amount);
  }

  /** A running session of alice and bob; it starts with this state of the scripted rules. */
  async start(state = NOTHING, change: Change<"SessionOpen"> = {}): Promise<number> {
    const session = this.ledger.nextLeaf;
    await this.apply(openOf({ setup: getBytes(state), ...change }), joinOf({ session }));
    expect(this.leaf(session, "Session").phase).to.equal(RUNNING);
    return session;
  }

  /** Changes a session outside of the transition, in place of a hundred turns. */
  edit(session: number, change: Partial<SessionLeaf>): void {
    this.ledger.put(session, { ...this.leaf(session, "Session"), ...change });
    this.ledger.commit(this.ledger.queue);
  }

  private signing(transaction: Transaction) {
    return signingOf({ leaf: (index) => this.ledger.committedLeaf(index) }, transaction);
  }

  /** The player whose signature a transaction needs; alice if there is none. */
  private signerOf(transaction: Transaction): number {
    const needed = this.signing(transaction)?.address ?? NO_ADDRESS;
    return Math.max(
      ALICE,
      PLAYERS.findIndex(({ address }) => same(address, needed)),
    );
  }
}

type Change<Kind extends Transaction["kind"]> = Partial<TransactionOf<Kind>>;

/** A deposit of `FUNDS` into a new account. */
export function depositOf(who: number, change: { balance?: number; asset?: number; amount?: bigint } = {}): Queued {
  return { kind: "Deposit", queuedAt: TIME, to: addressOf(who), balance: 0, asset: 0, amount: FUNDS, ...change };
}

/** Alice pays 1 to bob. */
export function transferOf(change: Change<"Transfer"> = {}): Transaction {
  return { kind: "Transfer", from: 2, to: 4, amount: 1n, ...change };
}

/** Alice withdraws 1 to dora. */
export function withdrawalOf(change: Change<"Withdraw"> = {}): Transaction {
  return { kind: "Withdraw", from: 2, amount: 1n, receiver: addressOf(DORA), fee: 0n, fillDeadline: 0n, ...change };
}

/** Alice grants dora a key for all games in slot 1, with a budget of `FUNDS`. */
export function grantOf(change: Change<"GrantKey"> = {}): Transaction {
  const rights = { expiry: NEVER, scope: SCOPE.Games, gameId: 0n, asset: 0, budget: FUNDS };
  return { kind: "GrantKey", account: 1, slot: 1, key: addressOf(DORA), ...rights, ...change };
}

/** Alice opens a table of two for a stake of 100. */
export function openOf(change: Change<"SessionOpen"> = {}): Transaction {
  const terms = { stake: 100n, players: 2, moveSeconds: MOVE_SECONDS, lifeSeconds: LIFE_SECONDS };
  return { kind: "SessionOpen", balance: 2, game: GAME, ...terms, setup: getBytes(NOTHING), ...OPEN_TABLE, ...change };
}

/** Bob joins the session at `NEXT`. */
export function joinOf(change: Change<"SessionJoin"> = {}): Transaction {
  return { kind: "SessionJoin", session: NEXT, balance: 4, item: 0, validUntil: NEVER, ...change };
}

/** Alice leaves the session at `NEXT`. */
export function leaveOf(change: Change<"SessionLeave"> = {}): Transaction {
  return { kind: "SessionLeave", session: NEXT, balance: 2, ...change };
}

/** The first player of the session at `NEXT` moves to the state `NOTHING`. */
export function moveOf(change: Change<"SessionMove"> = {}): Transaction {
  return { kind: "SessionMove", session: NEXT, player: 0, move: getBytes(NOTHING), ...change };
}

export const timeOutOf = (session = NEXT): Transaction => ({ kind: "SessionTimeout", session });
export const settleOf = (session = NEXT): Transaction => ({ kind: "SessionSettle", session });

/** Alice offers three swords for 100 each. */
export function offerOf(change: Change<"ItemOffer"> = {}): Transaction {
  const terms = { amount: 3n, price: 100n, until: NEVER, buyer: NO_ADDRESS };
  return { kind: "ItemOffer", item: SWORDS, receive: 2, market: MARKET, ...terms, ...change };
}

/** Bob buys one of alice's swords for 100. */
export function buyOf(change: Change<"ItemBuy"> = {}): Transaction {
  return { kind: "ItemBuy", item: SWORDS, into: 0, amount: 1n, pay: 4, price: 100n, validUntil: NEVER, ...change };
}
