import type { SidecarBlob, TransactionOutcome } from "../ports";

/**
 * Persistent state of a transaction manager. Each row holds the transaction for one key, with its current nonce and
 * every signed attempt. Each method is atomic, and its changes are durable when its promise resolves.
 */

/**
 * The status of a stored transaction. `reserved` and `pending` transactions are called open.
 * - `reserved`: it has a nonce, but nothing has been signed with it yet.
 * - `pending`: it is signed and may have been broadcast, but has not been seen mined.
 * - `mined`: one of its attempts is on chain.
 * - `abandoned`: it was given up, usually because a no-op took its nonce.
 */
export type TransactionStatus = "reserved" | "pending" | "mined" | "abandoned";

/** One account on one chain. `sender` is a checksummed address. */
export interface TransactionAccount {
  readonly chainId: bigint;
  readonly sender: string;
}

/** Id of a row. `key` is chosen by the caller, unique per account. */
export interface TransactionId extends TransactionAccount {
  readonly key: string;
}

export interface TransactionRequest extends TransactionId {
  readonly to: string;
  readonly data: string;
  /** Amount to send, in wei. Defaults to 0. */
  readonly value?: bigint;
  readonly gasLimit: bigint;
  /** Blobs in its sidecar. */
  readonly blobs?: readonly SidecarBlob[];
  /** Unix milliseconds. */
  readonly createdAt: number;
}

/** A signed transaction. Its hash is unique. */
export interface TransactionAttempt {
  readonly hash: string;
  /** Bytes to broadcast, 0x-prefixed, without blobs. */
  readonly raw: string;
  /** Nonce with which it was signed. */
  readonly nonce: bigint;
  /** `call` executes the row's call; `noop` only uses up the nonce. */
  readonly kind: "call" | "noop";
  /** Highest price per gas in wei (up to 256 bits); the gas price of a legacy transaction. */
  readonly maxFeePerGas: bigint;
  /** In wei; equals `maxFeePerGas` for a legacy transaction. */
  readonly maxPriorityFeePerGas: bigint;
  /** Highest price per blob gas in wei; present exactly for type 3. */
  readonly maxFeePerBlobGas?: bigint;
  /** Unix milliseconds. */
  readonly createdAt: number;
}

/** A stored transaction. Its `blobs` are kept while it is open. */
export interface TransactionRow extends TransactionRequest {
  readonly nonce: bigint;
  readonly status: TransactionStatus;
  /**
   * All signed attempts, oldest first, including those signed with earlier nonces. A `mined` row has none only if it is
   * final and has been pruned.
   */
  readonly attempts: readonly TransactionAttempt[];
  /** Present exactly if the status is `mined`. */
  readonly outcome: TransactionOutcome | undefined;
}

/** Key of the no-op that closes a gap. */
export const gapKey = (nonce: bigint): string => `gap:${nonce}`;

export const isOpen = ({ status }: Pick<TransactionRow, "status">): boolean =>
  status === "reserved" || status === "pending";

/** Storage of transactions. At most one open row has a given nonce of an account, across all processes. */
export interface TransactionStore {
  /**
   * Creates a `reserved` row with the lowest nonce at or above `floor` that no open or mined row of this account uses.
   * If `floor` is too high, it leaves a gap that later calls fill. If a row with this key already exists, it is
   * returned unchanged and the rest of the request is ignored.
   */
  reserve(request: TransactionRequest, floor: bigint): Promise<TransactionRow>;
  /**
   * Like {@link reserve}, but uses exactly the given nonce. Returns undefined, without changing anything, if another
   * open row of the account has that nonce.
   */
  reserveAt(request: TransactionRequest, nonce: bigint): Promise<TransactionRow | undefined>;
  /**
   * Gives a row a new nonce, chosen as in {@link reserve}, and sets its status to `reserved`. The row keeps its
   * attempts, and may get the same nonce again if that is the lowest free one. Nothing changes if the row's nonce is no
   * longer `nonce`.
   * @returns The row after the update.
   */
  reassign(id: TransactionId, nonce: bigint, floor: bigint): Promise<TransactionRow>;
  /**
   * Adds an attempt to an open row and makes it `pending`. Returns false, without any change, if the row is not open or
   * has another nonce: the attempt must not be broadcast then.
   */
  addAttempt(id: TransactionId, attempt: TransactionAttempt): Promise<boolean>;
  /** Stores the blobs of a settled row again before it is reopened. Returns the row afterwards. */
  keepBlobs(id: TransactionId, blobs: readonly SidecarBlob[]): Promise<TransactionRow>;
  /** Marks an open or mined row as `mined` with this outcome and drops its blobs. */
  settleMined(id: TransactionId, outcome: TransactionOutcome): Promise<void>;
  /** Marks an open row as `abandoned` and drops its blobs; other rows stay unchanged. */
  settleAbandoned(id: TransactionId): Promise<void>;
  /**
   * Makes a `mined` row `pending` again after a reorg removed its block. Other rows stay unchanged, as does one whose
   * nonce another open row has by now. Returns the row afterwards.
   */
  reopen(id: TransactionId): Promise<TransactionRow>;
  find(id: TransactionId): Promise<TransactionRow | undefined>;
  /** All rows with this nonce, or with an attempt of this nonce. */
  findByNonce(account: TransactionAccount, nonce: bigint): Promise<readonly TransactionRow[]>;
  /** Open rows, by ascending nonce. */
  open(account: TransactionAccount): Promise<readonly TransactionRow[]>;
}
