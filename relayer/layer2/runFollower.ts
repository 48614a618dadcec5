import { repeat } from "../../runtime/async/loop";
import { Notifier } from "../../runtime/async/notifier";
import { whileSending } from "../../runtime/txManager/whileSending";
import { RelayerError, isRetriable, type RelayerErrorCode } from "../../runtime/errors";
import type {
  BlobReader,
  BodyReader,
  ChainReader,
  Clock,
  FactReader,
  StateReader,
  TxManager,
  VerifiedBlock,
} from "../../runtime/ports";
import { Mutex } from "../../sdk/mutex";
import { BatchReader } from "./follower/batchReader";
import type { BlobProver } from "./kzg/blobProver";
import { CertificateCollector } from "./certifier/certificateCollector";
import { Certifier, type CertifierKey } from "./certifier/certifier";
import { CertifierEpochs } from "./certifier/certifierEpochs";
import { CHALLENGER_LOOP, Challenger } from "./challenger/challenger";
import type { RollupPart } from "./follower/followerEvents";
import { Follower, type BeforeBatch } from "./follower/follower";
import type { QueueReader } from "./follower/queueReader";
import { Replica } from "./replica/replica";
import { MemoryStorage, type ReplicaStorage } from "./replica/replicaStorage";
import { RollupReaders } from "./follower/rollupReaders";
import { type RollupProgress } from "./follower/nodeMessages";
import type { SignatureRecovery } from "./signatures/signatureBatch";
import { StartingState, type StateSources } from "./startingState";
import { keepPruning, type PruningStep } from "../store/retention/keepPruning";

/** Longest backoff after a failure. */
const MAX_BACKOFF_MS = 10_000;
/**
 * The number of polls, and the longest time, for which a loop waits while the rollup does not change. The follower must
 * reach each final block within 15 seconds, or its process counts as lagging.
 */
const IDLE_POLLS = 5;
const MAX_IDLE_MS = 10_000;
/** How many times per poll interval the peers are asked for signatures while the newest batch lacks a quorum. */
const COLLECTIONS_PER_POLL = 4;
/** Time without progress after which a step of the follower counts as hanging. */
const PROGRESS_MS = 10_000;
/** The minimum time between two searches for a snapshot by a node that cannot get the data of old batches. */
const SNAPSHOT_RETRY_MS = 600_000;

/**
 * The error codes after which the node reopens its state. They mean that its starting batch was rolled back or that its
 * storage failed.
 */
const BEGIN_AGAIN: ReadonlySet<string> = new Set<RelayerErrorCode>([
  "STATE_ROLLED_BACK",
  "STATE_DAMAGED",
  "FILE_UNUSABLE",
]);

export interface RollupDeps extends StateSources {
  /** Gateway whose signer sets certify batches. */
  readonly gateway: string;
  readonly pollMs: number;
  readonly reader: ChainReader & Pick<FactReader, "untilFinal"> & StateReader & BodyReader & BlobReader;
  readonly blobProver: BlobProver;
  /** Recovers transaction signers in another thread. If absent, they are recovered in the current thread. */
  readonly recovery?: SignatureRecovery;
  /**
   * An existing directory for the progress of a long search for batches, and for the rules bytecode that does not fit in
   * memory. Without one, a restart repeats that search, and the bytecode is read from the store again.
   */
  readonly directory?: string;
  readonly clock: Clock;
  readonly beforeBatch?: BeforeBatch;
  /**
   * The storage that persists the state across restarts. Defaults to in-memory storage, which also maintains the final
   * state if `snapshots` or `provesFinal` is set.
   */
  readonly storage?: ReplicaStorage;
  readonly provesFinal?: boolean;
  readonly certifier?: { readonly signers: readonly CertifierKey[]; readonly txManager?: TxManager };
  readonly challenger?: { readonly txManager: TxManager; readonly payout: string; readonly freezes: boolean };
}

type Step = (signal: AbortSignal) => Promise<void>;

/** A node and the roles that use it. */
interface Running {
  readonly node: Follower;
  readonly queue: QueueReader;
  readonly batches: BatchReader;
  readonly challenger: Challenger | undefined;
  readonly certifier: Certifier | undefined;
  readonly epochs: CertifierEpochs;
  readonly collectors: Map<string, CertificateCollector>;
  /** The monotonic time at which the node's state was opened, in milliseconds. */
  readonly openedAt: number;
}

/** Follows one rollup; certifies and challenges its batches. */
export class RollupRunner {
  /** The rollup readers, which are exposed so that other roles in this process can share them. */
  readonly readers: RollupReaders;
  private readonly storage: ReplicaStorage;
  private readonly steps = new Mutex();
  private running: Running | undefined;
  private hasFailed = false;
  /** The number of batches that this process has executed. */
  private applied = 0;
  /** The monotonic time at which the follower's current step began or last applied a batch. Undefined between steps. */
  private progressedAt: number | undefined;
  /** It outlives `running`, so that a long search for old batches continues after the state has been reopened. */
  private batchReader: BatchReader | undefined;

  constructor(private readonly deps: RollupDeps) {
    const { crypto, storage, snapshots, provesFinal = false } = deps;
    this.readers = new RollupReaders(deps);
    this.storage = storage ?? new MemoryStorage(crypto, snapshots !== undefined || provesFinal);
  }

  /** True if the follower's latest step has failed, or if its current step hangs. */
  get isFailing(): boolean {
    const { progressedAt } = this;
    return this.hasFailed || (progressedAt !== undefined && this.deps.clock.monotonic() - progressedAt >= PROGRESS_MS);
  }

  /** Undefined before the first poll of the chain. */
  get node(): Follower | undefined {
    return this.running?.node;
  }

  /** Progress of this node; undefined before its first step. */
  get progress(): RollupProgress | undefined {
    const { node } = this;
    if (node?.at === undefined) return undefined;
    const { at, replica, fraud } = node;
    return {
      latest: at.head.number,
      executed: replica.at.batch.number,
      final: replica.final.batch.number,
      invalidBatch: fraud?.batch.batch.number,
    };
  }

  get batches(): BatchReader | undefined {
    return this.running?.batches;
  }

  /**
   * Calls `read` between two steps of the follower, when its ledger holds the state of a batch that it has verified as
   * valid. The next step waits until `read` has finished. Before the first step, this resolves to undefined without
   * calling `read`.
   */
  between<Result>(read: (node: Follower) => Result | Promise<Result>): Promise<Result | undefined> {
    return this.steps.runExclusive(async () => (this.node?.at === undefined ? undefined : read(this.node)));
  }

  /** Runs until `signal` aborts; resolves when every loop has ended. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, emit, pollMs, certifier, challenger } = this.deps;
    this.readers.endWith(signal);
    const idleMs = Math.max(pollMs, Math.min(IDLE_POLLS * pollMs, MAX_IDLE_MS));
    const followed = new Notifier();
    const signed = new Notifier();
    const loop = (part: RollupPart, step: Step): Promise<void> => {
      const onError = (error: unknown, retryInMs: number): void => emit({ kind: "failed", part, error, retryInMs });
      return repeat(step, { clock, maxBackoffMs: MAX_BACKOFF_MS, onError }, signal);
    };
    /** Repeats a step after each notification, and otherwise after the time that `waitMs` returns. */
    const after = (notifier: Notifier, part: RollupPart, step: Step, waitMs: () => number): Promise<void> => {
      const listener = notifier.listen();
      return loop(part, async (until) => {
        await step(until);
        await listener.wait(waitMs(), until);
      });
    };
    const follow: Step = async (until) => {
      if (!(await this.followOnce(until))) return;
      followed.notify();
      const wait = { facts: ["rollup"], after: this.node?.at?.block.number ?? -1n, timeoutMs: idleMs } as const;
      await Promise.all([clock.sleep(pollMs, until), this.deps.reader.untilFinal(wait, until)]);
    };
    const sign: Step = async (until) => {
      await this.running?.certifier?.step(until);
      signed.notify();
    };
    const loops = [loop("node", follow), this.prune(signal)];
    if (challenger !== undefined) {
      const challenge: Step = (until) => this.challenge(challenger.txManager, until);
      loops.push(after(followed, "challenger", challenge, () => (this.node?.fraud === undefined ? idleMs : pollMs)));
    }
    if (certifier !== undefined) {
      const collect: Step = (until) => this.collectAndSubmit(until);
      const collectInMs = (): number => {
        const { pending = [], lacksQuorum = false } = this.running?.certifier ?? {};
        if (pending.length === 0) return idleMs;
        return lacksQuorum ? pollMs / COLLECTIONS_PER_POLL : pollMs;
      };
      loops.push(after(followed, "certifier", sign, () => idleMs));
      loops.push(after(signed, "certifier", collect, collectInMs));
    }
    await Promise.all(loops);
    // Save on shutdown, so that the next start does not have to re-execute the last minute of batches.
    await this.node?.replica.save(true).catch((error: unknown) => emit({ kind: "failed", part: "node", error }));
  }

  /**
   * Returns false if a request failed after the step had made progress. The next step then starts at once, because a
   * backoff would grow with every such failure in a long history.
   */
  private async followOnce(signal: AbortSignal): Promise<boolean> {
    const progress = (): string => `${this.batchReader?.walked ?? 0} ${this.applied}`;
    const before = progress();
    try {
      await this.steps.runExclusive(() => this.follow(signal));
      this.hasFailed = false;
      return true;
    } catch (error) {
      this.hasFailed = true;
      if (signal.aborted || !isRetriable(error) || progress() === before) throw error;
      this.deps.emit({ kind: "failed", part: "node", error, retryInMs: 0 });
      return false;
    }
  }

  private async follow(signal: AbortSignal): Promise<void> {
    const { rollup, snapshots, clock, emit } = this.deps;
    this.running ??= await this.assemble(signal);
    const running = this.running;
    // Loading and writing a snapshot are not timed, because they can take minutes in any process.
    this.progressedAt = clock.monotonic();
    try {
      await running.node.step(signal);
    } catch (error) {
      if (error instanceof RelayerError && BEGIN_AGAIN.has(error.code)) this.running = undefined;
      else if (await this.needsSnapshot(running, error, signal)) {
        await running.node.replica.save(true);
        this.running = undefined;
      }
      throw error;
    } finally {
      this.progressedAt = undefined;
    }
    await snapshots?.keep(rollup, { ...running, emit }, signal).catch((error: unknown) => {
      signal.throwIfAborted();
      emit({ kind: "failed", part: "snapshots", error });
    });
  }

  /**
   * Returns true if the node should look for a snapshot again, because it is more than a challenge period behind and
   * cannot get the data of the batches in between. For example, no peer may have been reachable when it started.
   */
  private async needsSnapshot({ node, openedAt }: Running, error: unknown, signal: AbortSignal): Promise<boolean> {
    if (!(error instanceof RelayerError) || error.code !== "DATA_UNAVAILABLE") return false;
    const { clock, peers, reader } = this.deps;
    if (clock.monotonic() < openedAt + SNAPSHOT_RETRY_MS || peers().length === 0) return false;
    const { challengeSeconds } = await this.readers.domain(signal);
    return node.replica.at.batch.postedAt + challengeSeconds <= (await reader.finalized(signal)).timestamp;
  }

  /**
   * Prunes the records of final batches. L1 queue entries are pruned only if a snapshot includes their effects, so a
   * node without snapshots can always execute the rollup again from its first batch.
   */
  private prune(signal: AbortSignal): Promise<void> {
    const { rollup, store, snapshots, clock, pollMs, emit } = this.deps;
    const plan = async ({ timestamp: time }: VerifiedBlock): Promise<readonly PruningStep[]> => {
      const batch = this.node?.replica.final.batch.number;
      const entry = snapshots?.batch?.state.queue;
      return [
        async () => batch !== undefined && store.retention.pruneBatches(rollup, { position: batch, time }),
        async () => entry !== undefined && store.retention.pruneEntries(rollup, { position: entry, time }),
      ];
    };
    const onError = (error: unknown, retryInMs: number): void =>
      emit({ kind: "failed", part: "pruning", error, retryInMs });
    return keepPruning({ finalized: async () => this.node?.at?.block, plan, pollMs, clock, onError }, signal);
  }

  private async challenge(txManager: TxManager, signal: AbortSignal): Promise<void> {
    await whileSending(txManager, CHALLENGER_LOOP, async (term) => this.running?.challenger?.step(term), signal);
  }

  private async collectAndSubmit(signal: AbortSignal): Promise<void> {
    const { running } = this;
    if (running?.certifier === undefined) return;
    const { node, certifier, epochs, collectors } = running;
    const { rollup, store, emit } = this.deps;
    const peers = this.deps.peers();
    for (const url of collectors.keys()) if (!peers.some(({ publicUrl }) => publicUrl === url)) collectors.delete(url);
    const asked = peers.map(async (peer) => {
      const known = collectors.get(peer.publicUrl);
      const collector = known ?? new CertificateCollector(rollup, peer, { node, certifier, epochs, store, emit });
      collectors.set(peer.publicUrl, collector);
      await collector.step(signal);
    });
    for (const { reason } of (await Promise.allSettled(asked)).filter((each) => each.status === "rejected")) {
      if (!signal.aborted) emit({ kind: "failed", part: "certificate collector", error: reason });
    }
    await certifier.submit(signal);
  }

  private async assemble(signal: AbortSignal): Promise<Running> {
    const { rollup, reader, store, crypto, blobProver, recovery, clock, beforeBatch, directory } = this.deps;
    const emit: RollupDeps["emit"] = (event) => {
      if (event.kind === "batch_applied") {
        this.applied += 1;
        this.progressedAt = clock.monotonic();
      }
      this.deps.emit(event);
    };
    const { view, queue, codes } = this.readers;
    const rules = this.readers.rules.ofFollower;
    const constants = await this.readers.domain(signal);
    this.batchReader ??= new BatchReader(rollup.rollup, { reader, crypto, prover: blobProver, directory });
    const batches = this.batchReader;
    const block = await reader.finalized(signal);
    const begun = await new StartingState({
      ...this.deps,
      storage: this.storage,
      view,
      constants,
      batches,
      block,
    }).open(signal);
    const { digests } = constants;
    const replica = new Replica({ ...begun, crypto, digests, rules, recovery }, begun.journal);
    await replica.save(true);
    await codes.keepAll(replica.ledger, signal);
    const node = new Follower({ reader, view, batches, queue, codes, replica, constants, emit, beforeBatch });
    const epochs = new CertifierEpochs(this.deps.gateway, reader);
    const shared = { node, reader, view, store, clock, emit };
    const { certifier, challenger } = this.deps;
    return {
      node,
      queue,
      batches,
      epochs,
      collectors: new Map(),
      openedAt: clock.monotonic(),
      challenger: challenger && new Challenger(rollup, { ...shared, ...challenger, crypto, blobProver, constants }),
      certifier: certifier && new Certifier(rollup, { ...shared, ...certifier, epochs }),
    };
  }
}
