import type { Client } from "../../../runtime/http/client";
import type { Clock } from "../../../runtime/ports";

/**
 * A value that all players of the lobby need, and that is read at most once per interval for all of them. A read counts
 * against the limits of the client that caused it. A failed read is not kept, so one client's limit does not affect the
 * others for long.
 */
export class SharedRead<Value> {
  /** The value of the last successful read. */
  latest: Value | undefined;
  private reading: { readonly value: Promise<Value | undefined>; readonly until: number } | undefined;

  constructor(
    private readonly read: (source: Client) => Promise<Value>,
    private readonly intervalMs: number,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /** Returns a recent value, or undefined if it cannot be read. */
  get(source: Client): Promise<Value | undefined> {
    const now = this.clock.monotonic();
    if (this.reading !== undefined && now < this.reading.until) return this.reading.value;
    const value = this.read(source).then(
      (read) => {
        this.latest = read;
        return read;
      },
      () => {
        this.reading = undefined;
        return undefined;
      },
    );
    this.reading = { value, until: now + this.intervalMs };
    return value;
  }
}
