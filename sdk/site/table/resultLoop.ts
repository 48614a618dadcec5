import { isHexBytes } from "../../../protocol/hex";
import type { Inbox } from "./inbox";
import { ReadLoop, attempt } from "./readLoop";

/** The interval at which a result is looked up although the site pushes it, in case that message is lost. */
export const RESULT_MS = 30_000;
/** The interval at which a result is looked up if the site does not push it. */
const POLL_MS = 3_000;

/** Where a table's result is looked up once the batch that contains it is posted on layer 1. */
export interface ResultSource {
  /** Reads the table's final game state, in hex, from the indexer. It rejects while no posted batch has a result. */
  readonly result?: () => Promise<string>;
}

/** What the loop needs to know about its table. */
export interface ResultReader {
  /** Returns true if the table is paid, and no longer runs in the posted batches. */
  isExpected(): boolean;
  /** Returns true if the site pushes the result, so that it is looked up only rarely. */
  isPushed(): boolean;
}

/**
 * Finds out whether a table's result is posted. Until then, the last moves exist only on the sequencer's disk. If that
 * disk is lost, the game continues from the last posted batch, and a player who has left can lose on time.
 */
export class ResultLoop extends ReadLoop {
  /** The times of the next lookup, as by `performance.now`, if the result is pushed and if it is not. */
  private checkAt = 0;
  private pollAt = 0;

  constructor(
    private readonly source: ResultSource,
    private readonly inbox: Inbox,
    private readonly reader: ResultReader,
  ) {
    super();
  }

  /** True if the result can be looked up, and the view does not go by it yet. */
  get isAwaited(): boolean {
    return this.source.result !== undefined && this.inbox.state.result === undefined;
  }

  /** Takes the final state that the site has pushed. Any other value means that the result may have been missed. */
  receive(pushed?: unknown): void {
    if (typeof pushed === "string" && isHexBytes(pushed)) this.inbox.deliver({ type: "resultFound", result: pushed });
    this.checkAt = 0;
    this.pollAt = 0;
    this.schedule();
  }

  /** Delays the next lookup of a result that is pushed, because it cannot be posted yet. */
  postpone(): void {
    this.checkAt = performance.now() + RESULT_MS;
  }

  /** Resolves to the posted result of a paid table, if it is known or the lookup in progress finds it. */
  async latest(): Promise<string | undefined> {
    await this.reading;
    return this.reader.isExpected() ? this.inbox.state.nextResult : undefined;
  }

  protected dueAt(): number {
    if (!this.isAwaited || this.inbox.state.nextResult !== undefined || !this.reader.isExpected()) return Infinity;
    return this.reader.isPushed() ? this.checkAt : this.pollAt;
  }

  protected async read(): Promise<void> {
    this.postpone();
    const result = await attempt(() => this.source.result?.());
    this.pollAt = performance.now() + POLL_MS;
    if (typeof result === "string") this.inbox.deliver({ type: "resultFound", result });
  }
}
