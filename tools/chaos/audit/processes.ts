import type { Disturbance } from "../schedule";

type Kind = Disturbance["kind"];

/** Logs and transactions of the processes. */
export interface ProcessFacts {
  /** Names of the processes that ended unexpectedly. */
  readonly deaths: readonly string[];
  /** Counts of log lines of level error and fatal, by process, message and error code. */
  readonly errors: ReadonlyMap<string, number>;
  /** Unsettled transactions of all senders. */
  readonly open: readonly string[];
  /** Kinds of disturbances by process, including those of its endpoints. */
  readonly suffered: ReadonlyMap<string, ReadonlySet<Kind>>;
  readonly invalidBatches: number;
}

interface Explanation {
  readonly error: RegExp;
  /** The process must have suffered one of these disturbances. */
  readonly by: readonly Kind[];
  /** Another process that must have suffered it instead. */
  readonly of?: string;
}

/** Messages of the relayer's log that the explanations below name. */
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
 * Errors explained by a disturbance, such as a lying endpoint, or a question without an answer while too few endpoints
 * are healthy.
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
  // Identity asks the host of files for a game's redirects.
  {
    error: new RegExp(`^${MESSAGES.requestFailed} (SERVER|RPC)_UNAVAILABLE$`),
    by: ["kill", "halt", "cutUpload", "reject"],
    of: "files",
  },
  // The pools reject every delivery while the lanes are filled. A lane that stays stuck fails the audit of lanes.
  { error: new RegExp(`^${MESSAGES.laneStuck}$`), by: ["fullLanes"] },
  // A base fee or a pool above what the configuration allows to offer.
  { error: new RegExp(`^${MESSAGES.needsOperator} underpriced$`), by: ["feeSpike", "highMinTip"] },
];

/** Errors that a false batch explains, whoever says them. */
const BY_INVALID_BATCH = [
  new RegExp(`: ${MESSAGES.invalidBatch}$`),
  new RegExp(`^sequencer: ${MESSAGES.failed} POSTING_REJECTED$`),
];

/** A library says this at each start on Node 20. */
const OLD_RUNTIME = "identity: oidc-provider WARNING: Unsupported runtime.";

export function auditProcesses({ deaths, errors, open, suffered, invalidBatches }: ProcessFacts): readonly string[] {
  const problems = deaths.map((name) => `${name} ended by itself`);
  const isExplained = (what: string): boolean => {
    if (what.startsWith(OLD_RUNTIME)) return true;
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
