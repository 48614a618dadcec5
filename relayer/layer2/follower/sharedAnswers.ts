import { LRUCache } from "lru-cache";
import { bytesToHex } from "../../../protocol/hex";
import type { RulesAnswer, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import type { RulesAnswers } from "../../../sdk/rules/rulesAnswers";

/** Least `callGas` of a game whose answers are kept: a lighter call takes hardly longer than looking it up. */
const HEAVY_GAS = 100_000;
/** Most answers in memory, whatever players submit. */
const KEPT = 2_048;

/** Rules as a process's sequencer and its follower call them. */
export interface SharedAnswers {
  readonly ofSequencer: RulesAnswers;
  readonly ofFollower: RulesAnswers;
}

/**
 * Lets a follower use the answers that heavy rules gave the sequencer of its process, so that players do not wait while
 * a posted batch runs them again. Rules are pure, and an answer is reused only for the same call: results do not change.
 */
export function sharedAnswers(rules: RulesAnswers): SharedAnswers {
  const kept = new LRUCache<string, NonNullable<RulesAnswer>>({ max: KEPT });
  return {
    ofSequencer: {
      answer: async (call, meter) => {
        const answer = await rules.answer(call, meter);
        if (call.callGas >= HEAVY_GAS && answer !== undefined) kept.set(keyOf(call), answer);
        return answer;
      },
    },
    ofFollower: {
      answer: async (call, meter) =>
        (call.callGas >= HEAVY_GAS && meter === undefined ? kept.get(keyOf(call)) : undefined) ??
        rules.answer(call, meter),
    },
  };
}

/** Returns every field of a call, with its name. */
function keyOf(call: RulesCall): string {
  return Object.entries(call)
    .map(([name, value]) => `${name}=${value instanceof Uint8Array ? bytesToHex(value) : String(value)}`)
    .join(" ");
}
