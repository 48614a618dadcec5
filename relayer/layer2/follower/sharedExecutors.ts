import { LRUCache } from "lru-cache";
import { bytesToHex } from "../../../protocol/hex";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import type { RulesExecutor } from "../../../sdk/rules/rulesExecutor";

/**
 * The minimum `callGas` of a game whose call results are cached. A lighter call takes hardly longer than a cache
 * lookup.
 */
const HEAVY_GAS = 100_000;
/** The maximum number of cached results, which bounds memory regardless of what players submit. */
const CACHE_SIZE = 2_048;

/** The executors through which the sequencer and the follower in one process call games' rules contracts. */
export interface SharedExecutors {
  readonly ofSequencer: RulesExecutor;
  readonly ofFollower: RulesExecutor;
}

/**
 * Creates executors that let the follower reuse the results of expensive rules calls that the sequencer in the same
 * process has already made. Without this, players would have to wait while the follower repeats those calls for a
 * posted batch.
 *
 * Rules contracts are pure and a result is reused only for an identical call, so caching never changes the outcome.
 */
export function sharedExecutors(rules: RulesExecutor): SharedExecutors {
  const cache = new LRUCache<string, NonNullable<RulesResult>>({ max: CACHE_SIZE });
  return {
    ofSequencer: {
      execute: async (call, meter) => {
        const result = await rules.execute(call, meter);
        if (call.callGas >= HEAVY_GAS && result !== undefined) cache.set(keyOf(call), result);
        return result;
      },
    },
    ofFollower: {
      execute: async (call, meter) =>
        (call.callGas >= HEAVY_GAS && meter === undefined ? cache.get(keyOf(call)) : undefined) ??
        rules.execute(call, meter),
    },
  };
}

/** Builds a cache key from the names and values of all fields of a call. */
function keyOf(call: RulesCall): string {
  return Object.entries(call)
    .map(([name, value]) => `${name}=${value instanceof Uint8Array ? bytesToHex(value) : String(value)}`)
    .join(" ");
}
