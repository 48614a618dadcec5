import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { repeat } from "../../runtime/async/loop";
import type {
  AttestationPeer,
  AttestationSigner,
  ChainReader,
  Clock,
  EpochReader,
  TxManager,
} from "../../runtime/ports";
import type { Store } from "../store/store";
import type { Authority } from "./epochs/authorityEpochs";
import type { Emit, Part } from "./cassiniEvents";
import type { DeliveryLimits } from "./deliverer/deliveryPlan";
import { SharedLogs } from "./watcher/sharedLogs";
import { SignerSets } from "./signerSets";

/** One chain as used by the lanes. All lanes to it share its sender, the only place that assigns nonces. */
export interface CassiniChain {
  readonly reader: ChainReader & EpochReader;
  /** Absent if sending is off. */
  readonly txManager?: TxManager;
  /** Last block before the gateway's deployment, or any earlier one. */
  readonly startBlock: bigint;
  /** Poll interval of the chain. */
  readonly pollMs: number;
  readonly limits?: DeliveryLimits;
  /** Address on this chain that receives fees for delivering its messages. */
  readonly payout: string;
}

export interface CassiniDeps {
  /** Lanes, one per direction. */
  readonly lanes: readonly LaneEnds[];
  readonly chains: ReadonlyMap<bigint, CassiniChain>;
  readonly store: Store;
  /** The operator's key; absent: nothing is signed. */
  readonly signer?: AttestationSigner;
  /** Currently known peers. */
  readonly peers: () => readonly AttestationPeer[];
  /** The gateway that the others follow, with its registry; absent: no rotations. */
  readonly authority?: Authority;
  readonly clock: Clock;
  readonly emit: Emit;
  readonly options?: Partial<CassiniOptions>;
}

export interface CassiniOptions {
  readonly logAttempts: number;
  readonly staggerMs: number;
  readonly ackDelayMs: number;
  readonly resubmissionTimeoutMs: number;
  readonly maxBackoffMs: number;
  /** Delay between two operators' turns at an epoch; longer than a transaction takes. */
  readonly rotationStaggerMs: number;
  /** Poll interval for epochs and the list of peers. */
  readonly rotationMs: number;
}

const DEFAULT_OPTIONS: CassiniOptions = {
  logAttempts: 4,
  staggerMs: 1_000,
  ackDelayMs: 250,
  resubmissionTimeoutMs: 15_000,
  maxBackoffMs: 5_000,
  rotationStaggerMs: 5_000,
  rotationMs: 2_000,
};

/** Everything that the loops of all lanes share. */
export class CassiniRun {
  readonly options: CassiniOptions;
  readonly sets: SignerSets;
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

  chain(chainId: bigint): CassiniChain {
    const chain = this.deps.chains.get(chainId);
    if (chain === undefined) throw new RangeError(`A lane refers to chain ${chainId}, which is not configured.`);
    return chain;
  }

  /** Logs of a chain's gateway, for all lanes that begin there. */
  logsOf(chainId: bigint): SharedLogs {
    return this.logs.get(chainId) as SharedLogs;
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
