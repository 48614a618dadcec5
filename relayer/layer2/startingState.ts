import { createReadStream } from "node:fs";
import { hexlify } from "ethers";
import type { RollupTarget } from "../../protocol/layer2/batches/certificate";
import { batchHash } from "../../protocol/layer2/batch";
import type { LedgerCrypto } from "../../protocol/layer2/crypto";
import type { Ledger } from "../../protocol/layer2/ledger/ledger";
import { within } from "../../runtime/async/abort";
import { RelayerError, describeError } from "../../runtime/errors";
import type { VerifiedBlock } from "../../runtime/ports";
import type { Layer2Store } from "./layer2Store";
import { BatchReader } from "./follower/batchReader";
import type { EmitRollup } from "./follower/followerEvents";
import type { NodePeer } from "./peers/nodePeer";
import type { Journal } from "./replica/journal";
import { type Ledgers, type ReplicaStorage } from "./replica/replicaStorage";
import type { RollupConstants, RollupView } from "./contract/rollupView";
import { NODE_PAGE } from "./follower/nodeMessages";
import { readSnapshot, type Snapshot, type SnapshotHeader } from "./follower/snapshots/snapshot";
import type { SnapshotFiles } from "./follower/snapshots/snapshotFiles";

/**
 * Timeout for loading one snapshot. Peers are tried one at a time, and no batch can be challenged until one succeeds.
 */
const SNAPSHOT_MS = 30 * 60_000;
/** How long to wait for the list of registered peers before continuing with the configured ones. */
const PEERS_MS = 60_000;

/** Identifies a rollup and the sources from which its state can be loaded. */
export interface StateSources {
  readonly rollup: RollupTarget;
  /** Block of the rollup's deployment. */
  readonly startBlock: bigint;
  readonly store: Layer2Store;
  readonly crypto: LedgerCrypto;
  readonly emit: EmitRollup;
  readonly peers: () => readonly NodePeer[];
  /** Resolves once `peers` includes the registered validators. If absent, `peers` is complete from the start. */
  readonly peersListed?: (signal: AbortSignal) => Promise<void>;
  /** If absent, snapshots are neither read from nor written to disk. */
  readonly snapshots?: SnapshotFiles;
  /** Timeout for one snapshot; default: half an hour. */
  readonly snapshotMs?: number;
}

type Begun = Ledgers & { readonly journal: Journal };

/** Finds the state from which a follower starts. */
export class StartingState {
  constructor(
    private readonly deps: StateSources & {
      readonly storage: ReplicaStorage;
      readonly view: RollupView;
      readonly constants: RollupConstants;
      readonly batches: BatchReader;
      /** The finalized block against which saved states and snapshots are verified. */
      readonly block: VerifiedBlock;
    },
  ) {}

  /**
   * Opens the state from which the follower continues.
   *
   * The saved state is used directly if its last batch is not final yet. Otherwise, this looks on disk and at peers for
   * a newer snapshot that is final on chain. If there is none, it falls back to the saved state, or to the initial
   * batch if nothing was saved.
   */
  async open(signal: AbortSignal): Promise<Begun> {
    const { storage, view, batches, block, startBlock } = this.deps;
    const saved = await this.saved(signal);
    if (saved !== undefined && !this.isFinal(saved.journal.last.batch)) return saved;
    const min = saved?.journal.last.batch.number ?? 0n;
    const trusts = async (header: SnapshotHeader, limited: AbortSignal): Promise<boolean> => {
      if (header.batch.number > min) return this.trusts(header, limited);
      throw new RelayerError(
        "SNAPSHOT_REJECTED",
        `the snapshot is not needed: it is at batch ${header.batch.number}, which is not newer than batch ${min}, ` +
          "whose state this node already has",
      );
    };
    const begun = await this.beginFromSnapshot(trusts, signal);
    if (begun !== undefined) return begun;
    const again = saved && storage.open();
    if (again !== undefined) return again;
    const hash = await view.batchHash(0n, block, signal);
    const first = await batches.first({ number: 0n, hash, blockNumber: startBlock }, signal);
    return { ...storage.clear(), journal: storage.begin({ batch: first.batch, hash }) };
  }

  /**
   * Opens the saved state. Returns undefined if there is none, or if its first batch does not match the batch on chain.
   */
  private async saved(signal: AbortSignal): Promise<Begun | undefined> {
    const { storage, view, block } = this.deps;
    const saved = storage.open();
    if (saved === undefined) return undefined;
    const { batch, hash } = saved.journal.first;
    if ((await view.batchHash(batch.number, block, signal)) === hash) return saved;
    const reason = `its batch ${batch.number} is not the one on chain`;
    this.deps.emit({ kind: "snapshot_rejected", source: "the saved state", reason });
    return undefined;
  }

  private async beginFromSnapshot(
    trusts: (header: SnapshotHeader, signal: AbortSignal) => Promise<boolean>,
    signal: AbortSignal,
  ): Promise<Begun | undefined> {
    const { snapshots, snapshotMs = SNAPSHOT_MS, peers, peersListed, emit } = this.deps;
    // A new node knows no peers until it has read the validator registry, and would otherwise start from batch 0.
    if (peersListed !== undefined) await within(PEERS_MS, signal, peersListed).catch(() => signal.throwIfAborted());
    const sources: {
      readonly name: string;
      readonly open: (limited: AbortSignal) => Promise<AsyncIterable<Uint8Array>>;
    }[] = [
      ...((await snapshots?.paths()) ?? []).map((path) => ({ name: path, open: async () => createReadStream(path) })),
      ...peers().map((peer) => ({ name: peer.publicUrl, open: (limited: AbortSignal) => peer.snapshot(limited) })),
    ];
    for (const { name, open } of sources) {
      try {
        const { snapshot, ledgers } = await within(snapshotMs, signal, async (limited) =>
          this.read(await open(limited), (header) => trusts(header, limited)),
        );
        await this.keepQueue(snapshot);
        return { ...ledgers, journal: this.deps.storage.begin({ batch: snapshot.batch, hash: snapshot.hash }) };
      } catch (error) {
        signal.throwIfAborted();
        const reason = describeError(error);
        emit({ kind: "snapshot_rejected", source: name, reason });
      }
    }
    return undefined;
  }

  /**
   * Reads a snapshot and replaces the current state with it. The current state is cleared only after the snapshot's
   * header has been verified.
   */
  private async read(
    pieces: AsyncIterable<Uint8Array>,
    isTrusted: (header: SnapshotHeader) => Promise<boolean>,
  ): Promise<{ readonly snapshot: Snapshot; readonly ledgers: Ledgers }> {
    const into: Ledger[] = [];
    const snapshot = await readSnapshot(pieces, into, async (header) => {
      if (!(await isTrusted(header))) return false;
      const { ledger, settled } = this.deps.storage.clear();
      into.push(ledger, ...(settled === undefined ? [] : [settled]));
      return true;
    });
    const [ledger, settled] = into as [Ledger, Ledger | undefined];
    return { snapshot, ledgers: { ledger, ...(settled !== undefined && { settled }) } };
  }

  private isFinal({ postedAt }: { readonly postedAt: bigint }): boolean {
    return postedAt + this.deps.constants.challengeSeconds <= this.deps.block.timestamp;
  }

  private async trusts({ chainId, rollup, hash, batch }: SnapshotHeader, signal: AbortSignal): Promise<boolean> {
    const { rollup: own, view, block } = this.deps;
    if (chainId !== own.chainId || rollup.toLowerCase() !== own.rollup) return false;
    if (hexlify(batchHash(this.deps.crypto, batch)) !== hash) return false;
    if (!this.isFinal(batch)) return false;
    return (await view.batchHash(batch.number, block, signal)) === hash;
  }

  /** Stores a snapshot's queue entries; they are verified when needed. */
  private async keepQueue({ queued, queueBlock }: Snapshot): Promise<void> {
    const { store, rollup, block } = this.deps;
    const known = await store.rollup.queueBlock(rollup);
    const read = queueBlock < block.number ? queueBlock : block.number;
    const entries = [...queued];
    for (let from = 0; from < entries.length; from += NODE_PAGE) {
      await store.rollup.keepEntries(rollup, new Map(entries.slice(from, from + NODE_PAGE)), undefined);
    }
    await store.rollup.keepEntries(rollup, new Map(), known === undefined || known < read ? read : undefined);
  }
}
