import { hexlify } from "ethers";
import type { RulesResult, RulesCall } from "../../protocol/layer2/transition/rulesCall";
import { SdkError } from "../errors";
import type { GasMeter, Rules } from "./rules";

/** Executes the calls that layer 2 makes to game rules, with exactly the results that they would have on layer 1. */
export interface RulesExecutor {
  execute(call: RulesCall, meter?: GasMeter): Promise<RulesResult>;
}

/** Loads game rules by their address. It throws if the code is unavailable or contains a forbidden opcode. */
export interface RulesSource {
  rulesAt(address: string, callGas: number): Promise<Rules>;
}

/**
 * A `RulesExecutor` that runs the rules' layer 1 bytecode locally. As on chain, a call to an address without code has
 * no result. Code with a forbidden opcode could give different results on other nodes, so it causes an error that stops
 * execution.
 */
export class RulesBookExecutor implements RulesExecutor {
  constructor(private readonly source: RulesSource) {}

  async execute(call: RulesCall, meter?: GasMeter): Promise<RulesResult> {
    const rules = await this.rules(hexlify(call.rules), call.callGas);
    if (rules === undefined) return undefined;
    switch (call.call) {
      case "start":
        if (call.items.length > 0) return asState(await rules.startWithItems(call.setup, call.items, meter));
        return asState(await rules.start(call.setup, BigInt(call.players), meter));
      case "play":
        return asState(await rules.play(call.state, BigInt(call.player), call.move, meter));
      case "expire":
        return asState(await rules.expire(call.state, meter));
      case "outcome":
        return rules.outcome(call.state, BigInt(call.players), meter);
    }
  }

  private async rules(address: string, callGas: number): Promise<Rules | undefined> {
    try {
      return await this.source.rulesAt(address, callGas);
    } catch (error) {
      if (error instanceof SdkError && error.code === "RULES_MISSING") return undefined;
      throw error;
    }
  }
}

function asState(state: Uint8Array | undefined): RulesResult {
  return state === undefined ? undefined : { state };
}
