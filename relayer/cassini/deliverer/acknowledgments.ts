import { LIVE_ACK_DELAY_MS } from "../../../protocol/chains";
import type { ResultRecord } from "../../../protocol/crosschain/hashChain";
import { MAX_BATCH, MAX_IN_FLIGHT } from "../../../protocol/crosschain/message";

/** Acknowledgments do not wait if the signer set that proves them expires within this time. */
const EXPIRY_MARGIN_MS = 5 * LIVE_ACK_DELAY_MS;

/** The acknowledgments that could be delivered now, and what may depend on them. */
export interface WaitingAcknowledgments {
  readonly results: readonly ResultRecord[];
  /** The number of acknowledgments that fit in one delivery. */
  readonly maxResults: number;
  /** The number of unacknowledged messages of the gateway that they go to. */
  readonly inFlight: bigint;
  /** The time for which that gateway still accepts their signatures. */
  readonly validForMs: number;
}

/**
 * Returns true if acknowledgments must not wait for others. A message's own deadline is no reason, because only its
 * delivery checks it, and an expired message counts as failed.
 */
export function areUrgent({ results, maxResults, inFlight, validForMs }: WaitingAcknowledgments): boolean {
  const messages = results.reduce((sum, { first, last }) => sum + Number(last - first) + 1, 0);
  const hasFailure = results.some(({ failures }) => failures !== 0n);
  const isDeliveryFull = results.length >= maxResults || messages >= MAX_BATCH;
  const isLaneFilling = 2 * Number(inFlight) >= MAX_IN_FLIGHT;
  return hasFailure || isDeliveryFull || isLaneFilling || validForMs < EXPIRY_MARGIN_MS;
}

/**
 * Remembers when each acknowledgment first had a quorum. Validators see that at almost the same time, and neither a new
 * header nor a partial delivery changes it.
 */
export class AcknowledgmentAges {
  private seen: readonly { readonly ackSeq: bigint; readonly time: number }[] = [];

  /**
   * Records that the messages up to `proven` can be acknowledged at `time`.
   * @param recorded The last message whose acknowledgment has been delivered.
   * @returns The time since which the oldest undelivered acknowledgment has waited, or infinity if there is none.
   */
  note(recorded: bigint, proven: bigint, time: number): number {
    const isNew = proven > (this.seen.at(-1)?.ackSeq ?? 0n);
    const all = isNew ? [...this.seen, { ackSeq: proven, time }] : this.seen;
    this.seen = all.filter(({ ackSeq }) => ackSeq > recorded);
    return this.seen[0]?.time ?? Infinity;
  }
}
