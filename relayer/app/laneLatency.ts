/**
 * The maximum number of pending latency samples. When it is reached, new samples are dropped, because the oldest ones
 * matter most on a stalled lane.
 */
const MAX_MARKS = 1_024;

/** Measures a lane's message delivery latency from the sequence numbers polled on its source and target chains. */
export class LaneLatency {
  /** The sequence numbers of sent messages, with the time at which each was first observed, oldest first. */
  private marks: { readonly seq: bigint; readonly at: number }[] = [];
  private sent: bigint | undefined;

  /**
   * Records the lane's latest sent and executed sequence numbers. Returns the latencies, in milliseconds, of the
   * sampled messages that have been executed since the last call. Messages sent before the first call are not measured.
   */
  measure(sent: bigint, executed: bigint, now: number): readonly number[] {
    if (this.sent !== undefined && sent > this.sent && this.marks.length < MAX_MARKS) {
      this.marks.push({ seq: sent, at: now });
    }
    this.sent = sent;
    const arrived = this.marks.filter(({ seq }) => seq <= executed);
    this.marks = this.marks.filter(({ seq }) => seq > executed);
    return arrived.map(({ at }) => now - at);
  }
}
