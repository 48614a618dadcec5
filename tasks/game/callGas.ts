import { MAX_CALL_GAS, MIN_CALL_GAS } from "../../protocol/gameAnswer";
import { parseWhole } from "../parseValues";
import { Refusal } from "../refusal";

/** Reads `--call-gas`; refuses a value that the registry refuses. */
export function parseCallGas(text: string): number {
  const callGas = Number(parseWhole("call-gas", text));
  if (callGas < MIN_CALL_GAS || callGas > MAX_CALL_GAS) {
    throw new Refusal(`--call-gas ${text}: give ${MIN_CALL_GAS} to ${MAX_CALL_GAS}`);
  }
  return callGas;
}
