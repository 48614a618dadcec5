import { getBytes } from "ethers";
import type { Outcome } from "../../protocol/game/gameCall";
import { TICK_GAS } from "../../protocol/game/live";
import type { RulesEvm } from "../rules/engine/rulesEvm";
import { createRulesEvm } from "../rules/evmRules";
import { requirePure } from "../rules/ruleBook";
import { explainCall, type CompiledRules } from "../rules/testRules";
import { LiveRules } from "./liveRules";

/**
 * Loads the rules of a real-time game for a studio's tools, which must say why a call had no result.
 *
 * @param onFailure Called for each such call. `explain` returns a sentence such as `tick reverted with Broken().` It
 *   repeats the call, so use it only for a failure that you show.
 * @throws `RULES_MISSING` if the code is empty, or `RULES_IMPURE` if it contains a forbidden opcode.
 */
export async function explainedLiveRules(
  { abi = [], deployedBytecode }: CompiledRules,
  onFailure: (explain: () => string) => void,
): Promise<LiveRules> {
  const code = getBytes(deployedBytecode);
  requirePure(code, {});
  const evm = await createRulesEvm();
  let lastData: Uint8Array = new Uint8Array();
  const recording: RulesEvm = {
    run: (_code, data, gas) => {
      lastData = data;
      return evm.run(code, data, gas);
    },
  };
  const fail = (name: string): undefined => {
    const data = lastData;
    onFailure(() => `${name} ${explainCall({ evm, code, abi, gas: TICK_GAS }, name, data)[1]}.`);
    return undefined;
  };

  class ExplainedLiveRules extends LiveRules {
    override begin(seats: number, seed?: Uint8Array): Uint8Array | undefined {
      return super.begin(seats, seed) ?? fail("begin");
    }

    override tick(world: Uint8Array, inputs: readonly number[]): Uint8Array | undefined {
      return super.tick(world, inputs) ?? fail("tick");
    }

    override standing(world: Uint8Array, seats: number): Outcome | undefined {
      return super.standing(world, seats) ?? fail("standing");
    }
  }
  return new ExplainedLiveRules(recording, code);
}
