import { isHexBytes } from "../../protocol/hex";

/** The interval at which a result is looked up although the site pushes it, in case that message is lost. */
export const RESULT_MS = 30_000;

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
  /** The final game state according to the posted batches, or `undefined` until `read` has found it. */
  state: string | undefined;
  private pushed: string | undefined;
  /** The time from which a result that is expected to be pushed is looked up anyway, as by `performance.now`. */
  private readAt = 0;

  constructor(private readonly source: ResultSource) {}

  /** True if the result can be looked up, and has not been found yet. */
  get isAwaited(): boolean {
    return this.source.result !== undefined && this.state === undefined;
  }

  /** Takes the final state that the site has pushed. Any other value means that the result may have been missed. */
  receive(pushed?: unknown): void {
    if (typeof pushed === "string" && isHexBytes(pushed)) this.pushed = pushed;
    this.readAt = 0;
  }

  /** Delays the next lookup, because the result cannot be posted yet. */
  postpone(): void {
    this.readAt = performance.now() + RESULT_MS;
  }

  /**
   * Resolves to true if the result is posted.
   * @param isPushed True if the site pushes the result, so that it is looked up only rarely.
   */
  async read(isPushed: boolean): Promise<boolean> {
    this.state ??= this.pushed;
    if (this.state === undefined && (!isPushed || performance.now() >= this.readAt)) {
      this.postpone();
      this.state = await this.source.result?.().catch(() => undefined);
    }
    return this.state !== undefined;
  }
}
