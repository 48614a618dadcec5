import { expect } from "chai";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { RUNNING, type LeafOf, type SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import {
  decodeL1QueueEntry,
  encodeL1QueueEntry,
  forcedBytes,
  type L1QueueEntry,
} from "../../../../protocol/layer2/transactions/l1QueueEntries";
import { leafContextOf } from "../../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../../protocol/layer2/transactions/signing";
import {
  SCOPE,
  contextHashOf,
  encodeSigned,
  type SignedTransaction,
  type Transaction,
} from "../../../../protocol/layer2/transactions/transactions";
import { same, type BatchContext } from "../../../../protocol/layer2/transition/authority";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import type { Asking, RulesResult, RulesCall } from "../../../../protocol/layer2/transition/rulesCall";
import { applyL1QueueEntry, applyTransaction } from "../../../../protocol/layer2/transition/transition";
import { MAX_EXTENSIONS } from "../../../../protocol/layer2/transition/turns";
import { Timeouts } from "../../../../relayer/layer2/sequencer/intake/timeouts";
import { rejected } from "../../../../relayer/layer2/sequencer/rejections";
import { OPEN_TABLE, NEVER, TIME, contextOf, crypto as realCrypto, digests } from "../../../support/layer2/ledger";
import { Random } from "../../../support/random";

const MINUTE = 60n;
const HOUR = 3_600n;
const DAY = 86_400n;
/** `Rollup.MAX_CLOCK_LAG`. */
const CLOCK_LAG = 15n * MINUTE;
/** The rollup's `MAX_FORCED`, made small so that the queue is often behind. */
const MAX_FORCED = 8;
const SEEDS = 30;

const address = (byte: number): Uint8Array => new Uint8Array(20).fill(byte);
const [PLAYER, OPPONENT, STRANGER, DEVICE, STOLEN] = [1, 2, 3, 4, 5].map(address) as [
  Uint8Array,
  Uint8Array,
  Uint8Array,
  Uint8Array,
  Uint8Array,
];
/** The leaf of the player's account. Each owner has an account, followed by a balance. */
const ACCOUNT = 1;
/** The leaf of the player's balance. */
const BALANCE = 2;
/** The leaf of the opponent's balance. */
const OPPONENTS = 4;
/** The leaf of the stranger's balance. */
const STRANGERS = 6;
/** The leaf of the game. */
const GAME = 7;
const DEVICE_SLOT = 1;
const STOLEN_SLOT = 2;
const FUNDS = 10_000n;
const WAGER = 1_000n;
const BUDGET = 30n;
const TABLES = 3;

/** A signature is its signer's address and the digest: only `World.sign` makes one, and anyone can copy it. */
const crypto: LedgerCrypto = {
  keccak256: realCrypto.keccak256,
  recover: (digest, signature) => (same(signature.subarray(20, 52), digest) ? signature.subarray(0, 20) : undefined),
};

/** Moves of a game. */
const LENGTH = 8;
const NOBODY = 2;

/**
 * Rules in which the seat that the setup names wins after `LENGTH` moves, unless a player misses a turn or makes a move
 * that was meant for another one. State: moves so far, the favoured seat, the winner.
 */
function callRules(call: RulesCall): RulesResult {
  if (call.call === "start") return { state: Uint8Array.of(0, call.setup[0] ?? 0, NOBODY) };
  const [moves, favoured, winner] = [...call.state] as [number, number, number];
  if (call.call === "outcome") {
    return { over: winner !== NOBODY, shareBps: winner === 0 ? [10_000n, 0n] : [0n, 10_000n] };
  }
  if (winner !== NOBODY || (call.call === "play" && call.player !== moves % 2)) return undefined;
  if (call.call === "expire" || call.move[0] !== moves) {
    return { state: Uint8Array.of(moves, favoured, 1 - (moves % 2)) };
  }
  return { state: Uint8Array.of(moves + 1, favoured, moves + 1 === LENGTH ? favoured : NOBODY) };
}

const hasTurn = ({ phase, state }: SessionLeaf, seat: number): boolean =>
  phase === RUNNING && state[2] === NOBODY && (state[0] ?? 0) % 2 === seat;

const moveAt = (session: number, { state }: SessionLeaf, player: number): Transaction => ({
  kind: "SessionMove",
  session,
  player,
  move: state.slice(0, 1),
});

/** The ledger with layer 1's queue and clock, and the parties that attack the player in every run. */
class World {
  readonly ledger = new Ledger(crypto);
  now = TIME;
  /** Context of the latest batch. */
  batch: BatchContext = contextOf({ crypto });
  readonly queue: L1QueueEntry[] = [];
  /** Every signature that anyone has made. */
  readonly signatures: SignedTransaction[] = [];
  /** Openings of the player's own tables that have started. */
  readonly started = new Set<bigint>();
  /** The most that a turn of each seat was given again. */
  readonly extensions: [number, number] = [0, 0];
  private consumed = 0n;

  constructor(readonly random: Random) {
    for (const to of [PLAYER, OPPONENT, STRANGER]) {
      this.queue.push({ kind: "Deposit", queuedAt: TIME, to, balance: 0, asset: 0, amount: FUNDS });
    }
    const game = { gameId: 1n, rules: address(9), asset: 0, rakeBps: 0, callGas: 10_000 };
    this.queue.push({ kind: "ListGame", queuedAt: TIME, ...game });
    this.begin(TIME, TIME, this.queue.length);
    this.consume();
    const grant = { kind: "GrantKey", account: ACCOUNT, gameId: 0n, asset: 0, scope: SCOPE.Games } as const;
    // The device's key expires while its games still run.
    this.apply(this.sign(PLAYER, { ...grant, slot: DEVICE_SLOT, key: DEVICE, expiry: TIME + DAY, budget: FUNDS }));
    const scope = SCOPE.Games | SCOPE.Transfers;
    this.apply(this.sign(PLAYER, { ...grant, slot: STOLEN_SLOT, key: STOLEN, scope, expiry: NEVER, budget: BUDGET }));
  }

  get sessions(): readonly (readonly [number, SessionLeaf])[] {
    return Array.from({ length: this.ledger.nextLeaf }, (_, index) => index).flatMap((index) => {
      const leaf = this.ledger.leaf(index);
      return leaf?.kind === "Session" ? [[index, leaf] as const] : [];
    });
  }

  /** The tables that the player opened itself. */
  get tables(): World["sessions"] {
    return this.sessions.filter(([, { seats }]) => same(seats[0]?.key ?? STRANGER, DEVICE));
  }

  get funds(): bigint {
    return (this.ledger.leaf(BALANCE) as LeafOf<"Balance">).amount;
  }

  chance(oneIn: number): boolean {
    return this.random.below(oneIn) === 0;
  }

  sign(signer: Uint8Array, transaction: Transaction): SignedTransaction {
    const signing = signingOf(this.ledger, transaction);
    const leafContext = leafContextOf(this.ledger, transaction);
    const signature = new Uint8Array(64);
    if (signing && leafContext) signature.set([...signer, ...digests.digest(transaction, leafContext, signing)]);
    this.signatures.push({ transaction, signature });
    return { transaction, signature };
  }

  force(body: Uint8Array, sender = STRANGER): void {
    this.queue.push(
      decodeL1QueueEntry(encodeL1QueueEntry({ kind: "Forced", queuedAt: this.now, sender, body })) as L1QueueEntry,
    );
  }

  /** Opens a batch that will consume the first `entries` of the queue. */
  begin(time: bigint, queueTime: bigint, entries: number): void {
    this.batch = { ...this.batch, time, queueTime, queueTo: this.consumed + BigInt(entries) };
  }

  consume(): void {
    for (const entry of this.queue.splice(0, Number(this.batch.queueTo - this.consumed))) {
      this.drive(applyL1QueueEntry(this.ledger, entry, ++this.consumed, this.batch));
    }
  }

  apply({ transaction, signature }: SignedTransaction): Result {
    const { ledger: view, batch: context, consumed: queue } = this;
    return this.drive(applyTransaction({ view, transaction, signature, clock: context.time, queue, context }));
  }

  /** The player signs an opening for its opponent. */
  opening(moveSeconds: number): SignedTransaction {
    const terms = { stake: WAGER, players: 2, moveSeconds, lifeSeconds: 100 * moveSeconds, setup: Uint8Array.of(0) };
    const seats = { ...OPEN_TABLE, guests: OPPONENT, startBy: this.now + HOUR };
    return this.sign(DEVICE, {
      kind: "SessionOpen",
      signerSlot: DEVICE_SLOT,
      balance: BALANCE,
      game: GAME,
      ...terms,
      ...seats,
    });
  }

  /** Transactions that the opponent, the stranger and the thief of a key would like to have executed now. */
  attacks(): readonly SignedTransaction[] {
    const found = this.chance(3) ? [this.random.pick(this.signatures), this.theft()] : [];
    for (const [session, leaf] of this.sessions) {
      const join = { kind: "SessionJoin", session, item: 0, validUntil: NEVER } as const;
      if (leaf.phase !== RUNNING) found.push(this.sign(STRANGER, { ...join, balance: STRANGERS }));
      if (leaf.phase !== RUNNING && this.chance(4)) found.push(this.sign(OPPONENT, { ...join, balance: OPPONENTS }));
      // At every third table the opponent stops playing.
      const isGone = leaf.opening % 3n === 0n && leaf.state[0] === 3;
      if (hasTurn(leaf, 1) && !isGone && this.chance(6)) found.push(this.sign(OPPONENT, moveAt(session, leaf, 1)));
      if (hasTurn(leaf, 0)) found.push({ transaction: { kind: "SessionTimeout", session }, signature: undefined });
    }
    return found;
  }

  /** Some of the attacks go through layer 1. */
  forceAttacks(): void {
    for (const attack of this.attacks()) if (this.chance(2)) this.force(encodeSigned(attack));
    const { transaction } = this.theft();
    const leafContext = leafContextOf(this.ledger, transaction);
    const contextHash = leafContext && contextHashOf(crypto, transaction.kind, leafContext);
    this.force(forcedBytes(transaction, this.random.pick([undefined, 1_000n]), contextHash), STOLEN);
  }

  private theft(): SignedTransaction {
    const { random } = this;
    const amount = random.pick([0n, 1n, 7n, BUDGET, WAGER]);
    const [session = 0] = this.sessions.length === 0 ? [] : random.pick(this.sessions);
    const terms = {
      players: 2,
      moveSeconds: 3_600,
      lifeSeconds: 360_000,
      setup: Uint8Array.of(1),
      startBy: this.now + HOUR,
    };
    const rights = { key: STOLEN, expiry: NEVER, scope: SCOPE.Transfers, gameId: 0n, asset: 0, budget: FUNDS };
    const transaction = random.pick<Transaction>([
      { kind: "Transfer", from: BALANCE, to: STRANGERS, amount },
      { kind: "SessionOpen", balance: BALANCE, game: GAME, stake: amount + 1n, ...OPEN_TABLE, ...terms },
      { kind: "SessionJoin", session, balance: BALANCE, item: 0, validUntil: NEVER },
      { kind: "SessionMove", session, player: 0, move: Uint8Array.of(99) },
      { kind: "SessionLeave", session, balance: BALANCE },
      { kind: "GiveSeat", session, player: 0, slot: STOLEN_SLOT },
      { kind: "RevokeKey", account: ACCOUNT, slot: DEVICE_SLOT },
      { kind: "GrantKey", account: ACCOUNT, slot: STOLEN_SLOT, ...rights },
      { kind: "ChangeOwner", account: ACCOUNT, to: STRANGER },
      { kind: "Withdraw", from: BALANCE, amount, receiver: STRANGER, fee: 0n, fillDeadline: 0n },
    ]);
    return this.sign(STOLEN, { ...transaction, signerSlot: random.pick([STOLEN_SLOT, STOLEN_SLOT, DEVICE_SLOT, 0]) });
  }

  private drive(steps: Asking<Result>): Result {
    let step = steps.next();
    while (step.done !== true) step = steps.next(callRules(step.value));
    if (step.value !== RESULT.Applied) return step.value;
    for (const [, table] of this.tables.filter(([, { phase }]) => phase === RUNNING)) {
      const seat = hasTurn(table, 0) ? 0 : 1;
      this.extensions[seat] = Math.max(this.extensions[seat], table.extensions);
      if (this.started.has(table.opening)) continue;
      this.started.add(table.opening);
      expect(this.now <= table.startBy + CLOCK_LAG, "the player is still there when its table starts").to.equal(true);
      expect(table.seats[1]?.balance, "only its guest sits down").to.equal(OPPONENTS);
    }
    return step.value;
  }
}

/** The player's moves that wait to be sent, by table and position. */
class Plans {
  private readonly planned = new Map<string, { readonly at: bigint; readonly signed: SignedTransaction } | undefined>();

  constructor(private readonly world: World) {}

  /** Signs a move wherever the player has a new turn. */
  plan(when: (table: SessionLeaf) => bigint): void {
    for (const [session, table] of this.world.tables) {
      const key = `${table.opening} ${table.state[0]}`;
      if (!hasTurn(table, 0) || this.planned.has(key)) continue;
      const signed = this.world.sign(DEVICE, { ...moveAt(session, table, 0), signerSlot: DEVICE_SLOT });
      // Nobody knows the move before it is sent.
      this.world.signatures.pop();
      this.planned.set(key, { at: when(table), signed });
    }
  }

  /** Takes the moves whose time has come. */
  due(): readonly SignedTransaction[] {
    return [...this.planned].flatMap(([key, move]) => {
      if (move === undefined || move.at > this.world.now) return [];
      this.planned.set(key, undefined);
      this.world.signatures.push(move.signed);
      return [move.signed];
    });
  }
}

/** Posts any batch that layer 1 accepts, with the attacks and without the player's moves. */
function postHostile(world: World): void {
  const { now, queue, random } = world;
  const lagging = now - CLOCK_LAG > world.batch.time ? now - CLOCK_LAG : world.batch.time;
  const time = random.pick([lagging, now]);
  const due = Math.min(MAX_FORCED, queue.filter(({ queuedAt }) => queuedAt + HOUR <= now).length);
  const entries = world.chance(6) ? queue.length : due;
  const left = queue[entries]?.queuedAt;
  world.begin(time, left !== undefined && left <= time ? left - 1n : time, entries);
  for (const attack of world.attacks()) world.apply(attack);
  world.consume();
  for (const attack of world.attacks()) world.apply(attack);
}

/** A player who only forces, against a sequencer that works for the opponent and stops for up to two days. */
function playAgainstSequencer(world: World): void {
  const plans = new Plans(world);
  const { random } = world;
  let downUntil = 0n;
  let opened = 0;
  for (; opened < TABLES || world.tables.length > 0; world.now += MINUTE) {
    if (world.now > TIME + 90n * DAY) expect.fail("a table never ends");
    for (const move of plans.due()) world.force(encodeSigned(move));
    if (world.chance(world.now < downUntil ? 300 : 60)) world.forceAttacks();
    if (world.now % (world.now < downUntil ? DAY : HOUR) === 0n) forceEnds(world);
    if (world.now < downUntil || !world.chance(8)) continue;
    postHostile(world);
    // The sequencer keeps some openings for later.
    if (opened < TABLES && ++opened > 0) {
      const opening = world.opening(3_600);
      if (!world.chance(4)) world.apply(opening);
    }
    // A follower may be 30 minutes behind; 14 more pass until the move is in the queue.
    plans.plan(() => world.now + BigInt(random.pick([1, 44, random.below(45)])) * MINUTE);
    if (world.chance(25)) downUntil = world.now + random.pick([2n * MINUTE, 76n * MINUTE, 5n * HOUR, 2n * DAY]);
  }
}

/** The player forces what ends its tables: time-outs of the opponent, and payment. */
function forceEnds(world: World): void {
  for (const [session, table] of world.tables) {
    if (!hasTurn(table, 0)) world.force(forcedBytes({ kind: "SessionTimeout", session }));
  }
}

/** A player who never forces, with the project's own time-outs in a sequencer that stops for up to two days. */
async function playThroughOutages(world: World): Promise<void> {
  const plans = new Plans(world);
  const { random, ledger } = world;
  let downUntil = 0n;
  let upUntil = 0n;
  let opened = 0;
  let monotonic = 0;
  const timeouts = new Timeouts((index) => ledger.leaf(index), { monotonic: () => monotonic, now: () => 0 }, 1_000);
  const submit = (signed: SignedTransaction): boolean => {
    const { transaction } = signed;
    timeouts.update(Array.from({ length: ledger.nextLeaf }, (_, index) => ({ index, after: ledger.leaf(index) })));
    if (transaction.kind === "SessionTimeout" && !timeouts.allows(transaction.session, world.batch)) return false;
    return world.apply(signed) === RESULT.Applied;
  };
  for (; opened < TABLES || world.tables.length > 0; world.now += MINUTE) {
    if (world.now > TIME + 90n * DAY) expect.fail("a table never ends");
    const isDown = world.now < downUntil;
    // A minute of the model stands for a second's round, unless the sequencer is down.
    monotonic += isDown ? 60_000 : 1_000;
    if (world.chance(isDown ? 40 : 20)) world.forceAttacks();
    if (isDown) continue;
    world.begin(world.now, world.now - 1n, world.queue.length);
    world.consume();
    for (const attack of world.attacks()) submit(attack);
    await timeouts.round(world.batch, async (transaction) => {
      const place = { batch: 0n, segment: 0, position: 0 };
      const receipt = { hash: new Uint8Array(), kind: transaction.kind, place, nonce: undefined, leaves: [] };
      const isApplied = submit({ transaction, signature: undefined });
      return { hash: undefined, ...(isApplied ? { receipt } : { rejected: rejected("RULES_REJECTED") }) };
    });
    // After an outage the player needs a minute to send its move again.
    if (world.now > downUntil) for (const move of plans.due()) expect(submit(move), "the move is taken").to.equal(true);
    if (opened < TABLES && ++opened > 0) submit(world.opening(random.pick([120, 3_600, 3_600])));
    plans.plan(({ deadline }) => random.pick([deadline, world.now + MINUTE]));
    if (world.now < upUntil || !world.chance(30)) continue;
    downUntil = world.now + random.pick([3n * MINUTE, 16n * MINUTE, 61n * MINUTE, 76n * MINUTE, 2n * DAY]);
    upUntil = downUntil + 2n * MINUTE;
  }
}

/** Runs a model for each seed; the player must have won every table that started, less the stolen key's budget. */
async function holdsFor(play: (world: World) => void | Promise<void>) {
  const seen = { started: 0, stolen: 0n, extensions: [0, 0] };
  for (let seed = 1; seed <= SEEDS; seed++) {
    const world = new World(new Random(seed));
    await play(world);
    const stolen = FUNDS + WAGER * BigInt(world.started.size) - world.funds;
    expect(Number(stolen), `seed ${seed}`).to.be.at.most(Number(BUDGET));
    seen.started += world.started.size;
    seen.stolen = stolen > seen.stolen ? stolen : seen.stolen;
    seen.extensions = seen.extensions.map((max, seat) => Math.max(max, world.extensions[seat] ?? 0));
  }
  expect(seen.started, "tables that started").to.be.above(SEEDS);
  expect(seen.stolen, "the most that was stolen").to.equal(BUDGET);
  return seen;
}

describe("Rollup wagers: simulation with a cheating opponent, an attacker and a stolen session key", () => {
  it("costs a player who wins every game at most the stolen key's budget under a malicious sequencer, if moves are forced via L1 [ROLLUP-11, ROLLUP-12]", async () => {
    const { extensions } = await holdsFor(playAgainstSequencer);
    expect(extensions[1], "the sequencer has put the opponent's time-out off").to.equal(MAX_EXTENSIONS);
  });

  it("costs a player who wins every game at most the stolen key's budget despite sequencer outages, if the player moves on time [ROLLUP-11, SEQ-8]", async () => {
    const { extensions } = await holdsFor(playThroughOutages);
    expect(extensions[0], "an outage has covered the player's deadline").to.be.above(0);
  });
});
