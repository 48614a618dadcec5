/** Most samples in memory; on a stalled lane the oldest ones matter, so newer ones are dropped. */
const MAX_MARKS = 1_024;

/** Measures how long a lane's messages take, by polling both ends. */
export class LaneLatency {
  /** Outbox sequences with the time at which they were first seen, oldest first. */
  private marks: { readonly seq: bigint; readonly at: number }[] = [];
  private sent: bigint | undefined;

  /**
   * Latencies in milliseconds of sequences executed since the last call. Messages sent before the first call do not
   * count.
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
