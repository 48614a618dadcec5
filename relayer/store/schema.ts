import type { SqlEngine } from "../../runtime/sql/sqlEngine";

/**
 * Tables after the last migration. Integers are `bigint`; addresses, hashes and bytes are lowercase hex; integers that
 * may exceed 63 bits are decimal strings.
 */
export interface Schema {
  lanes: {
    /** The `laneId` derived from the source and target chain IDs and gateways. */
    id: string;
    source_chain_id: bigint;
    source_gateway: string;
    target_chain_id: bigint;
    target_gateway: string;
    /** Last processed block of the source; null if none. */
    cursor: bigint | null;
    /** The lane's epoch and header interval at the end of block `cursor`. Both are null while `cursor` is null. */
    epoch: bigint | null;
    header_interval: bigint | null;
  };
  /** Logs that lane watchers have read beyond their cursors and have not proven yet. */
  unproven_logs: {
    lane: string;
    first_block: bigint;
    last_block: bigint;
    /** JSON of `ChainLog` values. */
    logs: string;
  };
  messages: {
    lane: string;
    seq: bigint;
    packed: string;
    leaf: string;
    acc: string;
    block: bigint;
    transaction_hash: string;
  };
  results: {
    lane: string;
    idx: bigint;
    first: bigint;
    last: bigint;
    failures: string;
    payout: string;
    acc: string;
    block: bigint;
    transaction_hash: string;
  };
  headers: {
    lane: string;
    digest: string;
    source_block: bigint;
    epoch: bigint;
    to_seq: bigint;
    acc: string;
    ack_seq: bigint;
    res_acc: string;
    /** 1 if this operator has reproduced the header, or 0 if it is known only from another operator's attestation. */
    verified: bigint;
  };
  signed: {
    signer: string;
    scope: string;
    kind: string;
    key: bigint;
    content: string;
  };
  attestations: {
    lane: string;
    digest: string;
    signer: string;
    source_block: bigint;
    signature: string;
    own: bigint;
  };
  rotations: {
    target_chain_id: bigint;
    target_gateway: string;
    digest: string;
    signer: string;
    epoch: bigint;
    valid_until: bigint;
    /** Ascending addresses, joined by commas. */
    signers: string;
    signature: string;
    own: bigint;
  };
  /** Verified evidence of misbehavior, with at most one row per validator. */
  evidence: {
    validator: string;
    offense: string;
    /** JSON of one or two `Statement` values. */
    statements: string;
    /** JSON of a `LaneExcerpt`, or null if the proof needs no lane history. */
    excerpt: string | null;
    own: bigint;
    status: string;
    /** Unix milliseconds. `closed_at` uses the same unit, and is null while the evidence is open. */
    found_at: bigint;
    closed_at: bigint | null;
  };
  /** Signed statements that may turn out to be an offense. */
  evidence_candidates: {
    signer: string;
    origin: string;
    digest: string;
    kind: string;
    /** JSON of a `Statement`. */
    statement: string;
    /** When the examiner first saw the row and last checked it, in Unix seconds. Each is null until then. */
    seen_at: bigint | null;
    checked_at: bigint | null;
  };
  evidence_cursors: {
    chain_id: bigint;
    /** Last block whose transactions were searched for signatures. */
    block: bigint;
  };
  deliveries: {
    lane: string;
    key: string;
    source_block: bigint;
    in_seq: bigint;
    ack_seq: bigint;
    first: bigint;
    last: bigint;
    results: bigint;
    status: string;
    transaction_hash: string | null;
    gas_used: bigint | null;
    reason: string | null;
    planned_at: bigint;
    settled_at: bigint | null;
  };
  accounts: {
    chain_id: bigint;
    sender: string;
    /** Process that holds the lease; null if none. */
    holder: string | null;
    /** The lease's term number, incremented each time the lease is taken. */
    term: bigint;
    /** Unix milliseconds of the database's clock at which the lease expires. */
    expires_at: bigint | null;
    /** Roles of the process that holds the lease, separated by spaces. */
    roles: string | null;
    /** The length of the latest series of handovers, and the time of its last one on the database's clock. */
    handovers: bigint;
    handed_over_at: bigint;
  };
  /** The processes that share a sender account. See `SenderStatus`. */
  sender_statuses: {
    chain_id: bigint;
    sender: string;
    process: string;
    roles: string;
    /** The failing duties, separated by spaces. */
    failing: string;
    block: bigint | null;
    handovers: bigint;
    /** Unix milliseconds of the database's clock at which the status expires. */
    expires_at: bigint;
  };
  transactions: {
    chain_id: bigint;
    sender: string;
    key: string;
    to_address: string;
    data: string;
    /** Wei. */
    value: string;
    gas_limit: bigint;
    nonce: bigint;
    status: string;
    mined_hash: string | null;
    mined_succeeded: bigint | null;
    mined_block: bigint | null;
    mined_gas_used: bigint | null;
    created_at: bigint;
  };
  transaction_attempts: {
    hash: string;
    chain_id: bigint;
    sender: string;
    key: string;
    /** Order of creation within its transaction, from 0. */
    idx: bigint;
    raw: string;
    nonce: bigint;
    kind: string;
    max_fee_per_gas: string;
    max_priority_fee_per_gas: string;
    /** Set for blob transactions. */
    max_fee_per_blob_gas: string | null;
    created_at: bigint;
  };
  /** Blobs of open transactions; 0x-prefixed hex. */
  transaction_blobs: {
    chain_id: bigint;
    sender: string;
    key: string;
    /** The blob's index within its transaction, starting at 0. */
    idx: bigint;
    content: string;
    commitment: string;
    proof: string;
  };
  watched_channels: {
    chain_id: bigint;
    contract: string;
    channel_id: string;
    /** The state's version as a decimal string, zero-padded to 20 digits. */
    version: string;
    challenge_seconds: bigint;
    response: string;
    /** When the next poll is due, in Unix milliseconds. `ended_at` and `stored_at` use the same unit. */
    check_at: bigint;
    ended_at: bigint | null;
    stored_at: bigint;
    /** Number of challenge responses sent so far, across all versions. */
    responses: bigint;
  };
  /** Queue entries of rollups, as encoded by layer 1. */
  rollup_queue_entries: {
    chain_id: bigint;
    rollup: string;
    number: bigint;
    entry: string;
  };
  rollup_codes: {
    chain_id: bigint;
    rollup: string;
    address: string;
    /** Base64. */
    code: string;
  };
  rollup_queues: {
    chain_id: bigint;
    rollup: string;
    /** All entries queued up to the end of this block are stored. */
    block: bigint;
  };
  rollup_signed: {
    chain_id: bigint;
    rollup: string;
    signer: string;
    number: bigint;
    batch_hash: string;
  };
  rollup_certificates: {
    chain_id: bigint;
    rollup: string;
    batch_hash: string;
    epoch: bigint;
    signer: string;
    number: bigint;
    signature: string;
    own: bigint;
  };
  rollup_proofs: {
    chain_id: bigint;
    rollup: string;
    batch_hash: string;
    prover: string;
    /** The batch's number. */
    number: bigint;
    segment: bigint;
    /** Salt of the published commitment. */
    salt: string;
  };
  balance_samples: {
    chain_id: bigint;
    account: string;
    /** Unix milliseconds. */
    sampled_at: bigint;
    /** In wei, as a decimal number. */
    balance: string;
  };
  schedules: {
    chain_id: bigint;
    /** The address of the `AccessManager`. */
    manager: string;
    searched_to: bigint;
    /** The range of older blocks that remain to be searched. Both are null if there are none. */
    gap_from: bigint | null;
    gap_to: bigint | null;
    /** A JSON array with the pending calls. */
    calls: string;
  };
  followed_epochs: {
    chain_id: bigint;
    /** Hash of the trusted block from which the epoch was reached. */
    trusted_block: string;
    number: bigint;
    hash: string;
    /** A JSON array with the BLS keys of recently verified validator sets. */
    bls_keys: string;
  };
  /** The highest pruned position of each series of rows. `retention/watermarks.ts` defines the series. */
  watermarks: {
    series: string;
    position: bigint;
  };
  /** How far each series had settled in each hour of its retention window. */
  settlements: {
    series: string;
    /** The end of the hour by the chain's clock, in Unix seconds. */
    time: bigint;
    position: bigint;
  };
  /** What each final transaction has cost. These rows outlive the transactions. Amounts are in wei. */
  transaction_costs: {
    chain_id: bigint;
    sender: string;
    nonce: bigint;
    hash: string;
    /** The timestamp of its block, in Unix seconds. */
    mined_at: bigint;
    outcome: "succeeded" | "reverted" | "noop";
    gas: string;
    blob_gas: string;
    l1_fee: string;
    value: string;
  };
  /** One row that a process updates to test whether the store is writable. */
  write_checks: {
    id: bigint;
    count: bigint;
  };
}

/** The database that a store runs on. */
export type StoreEngine = SqlEngine<Schema>;
