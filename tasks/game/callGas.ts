import { getBytes } from "ethers";
import { MAX_CALL_GAS, MIN_CALL_GAS, isCallGas } from "../../protocol/game/gameCall";
import { callGasProblem, rejectionReason } from "../../protocol/game/rulesCheck";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import { playTrials } from "../../sdk/rules/trialGames";
import { parseWhole } from "../parseValues";
import { TaskError } from "../taskError";

/** Parses `--call-gas`, and throws if the value is outside the range that the game registry accepts. */
export function parseCallGas(text: string): number {
  const callGas = Number(parseWhole("call-gas", text));
  if (!isCallGas(callGas)) {
    throw new TaskError(`--call-gas ${text}: the value must be between ${MIN_CALL_GAS} and ${MAX_CALL_GAS}.`);
  }
  return callGas;
}

/** Plays trial games, and throws if `callGas` is too low for them. Code that cannot run is left to the registry to reject. */
export async function requireEnoughGas(code: string, callGas: number): Promise<void> {
  if (rejectionReason(getBytes(code)) !== undefined) return;
  const problem = callGasProblem(callGas, (await playTrials(await rulesOfCode(code))).gas);
  if (problem !== undefined) throw new TaskError(`--call-gas ${callGas}: ${problem}`);
}
