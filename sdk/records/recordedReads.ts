import type { Response, Step } from "./recordFile";

/** The number of responses that are kept for one request. Later ones overwrite the last, which cuts a poll short. */
const KEPT_RESPONSES = 8;

/** The responses that a command gets between two steps. */
export class RecordedReads {
  private readonly replayedCounts = new Map<string, number>();

  constructor(readonly responses: Step["reads"] = {}) {}

  /** Calls `read`, and keeps its result or its error, because a command may act on either. */
  async record<Value>(key: string, read: () => Promise<Value>): Promise<Value> {
    try {
      const value = await read();
      this.keep(key, { value });
      return value;
    } catch (error) {
      const { message = String(error), code, data } = error as { message?: string; code?: unknown; data?: unknown };
      this.keep(key, { error: { message, code, data } });
      throw error;
    }
  }

  /** Repeats the kept responses in order, and then the last one. Calls `read` only if there are none. */
  async replay<Value>(key: string, read: () => Promise<Value>): Promise<Value> {
    const responses = this.responses[key] ?? [];
    const count = this.replayedCounts.get(key) ?? 0;
    const response = responses[count] ?? responses.at(-1);
    if (response === undefined) return read();
    this.replayedCounts.set(key, count + 1);
    if (response.error !== undefined) throw Object.assign(new Error(response.error.message), response.error);
    return response.value as Value;
  }

  private keep(key: string, response: Response): void {
    const earlier = this.responses[key] ?? [];
    this.responses[key] = [...earlier.slice(0, KEPT_RESPONSES - 1), response];
  }
}
