/** Where a table's result is looked up once the batch that contains it is posted on layer 1. */
export interface ResultSource {
  /** Reads the table's final game state, in hex, from the indexer. It rejects while no posted batch has a result. */
  readonly result?: () => Promise<string>;
}

/**
 * Tracks whether a table's result is posted. Until then, the last moves exist only on the sequencer's disk. If that
 * disk is lost, the game continues from the last posted batch, and a player who has left can lose on time.
 */
export class PostedResult {
  /** The final game state according to the posted batches, or `undefined` until it is known. */
  state: string | undefined;

  constructor(private readonly source: ResultSource) {}

  /** True if the result can be looked up, and has not been found yet. */
  get isAwaited(): boolean {
    return this.source.result !== undefined && this.state === undefined;
  }

  /** Looks the result up. Resolves to true if it is posted. */
  async read(): Promise<boolean> {
    this.state ??= await this.source.result?.().catch(() => undefined);
    return this.state !== undefined;
  }
}
