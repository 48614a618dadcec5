/**
 * Everything that a leader must be able to do. The handover, the readiness of a standby, the suspension of timeouts, the
 * metrics and the faults of the failover benchmark are all derived from this list.
 *
 * `failure` describes a failure for the operator. `outage` is the cause under which timeouts are suspended while a
 * failure keeps moves from arriving, or undefined if players can still move.
 */
export const DUTIES = {
  recover: {
    description: "Restore the state from the log before serving players.",
    failure: "a step of the recovery keeps failing",
    outage: "recovering",
  },
  lease: {
    description: "Renew the lease.",
    failure: "the lease cannot be renewed",
    outage: "lease",
  },
  read: {
    description: "Read layer 1 from RPC endpoints that are up to date.",
    failure: "layer 1 cannot be read, or the RPC endpoints are behind",
    outage: "layer1",
  },
  log: {
    description: "Write transactions to the log.",
    failure: "writes to the log stall or fail",
    outage: "stalled",
  },
  execute: {
    description: "Verify, execute and seal transactions.",
    failure: "verifying, executing or sealing transactions stalls or fails",
    outage: "stalled",
  },
  reach: {
    description: "Be reachable for players at the site's public address.",
    failure: "players cannot reach this process",
    outage: "unreachable",
  },
  sign: {
    description: "Get the posting key's transactions signed.",
    failure: "the remote signer of the posting key fails",
    outage: undefined,
  },
  post: {
    description: "Get batches and the posting key's other transactions on chain.",
    failure: "batches or other transactions of the posting key do not get on chain",
    outage: undefined,
  },
  follow: {
    description: "Execute the posted batches, which provides the proofs for withdrawals.",
    failure: "the follower, which provides withdrawal proofs, hangs or fails",
    outage: undefined,
  },
} as const;

export type Duty = keyof typeof DUTIES;

export const DUTY_NAMES = Object.keys(DUTIES) as readonly Duty[];

/** A duty's current failure. */
export interface Failure {
  /** Time for which the failure is known to have lasted, in milliseconds. It is 0 if only the present is known. */
  readonly forMs: number;
  /** True if a player's move may be unable to arrive because of the failure. */
  readonly blocksMoves: boolean;
}

/** The state of every duty. It is undefined for a duty that is performed, or that the current role does not have. */
export type Failures = Readonly<Record<Duty, Failure | undefined>>;

/** Returns the duties that are failing. */
export const failingDuties = (failures: Failures): readonly Duty[] =>
  DUTY_NAMES.filter((duty) => failures[duty] !== undefined);

/** Describes the failures of some duties for the operator. */
export const describeFailures = (duties: readonly Duty[]): string =>
  duties.map((duty) => DUTIES[duty].failure).join(", and ");

/** What the main thread knows about the posting account. */
export interface SenderState {
  /** False while the account's remote signer fails. */
  readonly canSign: boolean;
  /** True while a transaction waits for a lower gas price or for funds, as it would in any other process. */
  readonly isWaiting: boolean;
  /** True if the process has been unable to read the final block, or has trailed another process, for too long. */
  readonly isBehind: boolean;
  /** True if a role that shares the account, such as a challenger, has been failing to send for too long. */
  readonly isStuck: boolean;
}
