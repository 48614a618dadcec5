import { ZeroAddress, getBytes, toQuantity } from "ethers";
import { QSC } from "../../../protocol/abi/qsc";
import type { Failure } from "../../../protocol/api/messageDiagnosis";
import { MAX_TRANSACTION_GAS } from "../../../protocol/chains";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { interoperableAddress, messageId, type Message } from "../../../protocol/crosschain/message";
import { EVM_FAILURE } from "../../../protocol/evmFailure";
import { revertData } from "../../../protocol/revertData";
import { nodeErrorOf } from "../../chain/rpcErrors";
import { decodeFailure, type ErrorParser } from "./decodeFailure";

const OUT_OF_GAS = /out ?of ?gas/i;
/** A sufficient amount of gas is rounded up to a multiple of this. */
const GAS_STEP = 1_000n;
const TRANSACTION_GAS = 21_000n;
/** The gas for a token of calldata (EIP-2028), and the least that a transaction pays for one (EIP-7623). */
const TOKEN_GAS = 4n;
const FLOOR_TOKEN_GAS = 10n;

/** The access to a target chain that a simulation needs. */
export interface Simulator {
  /** Sends a JSON-RPC request. If a call reverts, the thrown error must contain the revert data. */
  ask(method: string, params: readonly unknown[]): Promise<unknown>;
  /** Returns the least gas with which the gateway executes a message of the lane. */
  minGas(): Promise<bigint>;
  readonly parseOwnError?: ErrorParser | undefined;
}

interface RecipientCall {
  readonly from: string;
  readonly to: string;
  readonly data: string;
}

type Attempt =
  | { readonly kind: "accepted" | "wrongResult" | "outOfGas" }
  | { readonly kind: "reverted"; readonly data: string | undefined };

/** Calls the recipient as the gateway does. Throws if the request fails, as opposed to the recipient. */
async function attempt({ ask }: Simulator, call: RecipientCall, gas: bigint): Promise<Attempt> {
  try {
    const result = await ask("eth_call", [{ ...call, gas: toQuantity(gas) }, "latest"]);
    return { kind: String(result).startsWith(call.data.slice(0, 10).padEnd(66, "0")) ? "accepted" : "wrongResult" };
  } catch (error) {
    // The data comes first, because a node's message quotes the reason that the recipient has chosen.
    const data = revertData(error);
    if (data !== undefined) return { kind: "reverted", data };
    const { message } = nodeErrorOf(error);
    if (OUT_OF_GAS.test(message)) return { kind: "outOfGas" };
    if (EVM_FAILURE.test(message)) return { kind: "reverted", data };
    throw error;
  }
}

const calldataTokensOf = ({ data }: RecipientCall): bigint =>
  getBytes(data).reduce((sum, byte) => sum + (byte === 0 ? 1n : 4n), 0n);

/** Returns the gas of an `eth_call` that leaves `gasLimit` for the recipient, or as little more as the node accepts. */
async function callGasOf({ ask }: Simulator, call: RecipientCall, gasLimit: bigint): Promise<bigint> {
  // The gas must also cover the transaction's base cost and calldata, as a call that runs no code does.
  const baseGas = BigInt(String(await ask("eth_estimateGas", [{ to: ZeroAddress, data: call.data }])));
  const tokens = calldataTokensOf(call);
  const floor = TRANSACTION_GAS + FLOOR_TOKEN_GAS * tokens;
  // An estimate can be 2% too high. Any other amount is not the floor, and the recipient cannot spend any of it.
  const isFloor = baseGas >= floor && baseGas <= floor + floor / 50n;
  if (!isFloor) return baseGas + gasLimit;
  const gas = TRANSACTION_GAS + TOKEN_GAS * tokens + gasLimit;
  return gas > floor ? gas : floor;
}

/** Returns a gas limit with which the recipient accepts the message. */
async function sufficientGasOf({ ask }: Simulator, call: RecipientCall): Promise<number> {
  const estimate = BigInt(String(await ask("eth_estimateGas", [{ ...call, gas: toQuantity(MAX_TRANSACTION_GAS) }])));
  // No chain charges less for a transaction and its calldata (EIP-2028), so the remainder is never too low.
  const intrinsicGas = TRANSACTION_GAS + TOKEN_GAS * calldataTokensOf(call);
  return Number(((estimate - intrinsicGas + GAS_STEP - 1n) / GAS_STEP) * GAS_STEP);
}

async function simulate(target: Simulator, call: RecipientCall, message: Message): Promise<Failure | "accepted"> {
  const minGas = await target.minGas();
  const gasLimit = message.gasLimit > minGas ? message.gasLimit : minGas;
  const limited = await attempt(target, call, await callGasOf(target, call, gasLimit));
  if (limited.kind === "accepted") return "accepted";
  if (limited.kind === "wrongResult") {
    const hasCode = (await target.ask("eth_getCode", [call.to, "latest"])) !== "0x";
    return { code: hasCode ? "NOT_A_RECIPIENT" : "NO_CODE", recipient: call.to };
  }
  // A recipient can turn a lack of gas into any revert, so only a second call with more gas tells the two apart.
  const generous = await attempt(target, call, MAX_TRANSACTION_GAS).catch(() => limited);
  if (generous.kind === "reverted") return decodeFailure(generous.data, target.parseOwnError);
  if (generous.kind === "wrongResult") return { code: "NOT_A_RECIPIENT", recipient: call.to };
  const outOfGas = { code: "OUT_OF_GAS", gasLimit: Number(gasLimit) } as const;
  if (generous.kind === "outOfGas") return outOfGas;
  const sufficientGas = await sufficientGasOf(target, call).catch(() => Number(MAX_TRANSACTION_GAS));
  return { ...outOfGas, sufficientGas };
}

/**
 * Simulates the gateway's call to a message's recipient in the target chain's latest state.
 * @returns Why the call fails, or undefined if the RPC endpoint did not run it.
 */
export async function simulateDelivery(
  target: Simulator,
  lane: LaneEnds,
  message: Message,
): Promise<Failure | "accepted" | undefined> {
  const from = lane.targetGateway.toLowerCase();
  const to = message.recipient.toLowerCase();
  // The gateway never calls itself.
  if (to === from) return { code: "NOT_A_RECIPIENT", recipient: to };
  const id = messageId({ ...lane, seq: message.seq });
  const sender = interoperableAddress(lane.sourceChainId, message.sender);
  const data = QSC.encodeFunctionData("receiveMessage", [id, sender, message.payload]);
  return simulate(target, { from, to, data }, message).catch(() => undefined);
}
