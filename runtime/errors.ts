/** Codes of all errors that the relayer raises itself. */
export type RelayerErrorCode =
  | "CONFIG_INVALID"
  | "PROGRAM_MISSING"
  | "PROGRAM_UNSUPPORTED"
  | "ENDPOINT_UNAVAILABLE"
  | "ENDPOINT_DISAGREEMENT"
  | "HEADER_HASH_MISMATCH"
  | "PROOF_INVALID"
  | "PROOF_UNAVAILABLE"
  | "LOGS_INCOMPLETE"
  | "DATA_UNAVAILABLE"
  | "STATE_ROLLED_BACK"
  | "SNAPSHOT_REJECTED"
  | "CHAIN_ID_MISMATCH"
  | "CONTRACTS_INCOMPATIBLE"
  | "FINALITY_UNPROVEN"
  | "TRUST_EXPIRED"
  | "SIGNING_CONFLICT"
  | "LANE_MISMATCH"
  | "TRANSACTION_REVERTED"
  | "TRANSACTION_ABANDONED"
  | "INSUFFICIENT_BALANCE"
  | "BLOBS_NOT_TAKEN"
  | "BLOB_FEE_TOO_HIGH"
  | "KEYSTORE_INVALID"
  | "BACKUP_FAILED"
  | "BACKUP_DAMAGED"
  | "BACKUP_PASSWORD_INVALID"
  | "RESTORE_REFUSED"
  | "MOVE_FAILED"
  | "DATA_MOVED"
  | "DATA_NOT_MOVED"
  | "DATA_TOO_NEW"
  | "SIGNER_UNAVAILABLE"
  | "SIGNATURE_INVALID"
  | "STORE_INCOMPATIBLE"
  | "STORE_LOCKED"
  | "STORE_UNAVAILABLE"
  | "STATE_DAMAGED"
  | "FILE_UNUSABLE"
  | "SENDING_ELSEWHERE"
  | "LOG_LOCKED"
  | "LOG_CORRUPT"
  | "LOG_FAILED"
  | "LOG_DIVERGED"
  | "FOREIGN_BATCH"
  | "TAKEOVER_REQUIRED"
  | "POSTING_REJECTED";

export class RelayerError extends Error {
  readonly code: RelayerErrorCode;
  readonly retriable: boolean;
  readonly alert: boolean;
  readonly context: Readonly<Record<string, unknown>>;

  constructor(
    code: RelayerErrorCode,
    message: string,
    options: {
      readonly retriable?: boolean;
      readonly alert?: boolean;
      readonly context?: Readonly<Record<string, unknown>>;
      readonly cause?: unknown;
    } = {},
  ) {
    super(message, { cause: options.cause });
    this.name = "RelayerError";
    this.code = code;
    this.retriable = options.retriable ?? false;
    this.alert = options.alert ?? false;
    this.context = options.context ?? {};
  }
}

/** A call or gas estimate reverted; `data` is the revert data. */
export class ContractRevert extends Error {
  constructor(
    readonly data: string,
    message: string,
  ) {
    super(message);
    this.name = "ContractRevert";
  }
}

/**
 * Creates a retriable `ENDPOINT_UNAVAILABLE` error, for cases where the state that RPC endpoints report has not settled
 * yet.
 */
export const retriableError = (message: string): RelayerError =>
  new RelayerError("ENDPOINT_UNAVAILABLE", message, { retriable: true });

export const isRetriable = (error: unknown): boolean => error instanceof RelayerError && error.retriable;

/** Metric label of an error. */
export const failureCode = (error: unknown): string => (error instanceof RelayerError ? error.code : "UNEXPECTED");

export const describeError = (error: unknown): string => (error instanceof Error ? error.message : String(error));
