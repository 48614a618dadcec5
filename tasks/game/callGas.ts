import { MAX_CALL_GAS, MIN_CALL_GAS, isCallGas } from "../../protocol/game/gameCall";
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
