import { createReadStream } from "node:fs";
import { hexlify } from "ethers";
import type { RollupTarget } from "../../protocol/layer2/batches/certificate";
import { batchHash } from "../../protocol/layer2/batches/batch";
import type { LedgerCrypto } from "../../protocol/layer2/crypto";
import type { Ledger } from "../../protocol/layer2/ledger/ledger";
import { repeat } from "../../runtime/async/loop";
import { within } from "../../runtime/async/abort";
import { whileSending } from "../../runtime/sender/whileSending";
import { RelayerError, type RelayerErrorCode } from "../../runtime/errors";
import type {
  BlobReader,
  BodyReader,
  ChainReader,
  Clock,
  StateReader,
  TransactionSender,
  VerifiedBlock,
} from "../../runtime/ports";
import { Turns } from "../../sdk/turns";
import type { Layer2Store } from "./layer2Store";
import { BatchReader } from "./follower/batchReader";
import type { BlobProver } from "./kzg/blobProver";
import { CertificateCollector } from "./certifier/certificateCollector";
import { Certifier, type CertifierKey } from "./certifier/certifier";
import { CertifierEpochs } from "./certifier/certifierEpochs";
import { Challenger } from "./challenger/challenger";
import type { EmitRollup, RollupPart } from "./follower/followerEvents";
import { Follower, type BeforeBatch } from "./follower/follower";
import type { NodePeer } from "./follower/peers/nodePeer";
import type { QueueReader } from "./follower/queueReader";
import type { Journal } from "./follower/replica/journal";
import { Replica } from "./follower/replica/replica";
import { MemoryStorage, type Ledgers, type ReplicaStorage } from "./follower/replica/replicaStorage";
import { RollupReaders } from "./follower/rollupReaders";
import type { RollupConstants, RollupView } from "./contract/rollupView";
import { NODE_PAGE, type RollupProgress } from "./follower/peers/nodeMessages";
import type { SignatureRecovery } from "./signatures/signatureBatch";
import { readSnapshot, type Snapshot, type SnapshotHeader } from "./follower/snapshots/snapshot";
import type { SnapshotFiles } from "./follower/snapshots/snapshotFiles";

/** Longest backoff after a failure. */
const MAX_BACKOFF_MS = 10_000;
/** Timeout for one snapshot. Peers are asked in turn, and nothing is challenged until one succeeds. */
const SNAPSHOT_MS = 30 * 60_000;

/** Errors after which the state is opened again: its first batch was rolled back, or its storage failed. */
const BEGIN_AGAIN: ReadonlySet<string> = new Set<RelayerErrorCode>([
  "STATE_ROLLED_BACK",
  "STATE_DAMAGED",
  "FILE_UNUSABLE",
]);

export interface RollupDeps {
  readonly rollup: RollupTarget;
  /** Gateway whose signer sets certify batches. */
  readonly gateway: string;
  /** Block of the rollup's deployment. */
  readonly startBlock: bigint;
  readonly pollMs: number;
  readonly reader: ChainReader & StateReader & BodyReader & BlobReader;
  readonly store: Layer2Store;
  readonly crypto: LedgerCrypto;
  readonly blobProver: BlobProver;
  /** Recovers signers in threads; absent: in this one. */
  readonly recovery?: SignatureRecovery;
  readonly clock: Clock;
  readonly emit: EmitRollup;
  readonly beforeBatch?: BeforeBatch;
  readonly peers: () => readonly NodePeer[];
  /** Absent: no snapshots are read from disk or written. */
  readonly snapshots?: SnapshotFiles;
  /** Timeout for one snapshot; default: half an hour. */
  readonly snapshotMs?: number;
  /** Keeps the state over a restart; default: in memory, with the final state where `snapshots` or `provesFinal` need it. */
  readonly storage?: ReplicaStorage;
  readonly provesFinal?: boolean;
  readonly certifier?: { readonly signer: CertifierKey; readonly sender?: TransactionSender };
  readonly challenger?: { readonly sender: TransactionSender; readonly payout: string; readonly freezes: boolean };
}

/** A node and the roles that use it. */
interface Running {
  readonly node: Follower;
  readonly queue: QueueReader;
  readonly batches: BatchReader;
  readonly challenger: Challenger | undefined;
  readonly certifier: Certifier | undefined;
  readonly epochs: CertifierEpochs;
  readonly collectors: Map<string, CertificateCollector>;
}

/** Follows one rollup; certifies and challenges its batches. */
export class RollupRunner {
  /** For other roles of this process that work on the same rollup. */
  readonly readers: RollupReaders;
  private readonly storage: ReplicaStorage;
  private readonly steps = new Turns();
  private running: Running | undefined;

  constructor(private readonly deps: RollupDeps) {
    const { crypto, storage, snapshots, provesFinal = false } = deps;
    this.readers = new RollupReaders(deps);
    this.storage = storage ?? new MemoryStorage(crypto, snapshots !== undefined || provesFinal);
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
      falseBatch: fraud?.batch.batch.number,
    };
  }

  get batches(): BatchReader | undefined {
    return this.running?.batches;
  }

  /**
   * Calls `read` between two steps of the node, when its ledger has the state of a batch that it found true. The next
   * step waits for it. Undefined before the first step.
   */
  between<Result>(read: (node: Follower) => Result | Promise<Result>): Promise<Result | undefined> {
    return this.steps.next(async () => (this.node?.at === undefined ? undefined : read(this.node)));
  }

  /** Runs until `signal` aborts; resolves when every loop has ended. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, emit, pollMs } = this.deps;
    this.readers.endWith(signal);
    const loop = (part: RollupPart, step: (until: AbortSignal) => Promise<void>): Promise<void> =>
      repeat(
        async (until) => {
          await step(until);
          await clock.sleep(pollMs, until);
        },
        {
          clock,
          maxBackoffMs: MAX_BACKOFF_MS,
          onError: (error, retryInMs) => emit({ kind: "failed", part, error, retryInMs }),
        },
        signal,
      );
    const { certifier, challenger } = this.deps;
    await Promise.all([
      loop("node", (until) => this.steps.next(() => this.follow(until))),
      ...(challenger === undefined ? [] : [loop("challenger", (until) => this.challenge(challenger.sender, until))]),
      ...(certifier === undefined ? [] : [loop("certifier", (until) => this.certify(until))]),
    ]);
    // Otherwise the next start executes the last minute again.
    await this.node?.replica.save(true).catch((error: unknown) => emit({ kind: "failed", part: "node", error }));
  }

  private async follow(signal: AbortSignal): Promise<void> {
    const { rollup, snapshots, emit } = this.deps;
    const running = (this.running ??= await this.assemble(signal));
    try {
      await running.node.step(signal);
    } catch (error) {
      if (error instanceof RelayerError && BEGIN_AGAIN.has(error.code)) this.running = undefined;
      throw error;
    }
    await snapshots?.keep(rollup, { ...running, emit }, signal).catch((error: unknown) => {
      signal.throwIfAborted();
      emit({ kind: "failed", part: "snapshots", error });
    });
  }

  private async challenge(sender: TransactionSender, signal: AbortSignal): Promise<void> {
    await whileSending(sender, async (term) => this.running?.challenger?.step(term), signal);
  }

  private async certify(signal: AbortSignal): Promise<void> {
    const { running } = this;
    if (running?.certifier === undefined) return;
    const { node, certifier, epochs, collectors } = running;
    const { rollup, store, emit } = this.deps;
    const asked = this.deps.peers().map(async (peer) => {
      const known = collectors.get(peer.endpoint);
      const collector = known ?? new CertificateCollector(rollup, peer, { node, certifier, epochs, store, emit });
      collectors.set(peer.endpoint, collector);
      await collector.step(signal);
    });
    for (const { reason } of (await Promise.allSettled(asked)).filter((each) => each.status === "rejected")) {
      if (!signal.aborted) emit({ kind: "failed", part: "certificate collector", error: reason });
    }
    await certifier.step(signal);
  }

  private async assemble(signal: AbortSignal): Promise<Running> {
    const { rollup, reader, store, crypto, blobProver, recovery, clock, emit, beforeBatch } = this.deps;
    const { view, queue, codes } = this.readers;
    const rules = this.readers.rules.ofFollower;
    const constants = await this.readers.domain(signal);
    const batches = new BatchReader(rollup.rollup, { reader, crypto, prover: blobProver });
    const begun = await this.begin(view, constants, batches, signal);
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
      challenger: challenger && new Challenger(rollup, { ...shared, ...challenger, crypto, blobProver, constants }),
      certifier: certifier && new Certifier(rollup, { ...shared, ...certifier, epochs }),
    };
  }

  /**
   * Continues from the state that was saved. If there is none, or all of it is final by now, it starts from a newer
   * snapshot that is final on chain, from disk or a peer; without one from the initial batch.
   */
  private async begin(
    view: RollupView,
    constants: RollupConstants,
    batches: BatchReader,
    signal: AbortSignal,
  ): Promise<Ledgers & { readonly journal: Journal }> {
    const { storage } = this;
    const { reader, startBlock } = this.deps;
    const block = await reader.finalized(signal);
    const saved = await this.saved(view, block, signal);
    if (saved !== undefined && !isFinal(saved.journal.last.batch, constants, block)) return saved;
    const least = saved?.journal.last.batch.number ?? 0n;
    const trusts = async (header: SnapshotHeader, limited: AbortSignal): Promise<boolean> => {
      if (header.batch.number > least) return this.trusts(header, view, constants, block, limited);
      throw new RelayerError("SNAPSHOT_REFUSED", `the snapshot is not newer than batch ${least}, which is known`);
    };
    const begun = await this.beginFromSnapshot(trusts, block, signal);
    if (begun !== undefined) return begun;
    const again = saved && storage.open();
    if (again !== undefined) return again;
    const hash = await view.batchHash(0n, block, signal);
    const first = await batches.first({ number: 0n, hash, blockNumber: startBlock }, signal);
    return { ...storage.clear(), journal: storage.begin({ batch: first.batch, hash }) };
  }

  /** Opens the saved state; undefined if there is none, or if its first batch is not the chain's. */
  private async saved(
    view: RollupView,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<(Ledgers & { readonly journal: Journal }) | undefined> {
    const saved = this.storage.open();
    if (saved === undefined) return undefined;
    const { batch, hash } = saved.journal.first;
    if ((await view.batchHash(batch.number, block, signal)) === hash) return saved;
    const reason = `its batch ${batch.number} is not the one on chain`;
    this.deps.emit({ kind: "snapshot_refused", source: "the saved state", reason });
    return undefined;
  }

  private async beginFromSnapshot(
    trusts: (header: SnapshotHeader, signal: AbortSignal) => Promise<boolean>,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<(Ledgers & { readonly journal: Journal }) | undefined> {
    const { snapshots, snapshotMs = SNAPSHOT_MS, peers, emit } = this.deps;
    const sources: {
      readonly name: string;
      readonly open: (limited: AbortSignal) => Promise<AsyncIterable<Uint8Array>>;
    }[] = [
      ...((await snapshots?.paths()) ?? []).map((path) => ({ name: path, open: async () => createReadStream(path) })),
      ...peers().map((peer) => ({ name: peer.endpoint, open: (limited: AbortSignal) => peer.snapshot(limited) })),
    ];
    for (const { name, open } of sources) {
      try {
        const { snapshot, ledgers } = await within(snapshotMs, signal, async (limited) =>
          this.read(await open(limited), (header) => trusts(header, limited)),
        );
        await this.keepQueue(snapshot, block);
        return { ...ledgers, journal: this.storage.begin({ batch: snapshot.batch, hash: snapshot.hash }) };
      } catch (error) {
        signal.throwIfAborted();
        const reason = error instanceof Error ? error.message : String(error);
        emit({ kind: "snapshot_refused", source: name, reason });
      }
    }
    return undefined;
  }

  /** Reads a snapshot in the place of the present state, which is cleared only for one that is trusted. */
  private async read(
    pieces: AsyncIterable<Uint8Array>,
    isTrusted: (header: SnapshotHeader) => Promise<boolean>,
  ): Promise<{ readonly snapshot: Snapshot; readonly ledgers: Ledgers }> {
    const into: Ledger[] = [];
    const snapshot = await readSnapshot(pieces, into, async (header) => {
      if (!(await isTrusted(header))) return false;
      const { ledger, settled } = this.storage.clear();
      into.push(ledger, ...(settled === undefined ? [] : [settled]));
      return true;
    });
    const [ledger, settled] = into as [Ledger, Ledger | undefined];
    return { snapshot, ledgers: { ledger, ...(settled !== undefined && { settled }) } };
  }

  private async trusts(
    { chainId, rollup, hash, batch }: SnapshotHeader,
    view: RollupView,
    constants: RollupConstants,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<boolean> {
    const own = this.deps.rollup;
    if (chainId !== own.chainId || rollup.toLowerCase() !== own.rollup) return false;
    if (hexlify(batchHash(this.deps.crypto, batch)) !== hash) return false;
    if (!isFinal(batch, constants, block)) return false;
    return (await view.batchHash(batch.number, block, signal)) === hash;
  }

  /** Stores a snapshot's queue entries; they are verified when needed. */
  private async keepQueue({ queued, queueBlock }: Snapshot, block: VerifiedBlock): Promise<void> {
    const { store, rollup } = this.deps;
    const known = await store.rollup.queueBlock(rollup);
    const read = queueBlock < block.number ? queueBlock : block.number;
    const entries = [...queued];
    for (let from = 0; from < entries.length; from += NODE_PAGE) {
      await store.rollup.keepEntries(rollup, new Map(entries.slice(from, from + NODE_PAGE)), undefined);
    }
    await store.rollup.keepEntries(rollup, new Map(), known === undefined || known < read ? read : undefined);
  }
}

function isFinal(
  { postedAt }: { readonly postedAt: bigint },
  { challengeSeconds }: RollupConstants,
  { timestamp }: VerifiedBlock,
): boolean {
  return postedAt + challengeSeconds <= timestamp;
}
