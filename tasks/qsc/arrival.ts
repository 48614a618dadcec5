import { availableFrom } from "../../sdk/bridge/inboundLimit";
import { TokenBridge } from "../../sdk/bridge/tokenBridge";
import { SdkError } from "../../sdk/errors";
import type { Unit } from "../currency";
import { explain, formatTime } from "../explain";
import { networkOf, onOtherChain } from "../otherChain";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import { requireReceiverOn } from "../receivers";

export interface Arrival {
  readonly chainId: bigint;
  readonly sender: string;
  readonly receiver: string;
  readonly amount: bigint;
  /** Minimum gas limit of the message. */
  readonly gasLimit: bigint;
  readonly unit: Unit;
  /**
   * The target chain, as a configured network's name or an RPC URL. Defaults to the network configured for
   * `chainId`.
   */
  readonly target: string | undefined;
}

/**
 * Simulates a bridge transfer on the target chain. Throws if it would fail there, because it would then have to be
 * reclaimed.
 * @returns The gas limit that the message needs.
 */
export async function requireArrival(session: Session, bridge: TokenBridge, arrival: Arrival): Promise<bigint> {
  const { chainId, gasLimit, target } = arrival;
  const counterpart = await bridge.counterpart(chainId);
  // The token itself reverts for a chain that it is not linked to.
  if (counterpart === undefined) return gasLimit;
  const named = target ?? networkOf(session, chainId);
  if (named === undefined) {
    const { next } = await bridge.inboundLimit(chainId);
    if (next === undefined) return gasLimit;
    throw new TaskError(
      `The token was linked to chain ${chainId} recently. This chain accepts incoming transfers only from ` +
        `${formatTime(next.from)} onward, and the other chain may have the same delay. A transfer that arrives earlier ` +
        "fails permanently. Pass --target to check the other chain, or --unchecked to send anyway.",
    );
  }
  const { maxGas } = await bridge.gateway.lane(chainId);
  return onOtherChain(session, { key: "target", named, chainId }, async (provider) => {
    const there = await TokenBridge.connect(counterpart, provider);
    await requireReceiverOn(session, provider, arrival.receiver, { chainId, payment: "token" });
    await requireRoom(session, there, arrival);
    return there.deliveryGas(bridge, arrival, maxGas).catch(async (error: unknown) => {
      if (!(error instanceof SdkError)) throw error;
      const reason =
        (await explain(error.cause, session.artifacts)) ?? `it fails even with ${error.context.gasLimit} gas`;
      throw new TaskError(`The transfer would fail on chain ${chainId}: ${reason}`, error);
    });
  });
}

/** Throws if the amount exceeds the counterpart's inbound limit. The error says when the limit will allow it. */
async function requireRoom(session: Session, there: TokenBridge, { chainId, amount, unit }: Arrival): Promise<void> {
  const limit = await there.inboundLimit(session.chainId);
  const { available, capacity, next } = limit;
  if (amount <= available) return;
  const takes = `chain ${chainId} can release only ${unit.show(available)} right now, and you are sending ${unit.show(amount)}`;
  const from = availableFrom(limit, amount, await session.time());
  if (from !== undefined) {
    throw new TaskError(
      `--amount exceeds the inbound limit: ${takes}. The limit will allow this amount from ${formatTime(from)} onward.`,
    );
  }
  const max = next !== undefined && next.capacity > capacity ? next.capacity : capacity;
  throw new TaskError(
    max === 0n
      ? `The token ${there.address} on chain ${chainId} is not linked to this token. Run qsc:link on ` +
          "that chain to link it there first."
      : `--amount exceeds the inbound limit: ${takes}. The limit never allows more than ${unit.show(max)} at once, ` +
          "so send it in parts.",
  );
}
