import type { Certificate, RollupTarget } from "../protocol/layer2/batches/certificate";
import type { Header, Rotation, Target } from "../protocol/crosschain/header";
import type { ProvenLane } from "../protocol/crosschain/laneStorage";

/**
 * Interfaces to the outside. Production and end-to-end tests use real implementations, unit tests pass fakes. Every
 * wait takes an AbortSignal.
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

/** Filter for logs. Each position of `topics` takes one value, several alternatives, or any (null). */
export interface LogFilter {
  readonly address: string | readonly string[];
  readonly topics: readonly (string | readonly string[] | null)[];
}

/** Logs of consecutive blocks, in order, up to and including `to`. */
export interface LogPage {
  readonly logs: readonly ChainLog[];
  readonly to: bigint;
}

/** Reads one chain through the operator's endpoints. No single endpoint is trusted, except by calls. */
export interface ChainReader {
  readonly chainId: bigint;
  /**
   * The latest final block: by validator votes on BSC, by a quorum of endpoints elsewhere. While the process's contracts
   * emit no logs, it may be the same one for ten seconds.
   */
  finalized(signal: AbortSignal): Promise<VerifiedBlock>;
  /** A block at or below the finalized one, with the same certainty. */
  block(number: bigint, signal: AbortSignal): Promise<VerifiedBlock>;
  /**
   * Unix seconds of a final block of any age, by a quorum of endpoints. Use it only to locate data that is verified
   * itself.
   */
  timestampOf(number: bigint, signal: AbortSignal): Promise<bigint>;
  /** State of a lane at the end of `block`, proven by `eth_getProof` against its state root. */
  laneState(gateway: string, remoteChainId: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<ProvenLane>;
  /**
   * Logs of finalized blocks starting at `from`, as many blocks as fit into one answer, at most up to `to`. Logs may be
   * missing or false: callers recompute hash chains over them and retry with another `attempt` on a mismatch. Attempt 0
   * asks any endpoint; 1, 2, … each ask one endpoint alone, in turn.
   */
  logs(
    query: LogFilter & { readonly from: bigint; readonly to: bigint; readonly attempt: number },
    signal: AbortSignal,
  ): Promise<LogPage>;
  /**
   * `eth_call` at the latest block of a single endpoint, with failover. Only for values that the contract checks again.
   */
  call(to: string, data: string, signal: AbortSignal): Promise<string>;
  /**
   * Like `call`, for loops that wait for a change. The answer is reused until the contracts emit logs, for at most 30
   * seconds, and may lack the caller's own last transaction.
   */
  cachedCall(to: string, data: string, signal: AbortSignal): Promise<string>;
  /** Gas estimate of most endpoints; throws a ContractRevert if the transaction would revert. */
  estimateGas(
    transaction: Pick<TransactionCall, "to" | "data" | "value"> & { readonly from: string },
    signal: AbortSignal,
  ): Promise<bigint>;
}

/** Current epoch of a gateway, read from its storage. */
export interface ProvenEpoch {
  readonly epoch: bigint;
  readonly validUntil: bigint;
  /** Ascending; empty without an epoch. */
  readonly signers: readonly string[];
  /** Present if RECOVERY installed the set, and not the validators. */
  readonly restored?: true;
}

/** Proven reads of a gateway's signer set, which rotations are signed from. */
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
   * Returns the first result of `accept` that is not undefined, trying the bodies of all endpoints.
   * @param emitted Logs of the wanted transactions. Only these are read if an endpoint finds them: strangers fill the
   * rest of a block.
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
  /** 48 bytes each. */
  readonly commitment: Uint8Array;
  readonly proof: Uint8Array;
}

/** A call to send as a transaction. */
export interface TransactionCall {
  /** Chosen by the caller, unique per account. */
  readonly key: string;
  readonly to: string;
  readonly data: string;
  /** Wei; default none. */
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

/** Sends transactions of one account on one chain. The only place that assigns nonces. */
export interface TxManager {
  readonly address: string;
  /**
   * Sends a call once per `key`, however often it is called and whatever crashes in between. Resolves when the
   * transaction is mined, which may not be final. Raises the fee of a stuck transaction within limits. Rejects with a
   * retriable error if the call was given up and a no-op took its nonce; with BLOBS_NOT_TAKEN if it has blobs and the
   * chain has none.
   */
  submit(request: TransactionCall, signal: AbortSignal): Promise<TransactionOutcome>;
  /**
   * Finishes the transactions that a crash left open. Call it before anything that leads to a `submit`. Resolves to the
   * signal under which this process may send: it aborts with `signal`, or when another process of this operator takes
   * over. Undefined: another process is sending.
   */
  recover(signal: AbortSignal): Promise<AbortSignal | undefined>;
}

/** The operator's attestation key. */
export interface AttestationSigner {
  readonly address: string;
  /** 64-byte EIP-2098 signature over a header for `target`. */
  signHeader(header: Header, target: Target): string;
  signRotation(rotation: Rotation, target: Target): string;
}

/** The attestation key, for batches of a rollup. */
export interface CertificateSigner {
  readonly address: string;
  /** 64-byte EIP-2098 signature. */
  signCertificate(certificate: Certificate, target: RollupTarget): string;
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

/** A header with one operator's signature, as served by the attestation endpoint. */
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
   * Attestations of headers from `source` to `target` with `sourceBlock` above `after`, oldest first; waits up to
   * `waitMs` for one. Returns those of one signer, so that `sourceBlock` works as a cursor: `signer`, or the peer
   * itself by default.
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
