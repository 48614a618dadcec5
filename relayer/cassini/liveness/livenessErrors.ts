import { LIVENESS } from "../../../protocol/abi/liveness";

/** Reverts that mean that another operator was faster or the chain's clock is behind. */
const OVERTAKEN: ReadonlySet<string> = new Set([
  "SampleExists",
  "NoSample",
  "SourceBlockOutOfRange",
  "PeriodStillOpen",
  "PeriodAlreadyClosed",
]);

/** Name of the revert that rejected a call; undefined if it only came too early or too late. */
export function livenessRefusal(data: string): string | undefined {
  let name = data;
  try {
    name = LIVENESS.parseError(data)?.name ?? data;
  } catch {
    // Error of a contract that it called.
  }
  return OVERTAKEN.has(name) ? undefined : name;
}
