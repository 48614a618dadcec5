import { isTestChain } from "../../../protocol/chains";
import type { WorkRates } from "../../../protocol/layer2/batches/batchRateLimiter";

/** Above this percentage of its time, a follower needs longer to catch up after an outage than the outage lasted. */
const WARNING_PERCENT = 50;
/** Above this percentage of its time, a follower has no safe margin. */
const FAILURE_PERCENT = 80;
/** A follower executes batches on one core, and verifies their signatures on another. */
const MIN_CORES = 2;

/** The properties of a machine that decide whether it can follow a rollup. */
export interface Machine {
  /** The share of its time that the machine needs for the slowest batches at the rollup's rate limit, where 1 is all. */
  readonly share: number;
  readonly cores: number;
  readonly hasNativeRecovery: boolean;
}

export type MeasureMachine = (rates: WorkRates) => Promise<Machine>;

export type SpeedVerdict =
  | { readonly kind: "passed"; readonly detail: string }
  | { readonly kind: "warning" | "failure"; readonly detail: string; readonly remedy: string };

/** The remedy for a machine without the native `secp256k1` package. */
export const INSTALL_NATIVE_RECOVERY =
  "Use the container image or a release archive. Alternatively, install a C++ compiler, make and Python, and then " +
  "install the npm packages again.";
const USE_FASTER_MACHINE = "Stop other programs and measure again, or use a machine with a faster processor.";

/** Decides whether a machine can follow the rollup of a chain. On a test network, a failure is only a warning. */
export function judgeMachine({ share, cores, hasNativeRecovery }: Machine, chainId: bigint): SpeedVerdict {
  const percent = Math.round(100 * share);
  const needs = `This machine needs ${percent}% of its time at the rollup's limit.`;
  const unsafe = (cause: string, remedy: string): SpeedVerdict => ({
    kind: isTestChain(chainId) ? "warning" : "failure",
    detail: `${cause} A sequencer could post batches faster than this machine can safely check them.`,
    remedy,
  });
  if (!hasNativeRecovery) return unsafe("The native secp256k1 library is not installed.", INSTALL_NATIVE_RECOVERY);
  if (cores < MIN_CORES) return unsafe("This machine has only one core.", "Use a machine with at least two cores.");
  if (percent > FAILURE_PERCENT) return unsafe(needs, USE_FASTER_MACHINE);
  if (percent <= WARNING_PERCENT) return { kind: "passed", detail: needs };
  const hours = (percent / (100 - percent)).toFixed(1);
  const detail = `${needs} After an hour offline, it may need ${hours} hours to catch up.`;
  return { kind: "warning", detail, remedy: USE_FASTER_MACHINE };
}

/** What a command prints before it measures. A measurement blocks all timers, so a delayed notice would not appear. */
export const MEASURING = "Measuring whether this machine can follow the rollup. This takes about ten seconds.";
