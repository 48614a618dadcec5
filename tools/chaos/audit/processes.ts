import type { Takeovers } from "../failover/sequencerPair";
import type { Disturbance } from "../schedule";

type Kind = Disturbance["kind"];

/** What the audit knows about the processes: their crashes, logged errors and unsettled transactions. */
export interface ProcessFacts {
  /** Names of the processes that ended unexpectedly. */
  readonly deaths: readonly string[];
  /** Counts of log lines of level error and fatal, by process, message and error code. */
  readonly errors: ReadonlyMap<string, number>;
  /** Unsettled transactions of all transaction managers. */
  readonly open: readonly string[];
  /** The kinds of disturbance that each process has experienced, including those of its RPC endpoints. */
  readonly suffered: ReadonlyMap<string, ReadonlySet<Kind>>;
  readonly invalidBatches: number;
}

interface Explanation {
  readonly error: RegExp;
  /** The error is expected only if the process experienced one of these disturbances. */
  readonly by: readonly Kind[];
  /** If set, this process must have experienced the disturbance, instead of the one that logged the error. */
  readonly of?: string;
}

/** The log messages that the patterns below refer to. */
export const MESSAGES = {
  failed: "part failed, retrying",
  disagrees: "endpoint disagrees with the others",
  needsOperator: "transaction needs the operator",
  laneStuck: "lane stuck: the target rejects every delivery",
  invalidBatch: "invalid batch found",
  threadEnded: "layer 2 thread ended, replacing it",
  requestFailed: "request failed",
} as const;

/**
 * Logged errors that are expected after a disturbance, such as an RPC endpoint that returns wrong data, or a request
 * that fails because too few endpoints are healthy.
 */
const EXPLAINED: readonly Explanation[] = [
  { error: new RegExp(`^${MESSAGES.disagrees}$`), by: ["lie", "conspiracy"] },
  {
    error: new RegExp(
      `^${MESSAGES.failed} (HEADER_HASH_MISMATCH|CHAIN_ID_MISMATCH|PROOF_INVALID|ENDPOINT_DISAGREEMENT)$`,
    ),
    by: ["lie", "conspiracy"],
  },
  { error: new RegExp(`^${MESSAGES.failed} (LOGS_INCOMPLETE|PROOF_UNAVAILABLE)$`), by: ["reject"] },
  { error: new RegExp(`^${MESSAGES.threadEnded} ThreadEnded$`), by: ["threadCrash"] },
  { error: new RegExp(`^${MESSAGES.requestFailed} ENDPOINT_UNAVAILABLE$`), by: ["reject"] },
  // The identity service fetches a game's redirect URIs from the file server.
  {
    error: new RegExp(`^${MESSAGES.requestFailed} (SERVER|RPC)_UNAVAILABLE$`),
    by: ["kill", "halt", "cutUpload", "reject"],
    of: "files",
  },
  // All deliveries are rejected while the lanes are being filled. A lane that stays stuck fails the lane audit.
  { error: new RegExp(`^${MESSAGES.laneStuck}$`), by: ["fullLanes"] },
  // The base fee or the node's minimum tip is higher than the configuration allows the relayer to pay.
  { error: new RegExp(`^${MESSAGES.needsOperator} underpriced$`), by: ["feeSpike", "highMinTip"] },
];

/** Errors that are expected once an invalid batch has been posted, regardless of the process's disturbances. */
const BY_INVALID_BATCH = [
  new RegExp(`: ${MESSAGES.invalidBatch}$`),
  new RegExp(`^sequencer(-[12])?: ${MESSAGES.failed} POSTING_REJECTED$`),
];

/** Checks that a run with a standby has tested a failover. `takeovers` is undefined in a run without one. */
export function auditTakeovers(takeovers: Takeovers | undefined): readonly string[] {
  return takeovers?.kill === 0 ? ["the standby never took over from a killed leader"] : [];
}

export function auditProcesses({ deaths, errors, open, suffered, invalidBatches }: ProcessFacts): readonly string[] {
  const problems = deaths.map((name) => `${name} ended by itself`);
  const isExplained = (what: string): boolean => {
    if (invalidBatches > 0 && BY_INVALID_BATCH.some((error) => error.test(what))) return true;
    const [name = "", said = ""] = what.split(/: (.*)/s);
    return EXPLAINED.some(
      ({ error, by, of = name }) => error.test(said) && by.some((kind) => suffered.get(of)?.has(kind)),
    );
  };
  for (const [what, count] of errors) {
    if (!isExplained(what)) problems.push(`unexplained, ${count} times: ${what}`);
  }
  for (const one of open) problems.push(`a transaction was never settled: ${one}`);
  return problems;
}
