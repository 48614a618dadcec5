import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { decodeCallResult } from "../../../runtime/chain/callResult";
import type { ChainReader } from "../../../runtime/ports";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { TargetState } from "./deliveryPlan";

/** State of a lane's target as reported by its gateway. */
export interface TargetView extends TargetState {
  readonly paused: boolean;
  /** The minimum gas with which the gateway executes a message. */
  readonly minGas: bigint;
}

/**
 * Reads the lane's state from the target gateway with an unverified `eth_call`. No proof is needed, because the gateway
 * validates every delivery itself.
 */
export async function readTarget(
  lane: LaneEnds,
  target: ChainReader,
  signal: AbortSignal,
  method: "call" | "cachedCall" = "call",
): Promise<TargetView> {
  const call = GATEWAY.encodeFunctionData("laneState", [lane.sourceChainId]);
  const data = await target[method](lane.targetGateway, call, signal);
  return decodeCallResult(GATEWAY, "laneState", data);
}
