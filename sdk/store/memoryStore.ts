import type { StateStore } from "./stateStore";

/** An in-memory `StateStore` for tests and demos. Its records are lost on exit, so never use it with real funds. */
export class MemoryStore implements StateStore {
  private readonly records = new Map<string, string>();

  /** Returns a channel's record, or `undefined` if none is stored. */
  async load(channelId: string): Promise<string | undefined> {
    return this.records.get(channelId);
  }

  /** Replaces a channel's record in memory. */
  async save(channelId: string, record: string): Promise<void> {
    this.records.set(channelId, record);
  }

  /** Returns the IDs of all channels that have a record. */
  async channels(): Promise<readonly string[]> {
    return [...this.records.keys()];
  }
}
