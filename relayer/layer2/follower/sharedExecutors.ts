import { LRUCache } from "lru-cache";
import { bytesToHex } from "../../../protocol/hex";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import type { RulesExecutor } from "../../../sdk/rules/rulesExecutor";

/** Least `callGas` of a game whose answers are kept: a lighter call takes hardly longer than looking it up. */
const HEAVY_GAS = 100_000;
/** Most answers in memory, whatever players submit. */
const CACHE_SIZE = 2_048;

/** Rules as a process's sequencer and its follower call them. */
export interface SharedExecutors {
  readonly ofSequencer: RulesExecutor;
  readonly ofFollower: RulesExecutor;
}

/**
 * Lets a follower use the answers that heavy rules gave the sequencer of its process, so that players do not wait while
 * a posted batch runs them again. Rules are pure, and an answer is reused only for the same call: results do not change.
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

/** Returns every field of a call, with its name. */
function keyOf(call: RulesCall): string {
  return Object.entries(call)
    .map(([name, value]) => `${name}=${value instanceof Uint8Array ? bytesToHex(value) : String(value)}`)
    .join(" ");
}
