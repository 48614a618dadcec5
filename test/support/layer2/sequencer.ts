import { hexlify } from "ethers";
import type { RollupAbi } from "../../../protocol/abi/rollup";
import type { ErrorName } from "../../../protocol/contractAbi";
import { batchHash, calldataCommitment, claimedState, type Batch } from "../../../protocol/layer2/batch";
import { encodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import {
  encodeTransaction,
  type Transaction,
  type TransactionDigests,
} from "../../../protocol/layer2/transactions/transactions";
import type { SequencerOptions } from "../../../relayer/layer2/sequencer/sequencerOptions";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { SdkError } from "../../../sdk/errors";
import type { GasMeter } from "../../../sdk/rules/rules";
import { RulesBookExecutor, type RulesSource } from "../../../sdk/rules/rulesExecutor";
import { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import type { SealedBatch } from "../../../relayer/layer2/sequencer/execution/engine";
import type { RepricingRisk } from "../../../relayer/layer2/sequencer/execution/gasLimit";
import type { SequencerEvent } from "../../../relayer/layer2/sequencer/sequencerEvents";
import { hardLimits, workLimits } from "../../../relayer/layer2/sequencer/batches/batchLimits";
import type {
  ChainHead,
  ChainState,
  Funds,
  FundsSource,
  PostingChain,
  PostingOutcome,
  QueueSource,
  SettledHead,
  SettledWork,
  StakeSource,
  StateSource,
} from "../../../relayer/layer2/sequencer/sequencerPorts";
import { Sequencer } from "../../../relayer/layer2/sequencer/sequencer";
import { FileLogStore } from "../../../relayer/layer2/sequencer/storage/fileLogStore";
import type { LogStore } from "../../../relayer/layer2/sequencer/storage/logPort";
import { NO_STAKES } from "../../../relayer/layer2/sequencer/quotas/stakes";
import type { Clock } from "../../../runtime/ports";
import { systemClock } from "../../../runtime/systemClock";
import { DOMAIN, crypto, digests, player, sign, type Seen } from "./ledger";
import { temporaryFolder } from "../temporaryFolder";
import {
  WORK_RATES,
  charged,
  isWithinRateLimit,
  type RateLimitState,
  type RateLimitParams,
} from "../../../protocol/layer2/batches/batchRateLimiter";
import { NO_HALT, type Halt } from "../../../protocol/layer2/transition/gameClock";
import type { LeafOf } from "../../../protocol/layer2/ledger/leaves";
import { until } from "../until";

export const SCOPE = `${DOMAIN.chainId}:${DOMAIN.verifyingContract}`;
const WORK: RateLimitParams = { rates: WORK_RATES, challengeSeconds: 604_800n };
const FIRST = { number: 0n, segments: 0, mode: 0 } as const;

export const now = (): bigint => BigInt(Math.floor(Date.now() / 1_000));

type PlainEntry = Parameters<typeof encodeL1QueueEntry>[0];
type Unqueued<L1QueueEntry> = L1QueueEntry extends unknown ? Omit<L1QueueEntry, "queuedAt"> : never;

/** A layer 1 in memory: accepts batches that follow the latest one, as the contract does. */
export class MemoryChain implements PostingChain, QueueSource {
  readonly poster = player(99).address;
  readonly batches: { readonly batch: Batch; readonly hash: Uint8Array; readonly sealed?: SealedBatch }[] = [];
  readonly entries: Uint8Array[] = [];
  readonly invalidOnes = new Set<string>();
  /** Numbers of batches that were announced for posting. */
  readonly prepared: bigint[] = [];
  frozen = false;
  halt = NO_HALT;
  /** Number of latest batches that are not final. */
  unsettled = 2;
  /** Error with which the next post is rejected. */
  rejection: ErrorName<RollupAbi> | undefined;
  /** Posting waits for this promise. */
  held: Promise<void> = Promise.resolve();
  /** Seconds that the chain's clock is ahead of this machine's. */
  ahead = 0n;
  block = 1n;
  /** Its clocks after the latest batch. */
  clocks: RateLimitState = { work: 0n, nextLeaf: 1n, busyUntil: 0n, grownUntil: 0n };
  terms = WORK;
  /** Gas of each posted batch. */
  gasUsed = 0n;

  constructor() {
    const batch: Batch = {
      ...FIRST,
      parent: new Uint8Array(32),
      state: { root: new Uint8Array(32), nextLeaf: 1, queue: 0n, work: 0n },
      time: now() - 1_000n,
      queueTime: now() - 1_000n,
      postedAt: now() - 1_000n,
      blockNumber: 1n,
      poster: new Uint8Array(20),
      data: new Uint8Array(32),
    };
    this.batches.push({ batch, hash: batchHash(crypto, batch) });
  }

  get time(): bigint {
    return now() + this.ahead;
  }

  get latest(): { readonly batch: Batch; readonly hash: Uint8Array; readonly sealed?: SealedBatch } {
    return this.batches.at(-1) as { batch: Batch; hash: Uint8Array };
  }

  enqueue(entry: Unqueued<PlainEntry>): bigint {
    this.entries.push(encodeL1QueueEntry({ ...entry, queuedAt: this.time - 2n } as PlainEntry));
    return BigInt(this.entries.length - 1);
  }

  async queue(from: bigint, limit: number, _signal?: AbortSignal): ReturnType<QueueSource["queue"]> {
    return { entries: this.entries.slice(Number(from), Number(from) + limit), knownUntil: this.time };
  }

  async movesHaltAt(): Promise<Halt> {
    return this.halt;
  }

  async head(): Promise<ChainHead> {
    const { batch, hash } = this.latest;
    const { number, time, postedAt, blockNumber } = batch;
    return { number, hash, time, postedAt, blockNumber, frozen: this.frozen, now: this.time };
  }

  async settled(): Promise<SettledHead> {
    const { batch, hash } =
      this.batches.at(-1 - this.unsettled) ?? (this.batches[0] as { batch: Batch; hash: Uint8Array });
    const { number, postedAt, blockNumber } = batch;
    return { number, hash, postedAt, blockNumber, frozen: this.frozen && this.unsettled === 0 };
  }

  async work(): Promise<SettledWork> {
    return { number: this.latest.batch.number, work: this.clocks, now: this.time };
  }

  private clocksAfter({ state, header, segments }: SealedBatch): RateLimitState {
    const load = { ...state, entries: header.entries.length, segments: segments.length, blobs: 0 };
    return charged(this.terms, this.clocks, load, this.time);
  }

  async isPosted({ state, segments, header }: SealedBatch, { hash }: SettledHead): Promise<boolean> {
    const batch = this.batches.find((one) => one.hash === hash)?.batch;
    return (
      batch?.number === header.number &&
      Buffer.compare(batch.state.root, state.root) === 0 &&
      Buffer.compare(batch.data, calldataCommitment(crypto, segments)) === 0
    );
  }

  async isProvenInvalid(hash: Uint8Array): Promise<boolean> {
    return this.invalidOnes.has(Buffer.from(hash).toString("hex"));
  }

  prepare({ header }: SealedBatch): void {
    this.prepared.push(header.number);
  }

  async post(sealed: SealedBatch, parent: ChainHead): Promise<PostingOutcome> {
    await this.held;
    const { rejection } = this;
    this.rejection = undefined;
    if (rejection !== undefined) return { kind: "rejected", error: rejection, message: "as told" };
    if (Buffer.compare(parent.hash, this.latest.hash) !== 0) {
      return { kind: "rejected", error: "NotOnTheLatest", message: "another one was first" };
    }
    if (!isWithinRateLimit(this.clocksAfter(sealed), this.time)) {
      return { kind: "rejected", error: "BatchRateLimitExceeded", message: "too early" };
    }
    this.take(sealed, this.poster);
    return { kind: "posted", transactionHash: "0x", gasUsed: this.gasUsed, blobs: 0 };
  }

  take(sealed: SealedBatch, poster: Uint8Array): void {
    const { header, state, segments } = sealed;
    const { root, nextLeaf, queue, work } = state;
    this.block += 1n;
    this.clocks = this.clocksAfter(sealed);
    const batch: Batch = {
      number: header.number,
      parent: this.latest.hash,
      state: { root, nextLeaf, queue, work },
      time: header.time,
      queueTime: header.queueTime,
      postedAt: this.time,
      blockNumber: this.block,
      poster,
      mode: 0,
      segments: segments.length,
      data: calldataCommitment(crypto, segments),
    };
    this.batches.push({ batch, hash: batchHash(crypto, batch), sealed });
  }
}

/** What a follower knows about the chain's batches: who posted them, and the hashes of the states that they left. */
export const historyOf = ({ batches, latest }: MemoryChain): Pick<ChainState, "poster" | "posters" | "passed"> => ({
  poster: latest.batch.poster,
  posters: new Set(batches.map(({ batch }) => hexlify(batch.poster))),
  passed: new Set(batches.map(({ batch }) => hexlify(claimedState(crypto, batch)))),
});

/** Executes the chain's batches from the beginning. */
export const statesOf = (chain: MemoryChain): StateSource => ({
  latest: async () => {
    if (chain.latest.batch.number !== 0n) throw new Error("this test begins with an empty chain");
    return { number: 0n, time: chain.latest.batch.time, ledger: new Ledger(crypto), ...historyOf(chain) };
  },
});

export const OPTIONS: SequencerOptions = {
  work: WORK,
  limits: {
    gasMargin: 50,
    transactions: 1_000,
    ...hardLimits("calldata", 0),
    ...workLimits(WORK),
    entries: 128,
    ageMs: 150,
    ageBehindMs: 150,
    emptyAgeMs: 100,
  },
  mempool: { transactions: 2_000, bytes: 1_000_000 },
  quotas: { signerPercent: 100, ipPercent: 100, burstSeconds: 10, dailyGas: 1e10, sponsored: new Set() },
  fastStakes: new Map([[0, 10n ** 16n]]),
  receipts: 10_000,
  isProbed: false,
  // Tests move their clocks by many seconds at once, also in the middle of a step.
  stallMs: Infinity,
  maxUnposted: 16,
  heartbeatSeconds: 3_600,
  checkpointBytes: 1_000_000,
  takeOver: false,
  pollMs: 20,
};

const AMPLE_FUNDS: Funds = { balance: 10n ** 18n, reserve: 0n, gasPrice: 1n };

export const newDirectory = (): string => temporaryFolder("sequencer-");

export interface Running {
  readonly sequencer: Sequencer;
  readonly events: SequencerEvent[];
  /** Stops it in order. */
  readonly stop: () => Promise<void>;
  /** Resolves when its run ends by itself; rejects with its error. */
  readonly ended: Promise<void>;
}

export interface StartOptions extends Partial<SequencerOptions> {
  /** Replaces the log in the directory. */
  readonly logs?: LogStore;
  /** Receives the events, also those before it has started. */
  readonly events?: SequencerEvent[];
  readonly send?: boolean;
  readonly follower?: { readonly isFailing: boolean };
  readonly stakes?: StakeSource;
  readonly funds?: FundsSource;
  readonly repricing?: RepricingRisk;
  readonly callRules?: (call: RulesCall, meter: GasMeter) => RulesResult | Promise<RulesResult>;
  /** Provides real bytecode for the rules, which then runs instead of `callRules`. */
  readonly codes?: RulesSource;
  readonly states?: StateSource;
  readonly clock?: Clock;
  /** The digests of a deployed rollup. By default, transactions are signed for `DOMAIN`. */
  readonly digests?: TransactionDigests;
  /** Signatures are verified once this has resolved. */
  readonly verifying?: () => Promise<void> | undefined;
}

/** Stakes that are known at once: the players' parts of all staked COS, and the player who develops every game. */
export function stakesOf(shares: Readonly<Record<number, number>>, developer?: number): StakeSource {
  const addressOf = (number: number): string => hexlify(player(number).address);
  const known = new Map(Object.entries(shares).map(([number, share]) => [addressOf(Number(number)), share]));
  const address = developer === undefined ? undefined : addressOf(developer);
  const shareOf = (owner: string): number => known.get(owner) ?? 0;
  return { shareOf, readShare: async (owner) => shareOf(owner), developerOf: () => address, hasGame: async () => true };
}

/** Opens the log that belongs to a directory. `onBothLogs` replaces the function while its tests run. */
export const testLogs = { of: (directory: string): LogStore => new FileLogStore(directory, SCOPE) };

/** Starts a sequencer on a chain in memory, and waits until it serves clients. */
export async function start(chain: MemoryChain, directory: string, options: StartOptions = {}): Promise<Running> {
  const running = await launch(chain, directory, options);
  await Promise.race([
    until("the sequencer serves clients", () => running.sequencer.state !== undefined),
    running.ended,
  ]);
  return running;
}

/** All sequencers of a process share one instance, because each compiles a WebAssembly module and has its own memory. */
let nativeCrypto: ReturnType<typeof createLedgerCrypto> | undefined;

/** Starts a sequencer on a chain in memory, which may become a standby. */
export async function launch(chain: MemoryChain, directory: string, options: StartOptions = {}): Promise<Running> {
  const {
    send = true,
    stakes = NO_STAKES,
    callRules = () => undefined,
    codes,
    states,
    clock = systemClock,
    ...rest
  } = options;
  nativeCrypto ??= createLedgerCrypto();
  const native = await nativeCrypto;
  const { events = [] } = options;
  const sequencer = new Sequencer(
    { ...OPTIONS, ...rest },
    {
      logs: options.logs ?? testLogs.of(directory),
      crypto: native,
      digests: options.digests ?? digests,
      signers: new KnownSigners(native),
      recovery: {
        recover: async (items) => {
          await options.verifying?.();
          return items.map(({ digest, signature }) => native.recover(digest, signature));
        },
      },
      rules: codes ? new RulesBookExecutor(codes) : { execute: async (call, meter) => callRules(call, meter) },
      codes: codes ?? { rulesAt: () => Promise.reject(new SdkError("RULES_MISSING")) },
      stakes,
      funds: options.funds ?? { read: async () => AMPLE_FUNDS },
      repricing: options.repricing ?? { isPossible: false },
      queue: chain,
      chain,
      states: states ?? statesOf(chain),
      clock,
      emit: (event) => events.push(event),
      send,
      follower: options.follower ?? { isFailing: false },
    },
  );
  const end = new AbortController();
  const ended = sequencer.run(end.signal);
  ended.catch(() => undefined);
  const stop = async (): Promise<void> => {
    end.abort();
    await ended;
  };
  return { sequencer, events, stop, ended };
}

/** Starts a sequencer, and waits until it has sealed a batch. */
export async function begin(directory: string, chain: MemoryChain, options: StartOptions = {}): Promise<Running> {
  const running = await start(chain, directory, options);
  await until(
    "the sequencer seals a batch",
    () => running.sequencer.progress.sealed > 0n && running.sequencer.state !== undefined,
  );
  return running;
}

/** The pending amount of a player whom `fund` has paid. */
export const balance = ({ sequencer }: Running, number: number): bigint =>
  (sequencer.state?.leaf(balanceOf(number)) as LeafOf<"Balance">).amount;

export function listGame(chain: MemoryChain, callGas = 1_000_000): void {
  chain.enqueue({ kind: "ListGame", gameId: 1n, rules: player(50).address, asset: 0, rakeBps: 0, callGas });
}

/** The leaves that `fund` creates, without their amounts. */
const FUNDED: Seen = {
  committedLeaf: (index) =>
    index % 2 === 1
      ? { kind: "Account", owner: player((index - 1) / 2).address, nonce: 0n, keys: [] }
      : { kind: "Balance", account: index - 1, asset: 0, amount: 0n },
};

/** Signs a transaction as a client that sees these leaves does. */
export function signed(transaction: Transaction, number: number, nonce: bigint, seen = FUNDED): Uint8Array {
  return joined(encodeTransaction(transaction), sign(player(number).key, transaction, nonce, seen));
}

export function joined(...parts: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(parts.flatMap((part) => [...part]));
}

/** Deposits to new accounts of players 0 to `count` - 1: account 2i + 1, balance 2i + 2. */
export function fund(chain: MemoryChain, count: number, amount = 1_000_000n): void {
  for (let i = 0; i < count; i++) {
    chain.enqueue({ kind: "Deposit", to: player(i).address, balance: 0, asset: 0, amount });
  }
}

export const accountOf = (number: number): number => 2 * number + 1;
export const balanceOf = (number: number): number => 2 * number + 2;

export { crypto, player };
