import type { Signer } from "ethers";
import { pause } from "../../chain/pause";
import type { Rules } from "../../rules/rules";
import type { ChannelContract } from "./channelContract";
import { Dispute, type DisputedClient, type DisputeStep } from "./dispute";

const POLL_MS = 3_000;

/** An endpoint of the chain, and the signer that sends and pays for answers there. */
export interface GuardEndpoint {
  readonly contract: ChannelContract;
  readonly sender: Signer;
}

export interface GuardOptions {
  /**
   * Endpoints of different operators. One that is honest is enough for an answer; for anything to be signed, all have
   * to say that the channel is open.
   */
  readonly endpoints: readonly GuardEndpoint[];
  /** Time between two polls; 3 seconds. */
  readonly everyMs?: number;
  /** Called after each poll. In a dispute, moves are the player's choice: `dispute.play(step.state, move)`. */
  readonly onStep?: (step: DisputeStep, dispute: Dispute) => void;
  /** Called after each failure; the next poll tries again. */
  readonly onError: (error: unknown) => void;
}

/** Guards a channel over each endpoint on its own, until all say that it is closed, or the signal is aborted. */
export async function guardChannel(
  client: DisputedClient,
  rules: Rules,
  { endpoints, everyMs = POLL_MS, onStep, onError }: GuardOptions,
  signal: AbortSignal,
): Promise<void> {
  const closed = new Set<ChannelContract>();
  const guards = endpoints.map(async ({ contract, sender }) => {
    const dispute = new Dispute(client, contract, rules, sender);
    do {
      await dispute.guard({ everyMs, signal, onStep: (step) => onStep?.(step, dispute), onError });
      closed.add(contract);
      await pause(everyMs, signal);
    } while (!signal.aborted && closed.size < endpoints.length);
  });
  await Promise.all(guards);
}
