import { getBytes } from "ethers";
import type { L2Session } from "../layer2/sequencerApi";
import { ANYONE, type Rules } from "../rules/rules";
import { progressOf, type PostedTable } from "./postedApi";
import { isFast } from "./tableSettings";

/**
 * Seconds that the posted table may stay behind with this player to move. Also the margin before a deadline from which a
 * secret is revealed without a certificate: a time-out loses for certain.
 */
export const POSTING_TIMEOUT_SECONDS = 600;
/** Interval at which a running table is compared although no batch was told. */
const COMPARE_MS = 30_000;

/** Two servers that execute the posted batches, each by itself. */
export interface PostedSources {
  /** Reads the table from the index; undefined if it does not run in the posted batches. */
  readonly posted?: () => Promise<PostedTable | undefined>;
  /** Reads it from the sponsor, which decides where sequencer and index differ. */
  readonly witness?: () => Promise<PostedTable | undefined>;
}

/** Compares what the sequencer shows of a table with the posted batches. */
export class PostedWatch {
  /** Undefined if the table does not run in the posted batches. */
  table: PostedTable | undefined;
  isOld = true;
  /** True once the table is known to be fast. No forced move would be in time there, so comparing ends. */
  isFast = false;
  private source: keyof PostedSources = "posted";
  private readAt = 0;
  /** The states that the sequencer has shown, by the number of moves. A time-out gives a second one. */
  private readonly history = new Map<bigint, string[]>();
  /** The posted table that waits for this player while the sequencer is further, and since when. */
  private behind: { readonly progress: bigint; readonly since: number } | undefined;
  /** Time since which the sequencer denies a seat that the posted table gives to this player. */
  private deniedSince: number | undefined;

  /** @param now Returns the chain's Unix seconds. */
  constructor(
    private readonly rules: Rules,
    private readonly sources: PostedSources,
    private readonly now: () => number,
  ) {}

  /** Reads the posted table if that is due; resolves to true if it has a state that the sequencer has not shown. */
  async read(isUrgent: boolean, hasBegun: boolean): Promise<boolean> {
    if (this.isFast) return false;
    // Only the index tells of a batch, and the witness may execute it later.
    this.isOld ||= this.source === "witness" && this.table === undefined;
    if (!this.isOld && !isUrgent && (!hasBegun || performance.now() < this.readAt + COMPARE_MS)) return false;
    const before = this.table;
    [this.isOld, this.readAt] = [false, performance.now()];
    this.table = await this.sources[this.source]?.().catch(() => {
      [this.isOld, this.source] = [true, "posted"];
      return before;
    });
    if (this.table !== undefined && isFast(this.table)) [this.isFast, this.table] = [true, undefined];
    return this.table !== undefined && !this.history.get(this.table.progress)?.includes(this.table.state);
  }

  /**
   * Replaces the index by the witness while that answers, after sequencer and index have differed: one of them is at fault.
   * False if it is replaced already, or the witness is silent.
   */
  async callWitness(): Promise<boolean> {
    if (this.source === "witness" || this.sources.witness === undefined) return false;
    const table = await this.sources.witness().catch(() => null);
    if (table !== null) [this.source, this.table] = ["witness", table];
    return table !== null;
  }

  /** True if the index has this table in a certified batch. */
  async isCertified(table: PostedTable): Promise<boolean> {
    const indexed = this.source === "posted" ? table : await this.sources.posted?.();
    return indexed?.state === table.state && indexed.progress === table.progress && indexed.isCertified();
  }

  /**
   * True if the sequencer hides a posted move or the table, has shown another state, or does not post what it shows.
   * @param found The sequencer's session; undefined if it has none.
   * @param hasEnded True if it has shown the game's end.
   */
  async contradicts(found: L2Session | undefined, hasEnded: boolean, seat: number | undefined): Promise<boolean> {
    const { table, history } = this;
    const progress = found?.phase === "running" ? progressOf(found.players) : -1n;
    if (found !== undefined && !history.get(progress)?.includes(found.state))
      history.set(progress, [...(history.get(progress) ?? []), found.state]);
    if (table === undefined) return false;
    if (found === undefined && !hasEnded) return true;
    const turn = await this.rules.turn(getBytes(table.state)).catch(() => undefined);
    // An invented state may make the rules fail.
    if (turn === undefined) return true;
    const isDue =
      (found === undefined || progress > table.progress) && (turn === ANYONE || turn === BigInt(seat ?? -1));
    if (!isDue) this.behind = undefined;
    else if (this.behind?.progress !== table.progress) this.behind = { progress: table.progress, since: this.now() };
    else if (this.now() > this.behind.since + POSTING_TIMEOUT_SECONDS) return true;
    if (found === undefined) return false;
    // A time-out changes the state without a move, and gives a new deadline.
    const isOther = history.get(table.progress)?.includes(table.state) === false;
    const isBehind =
      progress < table.progress || found.players.some(({ nonce }, at) => nonce < (table.nonces[at] ?? 0n));
    return isBehind || (isOther && (progress > table.progress || this.now() <= table.deadline));
  }

  /** True if the sequencer has denied the player's seat for longer than its handover takes to be posted. */
  async shutsOut(found: L2Session | undefined, plays: (session: L2Session) => boolean): Promise<boolean> {
    const posted = found === undefined || plays(found) ? undefined : await this.table?.whole().catch(() => null);
    if (posted !== null) this.deniedSince = posted && plays(posted) ? (this.deniedSince ?? this.now()) : undefined;
    return this.now() > (this.deniedSince ?? Infinity) + POSTING_TIMEOUT_SECONDS;
  }
}
