import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { linkAbort } from "../../runtime/async/abort";
import { repeat } from "../../runtime/async/loop";
import { Notifier, type Listener } from "../../runtime/async/notifier";
import type {
  AttestationPeer,
  AttestationSigner,
  ChainReader,
  Clock,
  EpochReader,
  Fact,
  FactReader,
  TxManager,
} from "../../runtime/ports";
import type { Store } from "../store/store";
import type { Authority } from "./epochs/authorityEpochs";
import type { Emit, Part } from "./cassiniEvents";
import type { DeliveryLimits, Participant } from "./deliverer/deliveryPlan";
import { SharedLogs } from "./watcher/sharedLogs";
import { SignerSets } from "./signerSets";

/**
 * The access to one chain that the messaging module needs. All lanes to the chain share its transaction manager, which
 * is the only component that assigns nonces.
 */
export interface CassiniChain {
  readonly reader: ChainReader & EpochReader & FactReader;
  /** The chain's transaction manager. Absent if sending transactions is disabled. */
  readonly txManager?: TxManager;
  /** Last block before the gateway's deployment, or any earlier one. */
  readonly startBlock: bigint;
  /** Poll interval of the chain. */
  readonly pollMs: number;
  /** How long an acknowledgment to this chain may wait for others. By default, it does not wait. */
  readonly ackDelayMs?: number;
  readonly limits?: DeliveryLimits;
  /** The address on this chain that receives the fees for delivering messages sent from this chain. */
  readonly payout: string;
}

export interface CassiniDeps {
  /** Lanes, one per direction. */
  readonly lanes: readonly LaneEnds[];
  readonly chains: ReadonlyMap<bigint, CassiniChain>;
  readonly store: Store;
  /** The validator's signing keys: none if the relayer signs nothing, and two during a key rotation. */
  readonly signers: readonly AttestationSigner[];
  /** Currently known peers. */
  readonly peers: () => readonly AttestationPeer[];
  /** Resolves when the peers next change. If absent, they are polled. */
  readonly untilPeersChange?: (signal: AbortSignal) => Promise<void>;
  /**
   * The authority gateway, whose signer set all other gateways follow, together with its validator registry. If absent,
   * the relayer does not handle signer set rotations.
   */
  readonly authority?: Authority;
  readonly clock: Clock;
  readonly emit: Emit;
  readonly options?: Partial<CassiniOptions>;
}

export interface CassiniOptions {
  readonly logAttempts: number;
  /** The part of a turn to deliver that does not depend on the block time. See `turnMsOn`. */
  readonly staggerMs: number;
  /** The part of the wait for a mined transaction that does not depend on the block time. See `resubmissionMsOn`. */
  readonly resubmissionTimeoutMs: number;
  readonly maxBackoffMs: number;
  /**
   * Like `staggerMs`, for epoch-related transactions. No signature announces these, so validators may notice them a
   * whole hint period and a `rotationMs` apart.
   */
  readonly rotationStaggerMs: number;
  /** The minimum time between two steps of a loop for epochs, and the poll interval for the list of peers. */
  readonly rotationMs: number;
}

export const DEFAULT_OPTIONS: CassiniOptions = {
  logAttempts: 4,
  staggerMs: 2_000,
  resubmissionTimeoutMs: 10_000,
  maxBackoffMs: 5_000,
  rotationStaggerMs: 9_000,
  rotationMs: 2_000,
};

/** What a loop waits for between two steps. */
export interface Awaited {
  /** The facts whose views the step has read, by chain. */
  readonly facts: readonly (readonly [CassiniChain, readonly Fact[]])[];
  /** The monotonic time at which the step began. */
  readonly since: number;
  /** The time in which a change of the facts does not end the wait. */
  readonly pauseMs: number;
  /** The time after which the step must be repeated in any case. */
  readonly dueMs: number;
  /** Announces changes within this process. */
  readonly listener?: Listener | undefined;
}

/** The longest wait between two steps of a loop. */
const MAX_WAIT_MS = 60_000;
/** The same for a loop that waits for lane headers or signatures in a shared database. */
const SHARED_WAIT_MS = 1_000;

/** The state and dependencies that all loops of the relayer's messaging module (Cassini) share. */
export class CassiniRun {
  readonly options: CassiniOptions;
  readonly sets: SignerSets;
  /** Notified when this process has stored a signature or a lane header, or another one has signed. */
  readonly attested = new Notifier();
  private readonly logs: ReadonlyMap<bigint, SharedLogs>;

  constructor(
    readonly deps: CassiniDeps,
    readonly signal: AbortSignal,
  ) {
    this.options = { ...DEFAULT_OPTIONS, ...deps.options };
    const readers = new Map([...deps.chains].map(([chainId, { reader }]) => [chainId, reader]));
    this.sets = new SignerSets(readers, deps.clock);
    const gateways = new Map(deps.lanes.map(({ sourceChainId, sourceGateway }) => [sourceChainId, sourceGateway]));
    this.logs = new Map(
      [...gateways].map(([chainId, gateway]) => [chainId, new SharedLogs(gateway, this.chain(chainId).reader)]),
    );
  }

  /** The addresses of the validator's signing keys. */
  get ownKeys(): readonly string[] {
    return this.deps.signers.map(({ address }) => address);
  }

  /** Returns the addresses that determine this validator's turn to send: its signing keys, or else `fallback`. */
  operatorOr(fallback: string): Participant {
    return this.ownKeys.length > 0 ? this.ownKeys : fallback;
  }

  chain(chainId: bigint): CassiniChain {
    const chain = this.deps.chains.get(chainId);
    if (chain === undefined) throw new RangeError(`A lane refers to chain ${chainId}, which is not configured.`);
    return chain;
  }

  /**
   * Returns the log reader for a chain's gateway, which is shared by all lanes that have this chain as their source.
   */
  logsOf(chainId: bigint): SharedLogs {
    return this.logs.get(chainId) as SharedLogs;
  }

  /** Waits until the first of the awaited things has happened. */
  async wait({ facts, since, pauseMs, dueMs, listener }: Awaited, until: AbortSignal): Promise<void> {
    const { clock, store } = this.deps;
    const { controller, unlink } = linkAbort(until);
    const { signal } = controller;
    const changes = facts.map(async ([{ reader }, names]) => {
      await clock.sleep(pauseMs, signal);
      await reader.untilStale({ facts: names, since }, signal);
    });
    // Another process may store a lane header or a peer's signature without announcing it.
    const maxMs = listener !== undefined && store.isShared ? SHARED_WAIT_MS : MAX_WAIT_MS;
    const due = clock.sleep(Math.min(dueMs, maxMs), signal);
    const announced = listener === undefined ? [] : [listener.wait(MAX_WAIT_MS, signal)];
    try {
      await Promise.race([...changes, due, ...announced]);
    } finally {
      unlink();
      controller.abort(this);
    }
  }

  /** Repeats `step` until the run ends, or `until` aborts. */
  loop(
    part: Part,
    step: (signal: AbortSignal) => Promise<void>,
    context: { readonly lane?: LaneEnds; readonly peer?: string } = {},
    until: AbortSignal = this.signal,
  ): Promise<void> {
    const { clock, emit } = this.deps;
    const onError = (error: unknown, retryInMs: number): void =>
      emit({ kind: "failed", part, ...context, error, retryInMs });
    return repeat(step, { clock, maxBackoffMs: this.options.maxBackoffMs, onError }, until);
  }
}
