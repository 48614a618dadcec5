import { GAME_RULES } from "../../../../../protocol/abi/gameRules";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import { hexToBytes } from "../../../../../protocol/hex";
import { createRulesEvm } from "../../../../../sdk/rules/evmRules";

/** Returns the bitmap of the achievements that a seat has earned in a final state, as a decimal string. */
export async function achievementsIn(
  { code, callGas }: Pick<GameWithRules, "code" | "callGas">,
  state: string,
  seat: number,
): Promise<string> {
  const evm = await createRulesEvm();
  const input = hexToBytes(GAME_RULES.encodeFunctionData("achievements", [state]));
  const { kind, output } = evm.run(hexToBytes(code), input, callGas);
  if (kind !== "returned") return "0";
  const [bitmaps] = GAME_RULES.decodeFunctionResult("achievements", output);
  return `${bitmaps[seat] ?? 0n}`;
}
