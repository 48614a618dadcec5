import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { ChainEndpoint } from "../../runtime/config/endpointRules";
import type { KeySource } from "../../runtime/config/keystore";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";

export interface ChainConfig {
  readonly name: string;
  readonly chainId: bigint;
  readonly endpoints: readonly ChainEndpoint[];
  /** Number of endpoint operators that must agree; default: more than half. */
  readonly quorum: number;
  readonly finality: "finalized" | "safe" | "latest";
  /** Verifies BSC's finality by validator votes, starting from this block; undefined: endpoints are trusted. */
  readonly votes?: { readonly trustedBlock: string; readonly epochLength?: number | undefined } | undefined;
  readonly gateway: string;
  readonly registry: string | undefined;
  /** The registry's `Liveness` contract; undefined: this operator sends no liveness transactions. */
  readonly liveness: string | undefined;
  /** `StateChannels` contract, which a watchtower watches. */
  readonly stateChannels: string | undefined;
  readonly startBlock: bigint;
  readonly pollMs: number;
  readonly requestTimeoutMs: number;
  /** Blocks per `eth_getLogs`. */
  readonly logRange: number;
  /**
   * Age in seconds at which the latest final block means that the chain or its endpoints are stalled; undefined: no
   * limit.
   */
  readonly finalWithinSeconds: number | undefined;
  /** Minimum and maximum gas price of transactions, in wei. */
  readonly minGasPrice: bigint;
  readonly maxGasPrice: bigint;
  /** Maximum price of blob gas, in wei. */
  readonly maxBlobGasPrice: bigint;
  /** Address that receives delivery fees on this chain; default: the sender. */
  readonly payout: string | undefined;
}

/** Data availability of batches; `cheapest` decides per batch. */
export type DataRoute = "calldata" | "blobs" | "cheapest";

/** Limits and admission rules of a sequencer, documented in `config.example.yaml`. */
export interface SequencerConfig {
  readonly directory: string;
  readonly mode: DataRoute;
  /** `COSStaking` contract; undefined: stake gives no quota. */
  readonly staking: string | undefined;
  readonly batch: {
    readonly transactions: number;
    /** Undefined: as many as layer 1 accepts. */
    readonly bytes: number | undefined;
    readonly blobs: number;
    readonly entries: number;
    readonly ageMs: number;
  };
  readonly mempool: { readonly transactions: number; readonly bytes: number };
  readonly quotas: {
    readonly signerPercent: number;
    readonly ipPercent: number;
    readonly burstSeconds: number;
    readonly dailyGas: number;
    readonly sponsored: ReadonlySet<bigint>;
  };
  /** Highest stake of a fast table by asset, in its smallest units. */
  readonly fastStakes: ReadonlyMap<number, bigint>;
  /** Transactions per second from one network address. */
  readonly perIp: number;
  readonly threads: number;
  readonly kzgThreads: number;
  readonly receipts: number;
  readonly maxUnposted: number;
  readonly checkpointBytes: number;
  readonly takeOver: boolean;
}

/** The rollup of the home chain's record, which certifiers and challengers follow. */
export interface RollupConfig {
  readonly chainId: bigint;
  readonly address: string;
  /** Block in which the rollup was deployed. */
  readonly startBlock: bigint;
  readonly pollMs: number;
  /** Folder of the re-executed state. */
  readonly directory: string;
  /** Memory for parts of that state. */
  readonly cacheMegabytes: number;
  /** Folder for snapshots; undefined: none are written. */
  readonly snapshots: string | undefined;
  readonly snapshotHours: number;
  /** Additional nodes that serve snapshots and queue entries. */
  readonly peers: readonly string[];
  /** Address that receives rewards; default: the sender. */
  readonly payout: string | undefined;
  readonly freeze: boolean;
  /** Settings of the role sequencer. */
  readonly sequencer?: SequencerConfig;
}

export interface RelayerConfig {
  readonly operator: string;
  readonly roles: {
    readonly attestor: boolean;
    readonly deliverer: boolean;
    readonly watchtower: boolean;
    readonly certifier: boolean;
    readonly challenger: boolean;
    readonly sequencer: boolean;
  };
  readonly rollup: RollupConfig | undefined;
  readonly send: boolean;
  readonly chains: readonly ChainConfig[];
  /** Lanes in both directions. */
  readonly lanes: readonly LaneEnds[];
  readonly signer: KeySource | undefined;
  readonly sender: KeySource | undefined;
  readonly store: StoreLocation;
  readonly api: {
    readonly host: string;
    readonly port: number;
    readonly publicUrl: string | undefined;
    /** True if a process without roles accepts channel states for another process's watchtower. */
    readonly channels: boolean;
    /** Reverse proxies whose `X-Forwarded-For` is trusted. */
    readonly proxies: readonly string[];
  };
  readonly peers: { readonly static: readonly string[]; readonly fromRegistry: boolean };
  readonly logLevel: "trace" | "debug" | "info" | "warn" | "error";
}

/** True if a role of this process re-executes the rollup's batches. */
export const followsRollup = ({ roles }: Pick<RelayerConfig, "roles">): boolean =>
  roles.certifier || roles.challenger || roles.sequencer;

/** Returns the chain that a lane or the rollup names; loading requires that it is configured. */
export const chainOf = ({ chains }: Pick<RelayerConfig, "chains">, chainId: bigint): ChainConfig =>
  chains.find((chain) => chain.chainId === chainId) as ChainConfig;
