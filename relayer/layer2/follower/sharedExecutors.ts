import { LRUCache } from "lru-cache";
import { bytesToHex } from "../../../protocol/hex";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import type { RulesExecutor } from "../../../sdk/rules/rulesExecutor";

/** The gas that a call must use for its result to be cached. A lighter call takes hardly longer than a cache lookup. */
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
 * The sequencer makes a call with the game's `callGas`, and the follower repeats it with the posted gas limit. Rules
 * contracts are pure and cannot read their gas, so the result is the same with any limit that covers the gas used.
 */
export function sharedExecutors(rules: RulesExecutor): SharedExecutors {
  const cache = new LRUCache<string, { readonly result: RulesResult; readonly gasUsed: number }>({ max: CACHE_SIZE });
  return {
    ofSequencer: {
      execute: async (call, meter) => {
        const own = { used: 0n };
        const result = await rules.execute(call, own);
        if (meter !== undefined) meter.used += own.used;
        const gasUsed = Number(own.used);
        if (gasUsed >= HEAVY_GAS && result !== undefined) cache.set(keyOf(call), { result, gasUsed });
        return result;
      },
    },
    ofFollower: {
      execute: async (call, meter) => {
        const known = call.callGas >= HEAVY_GAS && meter === undefined ? cache.get(keyOf(call)) : undefined;
        return known !== undefined && known.gasUsed <= call.callGas ? known.result : rules.execute(call, meter);
      },
    },
  };
}

/** Builds a cache key from the names and values of all fields of a call, except its gas limit. */
function keyOf(call: RulesCall): string {
  return Object.entries(call)
    .filter(([name]) => name !== "callGas")
    .map(([name, value]) => `${name}=${value instanceof Uint8Array ? bytesToHex(value) : String(value)}`)
    .join(" ");
}
