import { inspect } from "node:util";
import { getBytes } from "ethers";
import { WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";
import { FREE_SEAT, RUNNING, type Leaf, type LeafOf, type SessionLeaf } from "../../../protocol/layer2/ledger/leaves";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import {
  encodeTransaction,
  type Transaction,
  type TransactionOf,
} from "../../../protocol/layer2/transactions/transactions";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { sequencerOf } from "../../../relayer/app/loadConfig";
import { sequencerSchema } from "../../../relayer/config/sequencerSchema";
import { ROUND_MS } from "../../../relayer/layer2/sequencer/intake/timeouts";
import type { SubmissionResult } from "../../../relayer/layer2/sequencer/intake/intake";
import type { Clock } from "../../../runtime/ports";
import { systemClock } from "../../../runtime/systemClock";
import type { GasMeter } from "../../../sdk/rules/rules";
import { until } from "../until";
import { NEVER, OPEN_TABLE, digests, player } from "./ledger";
import {
  MemoryChain,
  OPTIONS,
  balanceOf,
  fund,
  joined,
  newDirectory,
  start,
  listGame,
  type Running,
  type StartOptions,
} from "./sequencer";
import { signCompact } from "../signCompact";

export const GAME_ID = 1n;
/** The configuration of a sequencer whose operator has set nothing. */
export const DEFAULTS = sequencerOf(sequencerSchema.parse({}), ".");
/** The terms of a live network. */
export const LIVE_WORK = { rates: WORK_RATES, challengeSeconds: 604_800n };
/** Limits under which a batch is sealed as soon as the scene's clock moves. */
export const SCENE_LIMITS = { ...OPTIONS.limits, ageMs: 1, ageBehindMs: 1, emptyAgeMs: 1 };

const NOTHING = new Uint8Array();
const EXPIRED = 255;
/** Longest step of the clock that is no outage. */
const STEP_SECONDS = 10;

type Opening = TransactionOf<"SessionOpen">;

export function gameLeaf(callGas: number): LeafOf<"Game"> {
  return { kind: "Game", gameId: GAME_ID, rules: NOTHING, asset: 0, rakeBps: 0, callGas, fees: 0n, retired: 0 };
}

/** A table with turns of a minute, and both seats taken by one balance. */
export function runningSession(game: number, balance = 0): SessionLeaf {
  const seat = { ...FREE_SEAT, balance };
  return {
    kind: "Session",
    game,
    stake: 0n,
    players: 2,
    joined: 2,
    phase: RUNNING,
    moveSeconds: 60,
    lifeSeconds: 6_000,
    deadline: 60n,
    endsBy: NEVER,
    opening: 1n,
    startBy: 0n,
    extensions: 0,
    seats: [seat, seat],
    state: NOTHING,
    guests: NOTHING,
    items: [],
  };
}

/** Rules that count moves and refuse an empty one; a time-out ends the game for the second player. */
export function counting(call: RulesCall): RulesResult {
  if (call.call === "outcome") return { over: call.state[0] === EXPIRED, shareBps: [0n, 10_000n] };
  if (call.call !== "play") return { state: Uint8Array.of(call.call === "start" ? 0 : EXPIRED) };
  return call.move.length === 0 ? undefined : { state: Uint8Array.of(((call.state[0] ?? 0) + 1) % EXPIRED) };
}

/** The same rules, except that every move uses all of its gas. */
export function burning(call: RulesCall, meter: GasMeter): RulesResult {
  if (call.call === "play") meter.used += BigInt(call.callGas);
  return counting(call);
}

const codeOf = (result: SubmissionResult): string => ("rejected" in result ? result.rejected.code : "taken");

/** Counts equal words. */
export function tally(words: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const word of words) counts[word] = (counts[word] ?? 0) + 1;
  return counts;
}

/** A chain whose time passes only by a test's clock. */
class SceneChain extends MemoryChain {
  override terms = LIVE_WORK;
  milliseconds = 1_000 * Math.ceil(Date.now() / 1_000);
  readonly polls = { queue: 0, work: 0 };

  override get time(): bigint {
    return BigInt(Math.floor(this.milliseconds / 1_000)) + this.ahead;
  }

  override queue(from: bigint, limit: number): ReturnType<MemoryChain["queue"]> {
    this.polls.queue += 1;
    return super.queue(from, limit);
  }

  override work(): ReturnType<MemoryChain["work"]> {
    this.polls.work += 1;
    return super.work();
  }
}

/** A sequencer with default quotas, live rates, funded players and one game, on a clock that the test moves. */
export class SequencerScene {
  readonly chain = new SceneChain();
  readonly clock: Clock = {
    now: () => this.chain.milliseconds,
    monotonic: () => this.chain.milliseconds,
    sleep: (milliseconds, signal) => {
      if (milliseconds === ROUND_MS) this.rounds += 1;
      return systemClock.sleep(1, signal);
    },
  };
  running!: Running;
  private readonly directory = newDirectory();
  private rounds = 0;

  /** @param game Leaf of the game. */
  constructor(
    readonly game: number,
    private readonly options: StartOptions,
  ) {}

  static async open(funded: number, options: StartOptions = {}, callGas = 60_000): Promise<SequencerScene> {
    const scene = new SequencerScene(2 * funded + 1, options);
    fund(scene.chain, funded);
    listGame(scene.chain, callGas);
    await scene.start();
    await scene.reaches(scene.game, { kind: "Game" });
    return scene;
  }

  /** The options with which the sequencer starts. */
  get startOptions(): StartOptions {
    return {
      clock: this.clock,
      callRules: counting,
      work: LIVE_WORK,
      quotas: DEFAULTS.quotas,
      pollMs: 1,
      limits: SCENE_LIMITS,
      ...this.options,
    };
  }

  /** Starts the sequencer, also after `stop`. */
  async start(changes: StartOptions = {}): Promise<void> {
    this.running = await start(this.chain, this.directory, { ...this.startOptions, ...changes });
  }

  stop(): Promise<void> {
    return this.running.stop();
  }

  readonly leaf = (index: number): Leaf | undefined => this.running.sequencer.state?.leaf(index);

  /** Waits until a leaf has these values. */
  async reaches(index: number, values: object): Promise<void> {
    const hasValues = (): boolean =>
      Object.entries(values).every(([name, value]) => Reflect.get(this.leaf(index) ?? {}, name) === value);
    await until(`leaf ${index} has ${inspect(values)}`, hasValues, { details: () => inspect(this.leaf(index)) });
  }

  /** Moves the clock at once: more than ten seconds are an outage. */
  jump(seconds: number): void {
    this.chain.milliseconds += 1_000 * seconds;
  }

  /** Lets time pass while the sequencer works. */
  async pass(seconds: number): Promise<void> {
    for (let left = seconds; left > 0; left -= STEP_SECONDS) {
      this.jump(Math.min(left, STEP_SECONDS));
      await this.polled();
    }
  }

  /** Waits until the sequencer has read layer 1, and has then had a round of time-outs. */
  async polled(): Promise<void> {
    const { polls } = this.chain;
    const before = { ...polls };
    await until(
      "the sequencer has polled layer 1 twice",
      () => polls.queue > before.queue + 1 && (this.options.send === false || polls.work > before.work + 1),
    );
    const { rounds } = this;
    await until("the sequencer has checked for timeouts twice", () => this.rounds > rounds + 1);
  }

  /** Lets a second pass, and waits until layer 1 has all that was taken. */
  async posted(): Promise<void> {
    await this.pass(1);
    const { sequencer } = this.running;
    await until(
      "all batches are sealed and posted",
      () => sequencer.state?.engine.open === undefined && sequencer.state?.engine.sealed === sequencer.progress.posted,
    );
  }

  /** Signs for the pending state. @param ahead Transactions of the same signer that go before it. */
  sign(who: number, transaction: Transaction, ahead = 0): Uint8Array {
    const signing = signingOf(this, transaction);
    const context = leafContextOf(this, transaction);
    if (signing === undefined || context === undefined) throw new Error("a leaf is missing");
    const signer = { ...signing, nonce: signing.nonce + BigInt(ahead) };
    const digest = (this.options.digests ?? digests).digest(transaction, context, signer);
    return joined(encodeTransaction(transaction), getBytes(signCompact(player(who).key, digest)));
  }

  /** Resolves to "taken", or to the code of the refusal. */
  async submit(bytes: Uint8Array, source = "stranger"): Promise<string> {
    return (await this.submitAll([bytes], source))[0] as string;
  }

  async submitAll(transactions: readonly Uint8Array[], source: string): Promise<readonly string[]> {
    return (await this.running.sequencer.intake.submit(source, transactions)).map(codeOf);
  }

  send(who: number, transaction: Transaction, source = `client ${who}`): Promise<string> {
    return this.submit(this.sign(who, transaction), source);
  }

  /** Sends a transaction `count` times at once. */
  repeat(who: number, transaction: Transaction, count: number): Promise<readonly string[]> {
    const signed = Array.from({ length: count }, (_, ahead) => this.sign(who, transaction, ahead));
    return this.submitAll(signed, `client ${who}`);
  }

  /** Sends a transaction that must apply; returns the last leaf that it created. */
  async created(who: number, transaction: Transaction, source = `client ${who}`): Promise<number> {
    const [result] = await this.running.sequencer.intake.submit(source, [this.sign(who, transaction)]);
    if (result === undefined || "rejected" in result) throw new Error(result?.rejected.code);
    return result.receipt.leaves.at(-1) ?? 0;
  }

  opening(who: number, terms: Partial<Opening> = {}): Opening {
    return {
      kind: "SessionOpen",
      balance: balanceOf(who),
      game: this.game,
      stake: 0n,
      players: 2,
      setup: NOTHING,
      ...OPEN_TABLE,
      moveSeconds: 3_600,
      lifeSeconds: 720_000,
      startBy: this.chain.time + 86_400n,
      ...terms,
    };
  }

  joining(session: number, balance: number): Transaction {
    return { kind: "SessionJoin", session, balance, item: 0, validUntil: NEVER };
  }

  /** Starts a table; returns its leaf. */
  async table(first: number, second: number, terms: Partial<Opening> = {}): Promise<number> {
    const session = await this.created(first, this.opening(first, terms));
    await this.created(second, this.joining(session, balanceOf(second)));
    return session;
  }

  /** A move at the first seat. */
  moving(session: number, move: Uint8Array = Uint8Array.of(1)): Transaction {
    return { kind: "SessionMove", session, player: 0, move };
  }

  move(who: number, session: number): Promise<string> {
    return this.send(who, this.moving(session));
  }

  paying(who: number, amount = 1n): Transaction {
    return { kind: "Transfer", from: balanceOf(who), to: balanceOf(who === 0 ? 1 : 0), amount };
  }

  pay(who: number): Promise<string> {
    return this.send(who, this.paying(who));
  }
}
