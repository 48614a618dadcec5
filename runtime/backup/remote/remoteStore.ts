/** A piece of a remote store that fits into memory, such as an object or a page of rows. */
export interface Part {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** A database or a bucket on another server. */
export interface RemoteStore {
  /** Names the store without its password, as in "the PostgreSQL database postgres://site@db/site". */
  readonly title: string;
  /** Labels of the data in the store. A restore finds the store by them, because its address may have changed. */
  readonly holds: readonly string[];
  /** Reads the store while the program runs. */
  copy(): AsyncIterable<Part>;
  restore(): Promise<Restoration>;
}

/** The restore of one store. It receives all parts twice, first through `inspect` and then through `write`. */
export interface Restoration {
  /** Takes note of a part, and changes nothing. */
  inspect(part: Part): Promise<void>;
  /** True if the store has data that differs from the inspected parts. An interrupted restore leaves no such data. */
  hasOtherData(): Promise<boolean>;
  write(part: Part): Promise<void>;
  /** Makes the written parts durable. */
  finish(): Promise<void>;
  /** Closes any connections, whether or not the restore has finished. */
  close?(): Promise<void>;
}
