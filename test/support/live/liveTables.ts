import { getBytes } from "ethers";
import { artifacts } from "hardhat";
import { readOutcome, readState } from "../../../protocol/game/gameCall";
import { LIVE_TABLE } from "../../../protocol/game/live";
import type { RulesCall, RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import { createRulesEvm } from "../../../sdk/rules/evmRules";
import { playInput, startInput, startWithItemsInput, stateInput } from "../../../sdk/rules/gameInput";
import { RuleBook } from "../../../sdk/rules/ruleBook";
import type { RulesSource } from "../../../sdk/rules/rulesExecutor";

/** The fields of a `SessionOpen` that every real-time table has. */
export const LIVE_TERMS = { ...LIVE_TABLE, allowsItems: 1 } as const;

export const mockLiveCode = async (): Promise<string> =>
  (await artifacts.readArtifact("LiveGameMock")).deployedBytecode;

/** Returns a source of rules that finds the same bytecode at every address. */
export const sourceOf = (code: string): RulesSource => new RuleBook({ getCode: async () => code });

function inputOf(call: RulesCall): Uint8Array {
  if (call.call === "play") return playInput(call.state, BigInt(call.player), call.move);
  if (call.call !== "start") return stateInput(call.call, call.state);
  if (call.items.length > 0) return startWithItemsInput(call.setup, call.items);
  return startInput(call.setup, BigInt(call.players));
}

/** Returns a function that runs real bytecode for the ledger's calls. The ledger's test helpers need it synchronous. */
export async function callerOf(code: string): Promise<(call: RulesCall) => RulesResult> {
  const evm = await createRulesEvm();
  const bytes = getBytes(code);
  return (call) => {
    const { kind, output } = evm.run(bytes, inputOf(call), call.callGas);
    if (kind !== "returned") return undefined;
    if (call.call === "outcome") return readOutcome(output, BigInt(call.players));
    const state = readState(output);
    return state && { state };
  };
}
