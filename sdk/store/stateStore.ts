/**
 * Persistent storage for a `ChannelClient`, with one serialized record per channel. A participant that loses a record
 * might sign two different states with the same version, so the storage must be durable.
 */
export interface StateStore {
  /** Returns a channel's record, or `undefined` if none is stored. */
  load(channelId: string): Promise<string | undefined>;
  /**
   * Replaces a channel's record. It must resolve only once the record is as durable as the store guarantees. If calls
   * for one channel overlap, the last call wins.
   */
  save(channelId: string, record: string): Promise<void>;
  /** Returns the IDs of all channels that have a record. */
  channels(): Promise<readonly string[]>;
}
