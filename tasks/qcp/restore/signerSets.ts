import { quorumOf, sortSigners } from "../../../protocol/crosschain/quorum";

/** Mirrors `Quorum.MAX_SIGNERS`. */
const MAX_SIGNERS = 21;

/** The keys from which a set can be built if the published one shares too few with the elected one. */
export interface AvailableKeys {
  /** The elected keys that can still sign. */
  readonly working: readonly string[];
  /** The elected keys that can no longer sign, but that count toward the retention rule. No slashed key is among them. */
  readonly lost: readonly string[];
  /** The keys of current validators that have no working key in the elected set. */
  readonly newcomers: readonly string[];
  /** The size of the elected set, including its slashed keys. */
  readonly electedSize: number;
}

/**
 * Returns how many keys a restored set must share with the elected set, which is the last one that the gateway
 * installed normally. Mirrors `Quorum._restoreEpoch`.
 */
export function retainedNeeded(size: number, electedSize: number): number {
  return Math.floor(size / 3) + Math.floor(electedSize / 3) + 1;
}

/**
 * Builds a set that satisfies the retention rule and has a quorum of keys that can sign. It keeps as few lost keys as
 * possible, and then stays as close as possible to the elected set's size. Returns undefined if there is no such set.
 */
export function setOfPreviousKeys(keys: AvailableKeys, minSigners: number): readonly string[] | undefined {
  const { working, lost, newcomers, electedSize } = keys;
  const sizes = Array.from({ length: MAX_SIGNERS - minSigners + 1 }, (_, index) => minSigners + index);
  const plans = sizes.map((size) => {
    const kept = Math.min(working.length, size);
    const idle = Math.max(0, retainedNeeded(size, electedSize) - kept, size - kept - newcomers.length);
    return { size, kept, idle, distance: Math.abs(size - electedSize) };
  });
  const possible = plans.filter(({ size, kept, idle }) => {
    return idle <= lost.length && kept + idle <= size && size - idle >= quorumOf(size);
  });
  const [best] = possible.toSorted((a, b) => a.idle - b.idle || a.distance - b.distance);
  if (best === undefined) return undefined;
  const { size, kept, idle } = best;
  return sortSigners([...working.slice(0, kept), ...lost.slice(0, idle), ...newcomers.slice(0, size - kept - idle)]);
}
