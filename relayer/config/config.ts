import type { Fork } from "../../protocol/bsc/forks";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { ChainEndpoint } from "../../runtime/config/endpointRules";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { KeySource } from "../../runtime/config/keystore";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";

export interface ChainConfig {
  readonly name: string;
  readonly chainId: bigint;
  readonly endpoints: readonly ChainEndpoint[];
  /** The number of RPC providers that must agree. Defaults to more than half of them. */
  readonly quorum: number;
  readonly finality: "finalized" | "safe" | "latest";
  /**
   * Settings for verifying BSC finality from validator votes, starting at `trustedBlock`. If undefined, the RPC
   * endpoints are trusted.
   */
  readonly votes?: { readonly trustedBlock: string; readonly epochLength?: number | undefined } | undefined;
  /** The built-in and configured hard forks, in order of activation. */
  readonly forks: readonly Fork[];
  /** True if the operator chose to trust an RPC quorum on a chain with validator votes. `votes` is then undefined. */
  readonly quorumFallback: boolean;
  /** All contracts in the chain's deployment file, by name. */
  readonly contracts: Readonly<Record<string, { readonly address: string }>>;
  readonly gateway: string;
  /** The address of the `AccessManager`. If undefined, this relayer does not watch for scheduled calls. */
  readonly accessManager?: string | undefined;
  readonly registry: string | undefined;
  /** The address of the `Liveness` contract. If undefined, this relayer sends no liveness transactions. */
  readonly liveness: string | undefined;
  /** `StateChannels` contract, which a watchtower watches. */
  readonly stateChannels: string | undefined;
  readonly startBlock: bigint;
  readonly pollMs: number;
  /** How long an acknowledgment to this chain may wait for others that can share its transaction. */
  readonly ackDelayMs: number;
  readonly requestTimeoutMs: number;
  /** Blocks per `eth_getLogs`. */
  readonly logRange: number;
  /**
   * The maximum age of the latest finalized block, in seconds. Beyond it, the chain or its RPC endpoints are considered
   * stalled. If undefined, there is no limit.
   */
  readonly finalWithinSeconds: number | undefined;
  /** Minimum and maximum gas price of transactions, in wei. */
  readonly minGasPrice: bigint;
  readonly maxGasPrice: bigint;
  /** Maximum price of blob gas, in wei. */
  readonly maxBlobGasPrice: bigint;
  /** The address that receives delivery fees on this chain. Defaults to the sender account. */
  readonly payout: string | undefined;
}

/** How the sequencer publishes batch data on layer 1. `cheapest` chooses between calldata and blobs for each batch. */
export type DataRoute = "calldata" | "blobs" | "cheapest";

/** Limits and admission rules of a sequencer, documented in `services/config.example.yaml`. */
export interface SequencerConfig {
  readonly directory: string;
  /** The URL of the database that holds the log instead of `directory`, and that standbys share. */
  readonly postgres?: string | undefined;
  readonly mode: DataRoute;
  /** The origin at which players reach the sequencer. If it is set, timeouts are suspended while it is unreachable. */
  readonly origin?: string | undefined;
  /** The address of the `COSStaking` contract. If undefined, staking COS grants no transaction quota. */
  readonly staking: string | undefined;
  /** How a site's sequencer reads stakes, which anyone can make it do. If undefined, it uses its own endpoints. */
  readonly visitorRpc?: VisitorRpcConfig;
  readonly batch: {
    readonly transactions: number;
    /** The maximum size of a batch, in bytes. If undefined, it is the largest size that layer 1 accepts. */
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
  /**
   * The maximum wager at a fast table (one with turns shorter than an hour), by asset, in the asset's smallest unit.
   */
  readonly fastStakes: ReadonlyMap<number, bigint>;
  /** If false, the sequencer seats players only at free tables. The default is true. */
  readonly wagers?: boolean | undefined;
  /** The maximum number of transactions per second from one client. An IP address may send four times as many. */
  readonly perClient: number;
  /** The maximum number of WebSockets in the seat lane. */
  readonly seatSockets: number;
  /**
   * The gas that the posted limit of a call to a game's rules leaves beyond what the call has used, in percent. If false,
   * no limits are posted. None are posted during an unknown hard fork either.
   */
  readonly gasMarginPercent: number | false;
  readonly threads: number;
  readonly kzgThreads: number;
  readonly receipts: number;
  readonly maxUnposted: number;
  readonly checkpointBytes: number;
  readonly takeOver: boolean;
}

/**
 * The settings for the rollup that certifiers and challengers follow. Its address comes from the home chain's
 * deployment file.
 */
export interface RollupConfig {
  readonly chainId: bigint;
  readonly address: string;
  /** Block in which the rollup was deployed. */
  readonly startBlock: bigint;
  readonly pollMs: number;
  /** The directory that stores the re-executed layer 2 state. */
  readonly directory: string;
  /** The size of the in-memory cache for the layer 2 state, in megabytes. */
  readonly cacheMegabytes: number;
  /** The directory to which state snapshots are written. If undefined, no snapshots are written. */
  readonly snapshots: string | undefined;
  readonly snapshotHours: number;
  /** The URLs of additional rollup nodes that serve snapshots and L1 queue entries. */
  readonly peers: readonly string[];
  /** The address that receives fraud proof rewards. Defaults to the sender account. */
  readonly payout: string | undefined;
  readonly freeze: boolean;
  /** The settings of the sequencer role. */
  readonly sequencer?: SequencerConfig;
}

export interface RelayerConfig {
  /** The absolute path of the configuration file's folder. */
  readonly directory: string;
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
  /** True if the relayer submits slashing proofs against other validators. */
  readonly submitEvidence: boolean;
  /** True if the operator has not set `submitEvidence`. The relayer then reports only once its own key is registered. */
  readonly isEvidenceDefault: boolean;
  readonly chains: readonly ChainConfig[];
  /** Lanes in both directions. */
  readonly lanes: readonly LaneEnds[];
  readonly signer: KeySource | undefined;
  /** The key that replaces `signer` during a key rotation. Each of the two signs for the epochs that contain it. */
  readonly nextSigner?: KeySource | undefined;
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
    /** The file with the secret that signs a site's tokens. Only the services of a site have one. */
    readonly tokenSecretFile?: string;
  };
  readonly peers: { readonly static: readonly string[]; readonly fromRegistry: boolean };
  readonly logLevel: "trace" | "debug" | "info" | "warn" | "error";
}

/** True if a role of this process re-executes the rollup's batches. */
export const followsRollup = ({ roles }: Pick<RelayerConfig, "roles">): boolean =>
  roles.certifier || roles.challenger || roles.sequencer;

/** True if delivering messages is this process's only role, so that the state of the rollup does not concern it. */
export const onlyDelivers = ({ roles: { deliverer, ...others } }: Pick<RelayerConfig, "roles">): boolean =>
  deliverer && !Object.values(others).includes(true);

/**
 * Returns the configuration of a chain that a lane or the rollup refers to. Configuration loading guarantees that such
 * a chain exists.
 */
export const chainOf = ({ chains }: Pick<RelayerConfig, "chains">, chainId: bigint): ChainConfig =>
  chains.find((chain) => chain.chainId === chainId) as ChainConfig;
