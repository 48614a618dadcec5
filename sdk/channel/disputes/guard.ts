import type { Signer } from "ethers";
import type { Rules } from "../../rules/rules";
import { sleep } from "../../sleep";
import type { ChannelContract } from "./channelContract";
import { Dispute, type DisputedClient, type DisputeStep } from "./dispute";

const POLL_MS = 3_000;

/** One RPC endpoint through which the guard watches a channel. */
export interface GuardEndpoint {
  /** A contract client whose provider uses this endpoint. */
  readonly contract: ChannelContract;
  /** Sends the guard's transactions, so it needs the native token for gas. Use the participant's account or key. */
  readonly sender: Signer;
}

/**
 * Configures a channel's guard. The guard is a background task that polls the chain, responds to outdated challenges,
 * submits the cooperative close, times out missed moves and concludes disputes. It never makes a move.
 */
export interface GuardOptions {
  /**
   * The endpoints to poll, which should belong to different RPC providers. One honest endpoint is enough to respond to
   * a challenge. The client signs states only while all of them report that the channel is open.
   */
  readonly endpoints: readonly GuardEndpoint[];
  /** The polling interval, in milliseconds. Defaults to 3 seconds. */
  readonly everyMs?: number;
  /**
   * Called after each successful poll of an endpoint. If `step.kind` is `move`, the player must call
   * `dispute.play(step.state, move)` before the deadline or lose the round. This can happen at any time until the
   * channel is closed on chain, even after all participants have signed to close.
   */
  readonly onStep: (step: DisputeStep, dispute: Dispute) => void;
  /** Called when a poll or a transaction fails. The guard tries again at the next poll. */
  readonly onError: (error: unknown) => void;
}

/**
 * Runs an independent dispute-handling loop for each RPC endpoint. Resolves when all endpoints report that the channel
 * is closed, or when `signal` is aborted.
 */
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
      await sleep(everyMs, signal);
    } while (!signal.aborted && client.needsGuard);
  });
  await Promise.all(guards);
}
