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
  /**
   * Called after each poll. At a step `move` the player must choose one, or loses the round: `dispute.play(step.state,
   * move)`. That may happen until the chain has closed the channel, also after all have signed to close.
   */
  readonly onStep: (step: DisputeStep, dispute: Dispute) => void;
  /** Called after each failure; the next poll tries again. */
  readonly onError: (error: unknown) => void;
}

/** Guards a channel over each endpoint on its own, until all say that it is closed, or the signal is aborted. */
export async function guardChannel(
  client: DisputedClient & { readonly needsGuard: boolean },
  rules: Rules,
  { endpoints, everyMs = POLL_MS, onStep, onError }: GuardOptions,
  signal: AbortSignal,
): Promise<void> {
  const guards = endpoints.map(async ({ contract, sender }) => {
    const dispute = new Dispute(client, contract, rules, sender);
    do {
      await dispute.guard({ everyMs, signal, onStep: (step) => onStep(step, dispute), onError });
      await pause(everyMs, signal);
    } while (!signal.aborted && client.needsGuard);
  });
  await Promise.all(guards);
}
