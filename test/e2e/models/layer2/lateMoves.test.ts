import { expect } from "chai";
import { RUNNING, type SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import {
  decodeL1QueueEntry,
  encodeL1QueueEntry,
  type L1QueueEntry,
} from "../../../../protocol/layer2/transactions/l1QueueEntries";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import type { Asking, RulesCall, RulesResult } from "../../../../protocol/layer2/transition/rulesCall";
import { applyL1QueueEntry, applyTransaction } from "../../../../protocol/layer2/transition/transition";
import { Timeouts } from "../../../../relayer/layer2/sequencer/intake/timeouts";
import { rejected } from "../../../../relayer/layer2/sequencer/rejections";
import { NEVER, OPEN_TABLE, TIME, contextOf, crypto, forcedIn, player } from "../../../support/layer2/ledger";
import { scaled } from "../../../support/operationCount";
import { Random } from "../../../support/random";

const HOUR = 3_600n;
/** The documented length of a turn with extra time, by the table's `moveSeconds`. */
const GUARANTEED_SECONDS: Readonly<Record<number, bigint>> = { 60: 9n * HOUR + 51n * 60n, 3_600: 5n * HOUR };
/** The most that the clock advances between two rounds while the sequencer is available. */
const STEP_SECONDS = 400n;
const MOVES = 12;
const SEEDS = scaled(200, 4_000);

/** Each move names the next seat, so a seat can move twice in a row. State: seat, number of moves, has lost on time. */
function callRules(call: RulesCall): RulesResult {
  if (call.call === "start") return { state: Uint8Array.of(0, 0, 0) };
  const [seat = 0, moves = 0, hasLost] = call.state;
  if (call.call === "expire") return { state: Uint8Array.of(seat, moves, 1) };
  if (call.call === "play") return { state: Uint8Array.of(call.move[0] ?? 0, moves + 1, 0) };
  const shareBps = Array.from({ length: call.players }, (_, each) => (each === 0 ? 10_000n : 0n));
  return { over: hasLost === 1 || moves === MOVES, shareBps };
}

function drive(steps: Asking<Result>): boolean {
  let step = steps.next();
  while (step.done !== true) step = steps.next(callRules(step.value));
  return step.value === RESULT.Applied;
}

/** One table in the real state transition and the sequencer's real timeouts, next to a model of who has been waiting. */
class Table {
  now = TIME;
  /** The seats that have not moved since another seat's late move. */
  readonly waiting = new Set<number>();
  /** When the latest move was made. */
  turnBegan = TIME;
  /** The first end of the extra time that the sequencer reported for this turn. */
  promised: bigint | undefined;
  /** Set once a timeout has decided the game. */
  loser: number | undefined;
  timeouts: Timeouts;
  private readonly ledger = new Ledger(crypto);
  private readonly history: SessionLeaf[] = [];
  private readonly session: number;
  private monotonic = 0;
  private queue = 0n;

  constructor(
    readonly players: number,
    readonly moveSeconds: number,
  ) {
    this.timeouts = this.newTimeouts();
    for (let seat = 0; seat < players; seat++) {
      this.consume({ kind: "Deposit", queuedAt: TIME, to: player(seat).address, balance: 0, asset: 0, amount: 1n });
    }
    const listing = { gameId: 1n, rules: player(9).address, asset: 0, rakeBps: 0, callGas: 10_000 };
    this.consume({ kind: "ListGame", queuedAt: TIME, ...listing });
    const game = 2 * players + 1;
    const session = game + 1;
    this.session = session;
    const terms = { stake: 1n, players, moveSeconds, lifeSeconds: 100 * moveSeconds, setup: new Uint8Array() };
    this.force(0, { kind: "SessionOpen", balance: 2, game, ...OPEN_TABLE, ...terms });
    for (let seat = 1; seat < players; seat++) {
      this.force(seat, { kind: "SessionJoin", session, balance: 2 * seat + 2, item: 0, validUntil: NEVER });
    }
    expect(this.leaf?.phase).to.equal(RUNNING);
  }

  /** The session, until it is paid out. */
  get leaf(): SessionLeaf | undefined {
    const leaf = this.ledger.leaf(this.session);
    return leaf?.kind === "Session" ? leaf : undefined;
  }

  private get context() {
    return contextOf({ time: this.now, queueTime: this.now, queueTo: this.queue });
  }

  pass(seconds: bigint, isOutage: boolean): void {
    this.now += seconds;
    // However far the clock moves, a second between two rounds is no outage.
    this.monotonic += isOutage ? 60_000 : 1_000;
  }

  move(next: number): void {
    const { state, deadline, extensions } = this.leaf as SessionLeaf;
    const seat = state[0] ?? 0;
    this.force(seat, { kind: "SessionMove", session: this.session, player: seat, move: Uint8Array.of(next) });
    if (extensions > 0 || this.now > deadline + 30n) {
      for (let other = 0; other < this.players; other++) this.waiting.add(other);
    }
    this.waiting.delete(seat);
    this.turnBegan = this.now;
    this.promised = this.timeouts.extraTimeUntil(this.session);
  }

  /** A player submits a timeout to the sequencer, or forces it through layer 1. */
  claimTimeout(isForced: boolean): void {
    const transaction = { kind: "SessionTimeout", session: this.session } as const;
    if (isForced) this.force(0, transaction);
    else this.submit(transaction);
  }

  round(): Promise<void> {
    return this.timeouts.round(this.context, async (transaction) => {
      if (!this.submit(transaction)) return { hash: undefined, rejected: rejected("RULES_REJECTED") };
      const hash = new Uint8Array();
      const place = { batch: 0n, segment: 0, position: 0 };
      return { hash, receipt: { hash, kind: transaction.kind, place, nonce: undefined, leaves: [] } };
    });
  }

  /** Replaces the sequencer with one that replays the log, from its start or from a checkpoint. */
  restart(random: Random, hasCheckpoint: boolean): void {
    this.timeouts = this.newTimeouts();
    const replayed = this.history.slice(hasCheckpoint ? random.below(this.history.length) : 0);
    for (const [at, after] of replayed.entries()) {
      this.timeouts.update([{ index: this.session, after }], hasCheckpoint && at === 0);
    }
  }

  private newTimeouts(): Timeouts {
    return new Timeouts((index) => this.ledger.leaf(index), { monotonic: () => this.monotonic, now: () => 0 }, 1_000);
  }

  private submit(transaction: Transaction): boolean {
    const { ledger: view, context, queue } = this;
    if (transaction.kind === "SessionTimeout" && !this.timeouts.allows(this.session, context)) return false;
    const step = { view, transaction, signature: undefined, clock: this.now, queue, context };
    const isApplied = drive(applyTransaction(step));
    this.record();
    return isApplied;
  }

  private force(seat: number, transaction: Transaction): void {
    const body = forcedIn({ committedLeaf: (index) => this.ledger.leaf(index) }, transaction);
    this.consume({ kind: "Forced", queuedAt: this.now, sender: player(seat).address, body });
    this.record();
  }

  private consume(entry: Parameters<typeof encodeL1QueueEntry>[0]): void {
    const decoded = decodeL1QueueEntry(encodeL1QueueEntry(entry)) as L1QueueEntry;
    this.queue += 1n;
    drive(applyL1QueueEntry(this.ledger, decoded, this.queue, this.context));
  }

  private record(): void {
    const { leaf } = this;
    this.timeouts.update([{ index: this.session, after: leaf }]);
    if (leaf?.phase !== RUNNING) return;
    this.history.push(leaf);
    if (leaf.state[2] === 1) this.loser = leaf.state[0];
  }
}

/** Plays one game with random outages, restarts and timeout claims, in which players sometimes leave for good. */
async function play(random: Random): Promise<"finished" | "lost after extra time" | "lost"> {
  const table = new Table(2 + random.below(3), random.pick([60, 3_600]));
  const guaranteed = GUARANTEED_SECONDS[table.moveSeconds] as bigint;
  const chance = (oneIn: number): boolean => random.below(oneIn) === 0;
  const forces = chance(2);
  let hasLeft = false;
  let hasUsedCheckpoint = false;
  /** The latest move or end of an outage. */
  let disturbedAt = table.now;
  await table.round();
  while (table.leaf !== undefined && table.loser === undefined) {
    const isOutage = !hasLeft && chance(6);
    const seconds = isOutage ? [50n, 200n, 1_000n, 3n * HOUR, 48n * HOUR] : [5n, 20n, hasLeft ? STEP_SECONDS : 40n];
    table.pass(random.pick(seconds), isOutage);
    const isRestarted = isOutage && chance(2);
    const hasCheckpoint = isRestarted && chance(2);
    if (isRestarted) table.restart(random, hasCheckpoint);
    hasUsedCheckpoint ||= hasCheckpoint;
    if (isOutage) disturbedAt = table.now;
    if (!hasLeft && table.leaf.state[1] !== MOVES && chance(2)) {
      table.move(random.below(table.players));
      disturbedAt = table.now;
      hasLeft = chance(5);
    }
    table.claimTimeout(forces && chance(2));
    await table.round();
    if (!hasLeft) continue;
    const hasExtraTime = table.waiting.size > 0 || hasUsedCheckpoint;
    // Each of the three restarts can be one step late, which lengthens the restarted turn by two more steps.
    const longest = hasExtraTime ? guaranteed + 12n * STEP_SECONDS : BigInt(table.moveSeconds) + 2n * STEP_SECONDS;
    expect(table.now - disturbedAt, "the time for which a player who has left delays the game").to.be.at.most(longest);
  }
  if (table.loser === undefined) return "finished";
  if (!table.waiting.has(table.loser)) return "lost";
  expect(table.now - table.turnBegan, "the turn of a player who was kept waiting").to.be.above(guaranteed);
  expect(table.now, "the time of the loss").to.be.above(table.promised ?? NEVER);
  return "lost after extra time";
}

describe("Sequencer timeouts: simulation with outages, late moves, restarts and forced timeouts", () => {
  it("times out a player who was kept waiting only after the guaranteed time, and ends every abandoned game in time [SEQ-12]", async () => {
    const endings = new Set<string>();
    for (let seed = 1; seed <= SEEDS; seed++) {
      const ending = await play(new Random(seed)).catch((cause: unknown) => {
        throw new Error(`seed ${seed}: ${String(cause)}`, { cause });
      });
      endings.add(ending);
    }
    expect([...endings]).to.have.members(["finished", "lost after extra time", "lost"]);
  });
});
