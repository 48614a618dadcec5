import { describeError } from "../../../runtime/errors";
import { withoutCredentials } from "../../../runtime/secretUrl";
import type { CheckMetrics } from "../../../runtime/metrics/checkMetrics";
import type { ChainConfig } from "../../config/config";
import type { QuorumReserve } from "../quorumReserve";

/** The states that cost an operator money. Each is also the name of an alert. */
export const PROBLEMS = [
  "StateUnknown",
  "DiskSpaceLow",
  "SenderBalanceLow",
  "SenderBalanceRunningOut",
  "ValidatorRemoved",
  "ValidatorClosed",
  "ValidatorNotActive",
  "SignerReplaced",
  "SignerNotInSet",
  "LivenessChecksMissed",
  "QuorumWithoutReserve",
  "EpochEndsSoon",
  "CallScheduled",
  "RecoveryAdmissionScheduled",
  "UnpublishedSetScheduled",
  "RollupFrozen",
  "RollupOverdue",
  "SequencerCannotPost",
  "SequencerHasNoLeader",
  "SequencerHasNoStandby",
] as const;

export interface Problem {
  readonly name: (typeof PROBLEMS)[number];
  /** What is wrong, and what the operator should do about it. */
  readonly message: string;
}

/** The balance of an account that pays for gas. */
export interface BalanceFigures {
  readonly chain: string;
  readonly account: string;
  readonly wei: bigint;
  readonly symbol: string;
  /** How long the balance lasts at the recent rate of spending. If it is null, `outlook` says why. */
  readonly secondsLeft: number | null;
  readonly outlook: string;
}

/** The values behind a reading's summary, which `--json` prints. */
export interface Figures {
  readonly balance?: BalanceFigures;
  readonly quorum?: Pick<QuorumReserve, "reserve" | "missing"> & { readonly isLost: boolean };
}

/** The result of running a check once. */
export interface Reading {
  /** One line that describes the state, whether or not it has problems. */
  readonly summary: string;
  /** Further lines for `relayer status`. */
  readonly details?: readonly string[];
  readonly figures?: Figures;
  readonly problems: readonly Problem[];
  /** Publishes the reading's figures. Only a running process calls this, so it may also write to the store. */
  readonly record?: (metrics: CheckMetrics) => void | Promise<void>;
}

/**
 * Reads one part of an operator's state, and decides which problems it has. The `status` commands, the log and the
 * `relayer_problem` metric all report the result of the same checks, so each threshold exists only once.
 */
export interface StateCheck {
  /** The part of the state that is read, such as `balance`. */
  readonly name: string;
  /** The chain or directory that the check concerns, as the operator knows it. */
  readonly subject: string;
  /** The metric labels that identify the subject. */
  readonly labels: { readonly chain: string } | { readonly directory: string };
  /** Set to true if the check makes many requests, so that a running process repeats it less often. */
  readonly isExpensive?: boolean;
  read(signal: AbortSignal): Promise<Reading>;
}

/** Returns the subject and labels of a check that concerns a chain. */
export const onChain = ({ name, chainId }: ChainConfig) => ({ subject: name, labels: { chain: `${chainId}` } });

/** Returns a list with the problem if `applies` is true, and an empty list otherwise. */
export const problemIf = (applies: boolean, name: Problem["name"], message: string): readonly Problem[] =>
  applies ? [{ name, message }] : [];

/** Describes a state that could not be read. `what` is a noun phrase, such as "the balance of bsc". */
export const unknownState = (what: string, error: unknown): string =>
  `${what} is unknown (${withoutCredentials(describeError(error))}). Run \`doctor\` to find the cause.`;

/** Runs a check. It never rejects: a state that cannot be read has the problem `StateUnknown`. */
export async function runCheck(check: StateCheck, signal: AbortSignal): Promise<Reading> {
  try {
    return await check.read(signal);
  } catch (error) {
    const message = unknownState(`the state of the ${check.name} (${check.subject})`, error);
    return { summary: `${check.name} unknown`, problems: [{ name: "StateUnknown", message }] };
  }
}
