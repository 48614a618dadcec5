import type { LogFilter } from "../sdk/chain/logs/logFilter";
import type { Certificate, RollupTarget } from "../protocol/layer2/batches/certificate";
import type { Header, Rotation, Target } from "../protocol/crosschain/header";
import type { ProvenLane } from "../protocol/crosschain/laneStorage";

/**
 * Interfaces to external systems. Production code and end-to-end tests use real implementations, and unit tests pass
 * fakes. Every operation that waits takes an `AbortSignal`.
 */

/** A final block, proven by validator votes or a quorum of endpoints; its hash was recomputed from the header. */
export interface VerifiedBlock {
  readonly number: bigint;
  readonly hash: string;
  readonly parentHash: string;
  readonly stateRoot: string;
  readonly timestamp: bigint;
}

export interface ChainLog {
  readonly address: string;
  readonly topics: readonly string[];
  readonly data: string;
  readonly blockNumber: bigint;
  readonly blockHash: string;
  readonly transactionHash: string;
  readonly logIndex: number;
}

/** Logs of consecutive blocks, in order, up to and including `to`. */
export interface LogPage {
  readonly logs: readonly ChainLog[];
  readonly to: bigint;
}

/**
 * Reads one chain through the operator's RPC endpoints. No single endpoint is trusted, except by `call` and
 * `cachedCall`.
 */
export interface ChainReader {
  readonly chainId: bigint;
  /** The measured time between two blocks, in milliseconds. Undefined if the reader does not poll the chain. */
  readonly blockMs?: number | undefined;
  /**
   * Returns the latest finalized block, verified by validator votes on BSC and by a quorum of RPC endpoints elsewhere.
   * While no watched fact changes, the same block may be returned for up to 24 seconds.
   */
  finalized(signal: AbortSignal): Promise<VerifiedBlock>;
  /** A block at or below the finalized one, with the same certainty. */
  block(number: bigint, signal: AbortSignal): Promise<VerifiedBlock>;
  /**
   * Returns the timestamp of a finalized block of any age, in Unix seconds. The value may rest only on a quorum of RPC
   * endpoints, so use it only to locate data that is verified separately.
   */
  timestampOf(number: bigint, signal: AbortSignal): Promise<bigint>;
  /** State of a lane at the end of `block`, proven by `eth_getProof` against its state root. */
  laneState(gateway: string, remoteChainId: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<ProvenLane>;
  /**
   * Returns the logs of finalized blocks from `from` up to at most `to`, covering as many blocks as fit in one
   * response.
   *
   * Logs may be missing or forged. Callers must recompute hash chains over them and retry with a different `attempt` on
   * a mismatch. Attempt 0 uses any endpoint, and each later attempt uses a single endpoint, in rotation.
   */
  logs(
    query: LogFilter & { readonly from: bigint; readonly to: bigint; readonly attempt: number },
    signal: AbortSignal,
  ): Promise<LogPage>;
  /**
   * `eth_call` at the latest block of a single endpoint, with failover. Only for values that the contract checks again.
   * @param gasLimit The gas available to the call. If it is not enough, the call throws `ContractRevert`.
   */
  call(to: string, data: string, signal: AbortSignal, gasLimit?: bigint): Promise<string>;
  /**
   * Like `call`, but for loops that poll for a change. The result is cached until its fact is seen to change, so it may
   * not reflect the caller's own latest transaction.
   */
  cachedCall(to: string, data: string, signal: AbortSignal): Promise<string>;
  /**
   * Returns the median of the RPC endpoints' gas estimates.
   * @throws `ContractRevert` if a majority of the responding endpoints report that the transaction would revert.
   */
  estimateGas(
    transaction: Pick<TransactionCall, "to" | "data" | "value"> & { readonly from: string },
    signal: AbortSignal,
  ): Promise<bigint>;
}

/** The parts of a chain's state for whose changes loops wait. */
export type Fact =
  /** What validators sign for a gateway's lanes: its messages, its results and its epoch. */
  | "lane headers"
  /** The progress, limits and pauses of a gateway's lanes. */
  | "lanes"
  | "epoch"
  | "validators"
  | "liveness"
  | "rollup"
  | "channels"
  /** The parameters that contracts were deployed with. */
  | "constants"
  /** Everything that the indexer stores. */
  | "index";

export interface FinalWait {
  readonly facts: readonly Fact[];
  /** The last block that the caller has processed. */
  readonly after: bigint;
  /** The caller processes only blocks whose number is a multiple of this. Default: 1. */
  readonly interval?: bigint;
  readonly timeoutMs: number;
}

export interface ViewWait {
  readonly facts: readonly Fact[];
  /** The monotonic time at which the caller began to read the views. */
  readonly since: number;
}

/**
 * Lets loops wait until something that they depend on has changed. A wait may also end without a change, and it ends at
 * once if the reader watches nothing or the chain is unavailable, so a loop must also pause between its steps.
 */
export interface FactReader {
  /** Resolves when `finalized` returns a block that may show a change of one of the facts, or after the timeout. */
  untilFinal(wait: FinalWait, signal: AbortSignal): Promise<void>;
  /**
   * Resolves when `cachedCall` may return a new result for one of the facts. It also resolves at least every 24 seconds,
   * after a read of the finalized block, so that the caller can check what has become due by the chain's time.
   */
  untilStale(wait: ViewWait, signal: AbortSignal): Promise<void>;
  /** Passes on a peer's claim that a final block shows a change. It is not trusted, and may be ignored. */
  hint(fact: Fact, block: bigint): void;
}

/** Current epoch of a gateway, read from its storage. */
export interface ProvenEpoch {
  readonly epoch: bigint;
  readonly validUntil: bigint;
  /** Signer addresses in ascending order. Empty if the gateway has no epoch yet. */
  readonly signers: readonly string[];
}

/** Reads a gateway's signer set with storage proofs. Signer set rotations are signed based on these reads. */
export interface EpochReader {
  /** Current epoch at the end of `block`; the set is proven by the code hash of its account. */
  currentEpoch(gateway: string, block: VerifiedBlock, signal: AbortSignal): Promise<ProvenEpoch>;
}

/** Reads of any contract without trust in a single endpoint: proven on BSC, by a quorum elsewhere. */
export interface StateReader {
  /** `eth_call` at the end of a final block. Use a recent one: nodes keep few states. */
  callAt(to: string, data: string, block: VerifiedBlock, signal: AbortSignal): Promise<string>;
  /** Code of an account at the end of a final block. */
  codeAt(account: string, block: VerifiedBlock, signal: AbortSignal): Promise<string>;
}

/** A transaction in a block. */
export interface BlockCall {
  readonly hash: string;
  readonly from: string;
  /** Undefined for a contract creation. */
  readonly to: string | undefined;
  readonly input: string;
  /** Versioned hashes of its blobs (EIP-4844). */
  readonly blobHashes: readonly string[];
}

export interface BlockBody {
  readonly number: bigint;
  /** Unix seconds. */
  readonly timestamp: bigint;
  readonly calls: readonly BlockCall[];
}

/** Reads block bodies from single endpoints; callers verify them against a known hash. */
export interface BodyReader {
  /**
   * Fetches a block's body from each endpoint in turn, and returns the first result of `accept` that is not undefined.
   * @param emitted A filter for the logs that the wanted transactions emit. If an endpoint finds such logs, only those
   * transactions are fetched, because anyone can fill the rest of a block.
   */
  fromBody<Value>(
    number: bigint,
    accept: (body: BlockBody) => Value | undefined,
    signal: AbortSignal,
    emitted?: LogFilter,
  ): Promise<Value>;
}

/** A blob from an endpoint, with commitment and proof if it serves them. Unverified. */
export type ServedBlob = SidecarBlob | { readonly blob: Uint8Array; readonly commitment?: never };

/** Reads blobs while nodes keep them: 18 days on BSC (BEP-336). */
export interface BlobReader {
  /** Returns the first result of `accept` that is not undefined, trying the blobs of all endpoints. */
  fromBlobs<Value>(
    transaction: string,
    accept: (blobs: readonly ServedBlob[]) => Promise<Value | undefined>,
    signal: AbortSignal,
  ): Promise<Value>;
}

/** Outcome of a mined transaction. */
export interface TransactionOutcome {
  readonly hash: string;
  readonly succeeded: boolean;
  readonly blockNumber: bigint;
  readonly gasUsed: bigint;
}

/** A blob with its KZG commitment and proof, as in a transaction's sidecar (EIP-4844, version 0). */
export interface SidecarBlob {
  /** 131,072 bytes: 4,096 field elements. */
  readonly blob: Uint8Array;
  /** The KZG commitment. The commitment and the proof are 48 bytes each. */
  readonly commitment: Uint8Array;
  readonly proof: Uint8Array;
}

/** A call to send as a transaction. */
export interface TransactionCall {
  /**
   * Idempotency key, chosen by the caller and unique per account. The key of a call with a `value` is stored
   * permanently. Any other key is pruned a day after its transaction is final, so simulate such a call first, and make
   * sure that its contract reverts a repetition.
   */
  readonly key: string;
  readonly to: string;
  readonly data: string;
  /** Amount to send, in wei. Defaults to 0. */
  readonly value?: bigint;
  readonly gasLimit: bigint;
  /** With blobs the transaction has type 3. */
  readonly blobs?: readonly SidecarBlob[];
}

/** Current gas prices in wei. */
export interface GasPrices {
  /** Per gas. */
  readonly gas: bigint;
  /** Per blob gas; undefined if the chain has no blobs. */
  readonly blobGas: bigint | undefined;
  /** Highest price per blob gas at which this account starts a blob transaction. */
  readonly maxBlobGas: bigint;
}

export interface GasMarket {
  prices(signal: AbortSignal): Promise<GasPrices>;
}

/**
 * The start or the end of one step of a loop that sends transactions. `failure` is the reason why the step failed. A
 * step reports `computing` before a computation that is slow in every process, so that it does not count as hanging.
 */
export type StepReport =
  | { readonly kind: "began" | "computing"; readonly loop: string }
  | { readonly kind: "ended"; readonly loop: string; readonly failure: string | undefined };

/** Sends transactions of one account on one chain. The only place that assigns nonces. */
export interface TxManager {
  readonly address: string;
  /**
   * Sends a call at most once per `key`, even if this method is called repeatedly or the process crashes in between.
   * The fee of a stuck transaction is raised within the configured limits.
   * @returns The outcome once the transaction is mined, which may be before it is final.
   * @throws `TRANSACTION_ABANDONED` if the call was given up, for example because it would revert after a delay.
   * @throws `BLOBS_NOT_TAKEN` if the call has blobs and the chain does not support them.
   */
  submit(request: TransactionCall, signal: AbortSignal): Promise<TransactionOutcome>;
  /**
   * Completes the transactions that were left open by a crash. Call this before any work that leads to a `submit`.
   * @returns A signal that stays active while this process may send, or undefined if another process is sending. It
   * aborts when `signal` aborts or when another process of this operator takes over. Until then, the same `signal` gives
   * the same result, so a new result tells the caller that another process may have worked in between.
   */
  recover(signal: AbortSignal): Promise<AbortSignal | undefined>;
  /** Called by `whileSending`. Only a transaction manager that holds a lease needs it. */
  reportStep?(report: StepReport): void;
}

/** A transaction before it is signed. Amounts are in wei. */
export interface UnsignedTransaction {
  /** 0 for a legacy transaction (EIP-155), 2 for EIP-1559, and 3 for a blob transaction (EIP-4844). */
  readonly type: 0 | 2 | 3;
  readonly chainId: bigint;
  readonly nonce: bigint;
  readonly gasLimit: bigint;
  readonly to: string;
  readonly value: bigint;
  readonly data: string;
  /** In type 0, this is the gas price. */
  readonly maxFeePerGas: bigint;
  /** Ignored in type 0. */
  readonly maxPriorityFeePerGas: bigint;
  /** This field and the next one are ignored unless the type is 3. */
  readonly maxFeePerBlobGas: bigint;
  readonly blobVersionedHashes: readonly string[];
}

/** The key of a sending account, held by a remote signer. */
export interface RemoteTransactionSigner {
  readonly address: string;
  /** Returns the signed transaction as hex, without a sidecar, after verifying that it matches the request. */
  requestTransaction(transaction: UnsignedTransaction, signal: AbortSignal): Promise<string>;
}

/**
 * The validator's signing key, used for lane headers and signer set rotations. A remote key returns a promise, which
 * can take seconds or reject with a retriable error, so never wait for it inside a database transaction.
 */
export interface AttestationSigner {
  readonly address: string;
  /** 64-byte EIP-2098 signature over a header for `target`. */
  signHeader(header: Header, target: Target, signal?: AbortSignal): string | Promise<string>;
  signRotation(rotation: Rotation, target: Target, signal?: AbortSignal): string | Promise<string>;
}

/** The validator's signing key, used for certificates of rollup batches. It can be remote, like `AttestationSigner`. */
export interface CertificateSigner {
  readonly address: string;
  /** 64-byte EIP-2098 signature. */
  signCertificate(certificate: Certificate, target: RollupTarget, signal?: AbortSignal): string | Promise<string>;
}

export interface Clock {
  /**
   * Unix milliseconds, for times that are stored, shared or compared with a chain. The clock may be set forward or
   * back.
   */
  now(): number;
  /** Milliseconds on a monotonic clock, for durations. */
  monotonic(): number;
  sleep(milliseconds: number, signal: AbortSignal): Promise<void>;
}

/** A lane header with one validator's signature, as served by a relayer's attestation API. */
export interface Attestation {
  readonly header: Header;
  readonly target: Target;
  readonly signer: string;
  readonly signature: string;
}

export interface RotationAttestation {
  readonly rotation: Rotation;
  readonly target: Target;
  readonly signer: string;
  readonly signature: string;
}

/** A certificate with one operator's signature. */
export interface SignedCertificate extends Certificate {
  readonly signer: string;
  readonly signature: string;
}

/** Attestations served by another operator. */
export interface AttestationPeer {
  readonly publicUrl: string;
  /**
   * Fetches attestations of lane headers from `source` to `target` whose `sourceBlock` is greater than `after`, oldest
   * first. Waits up to `waitMs` if there are none yet.
   *
   * All results come from one signer, so that `sourceBlock` can be used as a cursor. That signer is `signer` if given,
   * and otherwise the peer itself.
   */
  attestations(
    query: {
      readonly source: bigint;
      readonly target: bigint;
      readonly after: bigint;
      readonly signer?: string;
      readonly waitMs: number;
    },
    signal: AbortSignal,
  ): Promise<readonly Attestation[]>;
  rotations(
    query: { readonly target: bigint; readonly afterEpoch: bigint },
    signal: AbortSignal,
  ): Promise<readonly RotationAttestation[]>;
}
