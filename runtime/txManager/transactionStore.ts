import type { SidecarBlob, TransactionOutcome } from "../ports";

/**
 * Persistent state of a sender. A row is the transaction of one key, with its current nonce and every signed attempt.
 * Each method is one atomic step and durable when its promise resolves.
 */

/**
 * `reserved`: has a nonce, nothing signed. `pending`: signed, perhaps broadcast, not seen mined. `mined`: an attempt is
 * on chain. `abandoned`: a no-op took the nonce. The first two are open.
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
  /** Wei; absent: none. */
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
  /** Oldest first, including those of earlier nonces. */
  readonly attempts: readonly TransactionAttempt[];
  /** Present exactly if the status is `mined`. */
  readonly outcome: TransactionOutcome | undefined;
}

export const isOpen = ({ status }: Pick<TransactionRow, "status">): boolean =>
  status === "reserved" || status === "pending";

/** Storage of transactions. At most one open row has a given nonce of an account, across all processes. */
export interface TransactionStore {
  /**
   * Creates a `reserved` row with the lowest nonce from `floor` on that no open or mined row of this account has; a
   * `floor` that is too high leaves a gap that later calls fill. If the key has a row already, returns it unchanged and
   * ignores the rest of the request.
   */
  reserve(request: TransactionRequest, floor: bigint): Promise<TransactionRow>;
  /**
   * Like {@link reserve}, but with exactly this nonce; undefined, without any change, if another open row of the
   * account has it.
   */
  reserveAt(request: TransactionRequest, nonce: bigint): Promise<TransactionRow | undefined>;
  /**
   * Assigns a row with `nonce` a new one, chosen as in {@link reserve}, and makes it `reserved`; its attempts stay. It
   * may keep its nonce if that is the lowest. No change if the row has another nonce by now. Returns the row
   * afterwards.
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
