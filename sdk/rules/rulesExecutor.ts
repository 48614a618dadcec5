import { hexlify } from "ethers";
import type { RulesResult, RulesCall } from "../../protocol/layer2/transition/rulesCall";
import { SdkError } from "../errors";
import type { GasMeter, Rules } from "./rules";

/** Answers the ledger's calls to game rules exactly as layer 1 would. */
export interface RulesExecutor {
  execute(call: RulesCall, meter?: GasMeter): Promise<RulesResult>;
}

/** Source of game rules by address; throws if their code is unavailable or not pure. */
export interface RulesSource {
  rulesAt(address: string, callGas: number): Promise<Rules>;
}

/**
 * Runs the bytecode of layer 1 locally. A call to an address without code has no answer, as on chain. Code that is not
 * pure could give different answers elsewhere, so it is rejected and execution stops.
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
