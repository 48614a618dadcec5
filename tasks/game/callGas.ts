import { getBytes } from "ethers";
import { MAX_CALL_GAS, MIN_CALL_GAS, isCallGas } from "../../protocol/game/gameCall";
import { LIVE_CALL_GAS } from "../../protocol/game/live";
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

/** Throws if `callGas` is too low for a real-time game. Its verdicts could fail, and its matches would be refunded. */
export function requireLiveGas(callGas: number): void {
  if (callGas >= LIVE_CALL_GAS) return;
  throw new TaskError(
    `--call-gas ${callGas}: a real-time game needs ${LIVE_CALL_GAS} gas to verify a verdict. Use that value.`,
  );
}

/** Plays trial games, and throws if `callGas` is too low for them. Code that cannot run is left to the registry to reject. */
export async function requireEnoughGas(code: string, callGas: number): Promise<void> {
  if (rejectionReason(getBytes(code)) !== undefined) return;
  const rules = await rulesOfCode(code);
  if (await rules.isLive()) return requireLiveGas(callGas);
  const problem = callGasProblem(callGas, (await playTrials(rules)).gas);
  if (problem !== undefined) throw new TaskError(`--call-gas ${callGas}: ${problem}`);
}
