import { getBytes } from "ethers";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import type { RulesEvm } from "../../../sdk/rules/engine/rulesEvm";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import type { Rules } from "../../../sdk/rules/rules";
import type { GameName } from "../../../protocol/api/siteNetwork";

let evm: Promise<RulesEvm> | undefined;

/** Returns the rules of a sample game, run by its deployed bytecode. */
export async function rulesOf(game: GameName): Promise<Rules> {
  evm ??= createRulesEvm();
  return new EvmRules(await evm, getBytes(SAMPLE_RULES[game]));
}
