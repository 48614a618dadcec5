// eslint-disable-next-line no-restricted-imports -- A studio's ABI is not known until run time.
import { Interface, type InterfaceAbi } from "ethers";
import type { GameRulesAbi } from "../abi/gameRules";
import type { FunctionName } from "../contractAbi";
import { MAX_CALL_GAS } from "./gameCall";
import { opcodeName } from "./opcodes";
import { inspectCode } from "./purity";
import { likelyCause } from "./purityCause";
import { MICROS, WORK_RATES } from "../layer2/batches/batchRateLimiter";

const FUNCTIONS = [
  "start(bytes,uint256)",
  "play(bytes,uint256,bytes)",
  "turn(bytes)",
  "expire(bytes)",
  "outcome(bytes)",
] as const satisfies `${FunctionName<GameRulesAbi>}(${string})`[];

/** Lists the functions of `IGame` that a contract does not have. */
export function missingFunctions(abi: InterfaceAbi): readonly string[] {
  const contract = new Interface(abi);
  return FUNCTIONS.filter((signature) => contract.getFunction(signature) === null);
}

/** Explains why the registry would reject a rules contract's bytecode. Returns undefined if it would accept it. */
export function rejectionReason(code: Uint8Array): string | undefined {
  const purity = inspectCode(code);
  if (purity.kind === "pure") return undefined;
  if (purity.kind === "empty") return "it has no code";
  const { offset, opcode } = purity;
  const byte = `0x${opcode.toString(16).padStart(2, "0")}`;
  return [
    `it contains the forbidden opcode ${opcodeName(opcode) ?? "UNKNOWN"} (${byte}) ` +
      `at offset ${offset} of ${code.length} bytes`,
    `likely cause: ${likelyCause(code, offset, opcode)}`,
  ].join("\n");
}

/** Describes the layer 2 throughput that a game's `callGas` allows if its calls use all of it. */
export function describeCallGas(callGas: number): string {
  const perSecond = (WORK_RATES.gasPerMicro * MICROS) / BigInt(callGas);
  return `each call gets ${callGas} gas, and layer 2 can execute at most ${perSecond} calls per second that use all of it`;
}

/**
 * Explains why a gas limit is too low for rules whose most expensive measured call used `measuredGas`, or returns
 * undefined if it is high enough. The margin allows for states that were not measured, and for repriced opcodes.
 */
export function callGasProblem(callGas: number, measuredGas: number): string | undefined {
  const minGas = Math.ceil(1.5 * measuredGas);
  if (callGas >= minGas) return undefined;
  return (
    `A gas limit of ${callGas} is too low. A call used ${measuredGas} gas, and the limit must be at least 50% higher. ` +
    (minGas > MAX_CALL_GAS ? "Make the rules cheaper." : `Raise the limit to ${minGas} or more.`)
  );
}
