import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { decodeCallResult } from "../../../runtime/chain/callResult";
import type { ChainReader, Clock } from "../../../runtime/ports";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { TargetState } from "./deliveryPlan";

/** State of a lane's target as reported by its gateway. */
export interface TargetView extends TargetState {
  /** The sequence number of the last message that the target has sent in the opposite direction. */
  readonly outSeq: bigint;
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

/** Identifies the progress of a lane's target. */
export const stateKey = ({ inSeq, ackSeq }: TargetState): string => `${inSeq}:${ackSeq}`;

/** Keeps the newest known state of a lane's target, because the cached view can lag a fresh one by seconds. */
export class KnownTarget {
  /** The last fresh view, the monotonic time at which it was requested, and the cached state that it has superseded. */
  private last: { readonly view: TargetView; readonly at: number; readonly superseded: string } | undefined;
  private cachedKey = "";

  /** @param trustMs Returns how long a fresh view overrides a cached one. A reorg may have undone what it shows. */
  constructor(
    private readonly lane: LaneEnds,
    private readonly target: ChainReader,
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly trustMs: () => number,
  ) {}

  /** The time since the last fresh read. */
  get ageMs(): number {
    return this.clock.monotonic() - (this.last?.at ?? -Infinity);
  }

  /** The time for which the last fresh view still overrides the cached one, or undefined if it does not. */
  get overridesForMs(): number | undefined {
    const { last, cachedKey } = this;
    const leftMs = this.trustMs() - this.ageMs;
    const overrides = last?.superseded === cachedKey && stateKey(last.view) !== cachedKey;
    return overrides && leftMs > 0 ? leftMs : undefined;
  }

  async known(signal: AbortSignal): Promise<TargetView> {
    const cached = await readTarget(this.lane, this.target, signal, "cachedCall");
    this.cachedKey = stateKey(cached);
    return this.last !== undefined && this.overridesForMs !== undefined ? this.last.view : cached;
  }

  async fresh(signal: AbortSignal): Promise<TargetView> {
    const at = this.clock.monotonic();
    const view = await readTarget(this.lane, this.target, signal);
    this.last = { view, at, superseded: this.cachedKey };
    return view;
  }
}
