import { getBytes } from "ethers";
import type { L2Session } from "../layer2/sequencerApi";
import { ANYONE, type Rules } from "../rules/rules";
import { progressOf, type PostedTable } from "./postedApi";
import { isFast } from "./tableSettings";

/**
 * How long the posted batches may lag behind the sequencer while they show this player to move, in seconds. It is also
 * the margin before a deadline within which a secret is revealed without waiting for a certificate, because a timeout
 * would be a certain loss.
 */
export const POSTING_TIMEOUT_SECONDS = 600;
/**
 * The interval at which a running table is compared with the posted batches even if no new batch was announced, in
 * milliseconds.
 */
const COMPARE_MS = 30_000;

/**
 * Two sources of a table's posted state. They are services that execute the posted batches independently of each other.
 */
export interface PostedSources {
  /** Reads the table from the indexer. Resolves to `undefined` if the table is not running in the posted batches. */
  readonly posted?: () => Promise<PostedTable | undefined>;
  /** Reads the table from the sponsor, which acts as a tiebreaker when the sequencer and the indexer disagree. */
  readonly witness?: () => Promise<PostedTable | undefined>;
}

/**
 * Detects a misbehaving sequencer by comparing the state that it reports for a table with the batches posted on layer
 * 1.
 */
export class PostedWatch {
  /** The table according to the posted batches, or `undefined` if it is not running there. */
  table: PostedTable | undefined;
  isOld = true;
  /**
   * True once the table is known to be a fast table. A forced move could not arrive in time at such a table, so the
   * comparison stops.
   */
  isFast = false;
  private source: keyof PostedSources = "posted";
  private readAt = 0;
  /**
   * The game states that the sequencer has reported, keyed by the table's progress (see `progressOf`). A timeout
   * changes the state without a move, so one key can have several states.
   */
  private readonly history = new Map<bigint, string[]>();
  /**
   * Set while the posted table shows this player to move but the sequencer is further ahead. It holds the posted
   * progress, and the Unix time at which the lag was first seen.
   */
  private behind: { readonly progress: bigint; readonly since: number } | undefined;
  /**
   * The Unix time since which the sequencer has not shown this player in a seat that the posted table assigns to them.
   */
  private deniedSince: number | undefined;

  /** @param now Returns the chain's current time, in Unix seconds. */
  constructor(
    private readonly rules: Rules,
    private readonly sources: PostedSources,
    private readonly now: () => number,
  ) {}

  /**
   * Reloads the posted table if a reload is due. Resolves to true if it has a state that the sequencer has not
   * reported.
   */
  async read(isUrgent: boolean, hasBegun: boolean): Promise<boolean> {
    if (this.isFast) return false;
    // Only the indexer announces new batches, and the witness may execute them later, so keep polling the witness.
    this.isOld ||= this.source === "witness" && this.table === undefined;
    if (!this.isOld && !isUrgent && (!hasBegun || performance.now() < this.readAt + COMPARE_MS)) return false;
    const before = this.table;
    this.isOld = false;
    this.readAt = performance.now();
    this.table = await this.sources[this.source]?.().catch(() => {
      this.isOld = true;
      this.source = "posted";
      return before;
    });
    if (this.table !== undefined && isFast(this.table)) {
      this.isFast = true;
      this.table = undefined;
    }
    return this.table !== undefined && !this.history.get(this.table.progress)?.includes(this.table.state);
  }

  /**
   * Switches from the indexer to the witness (the sponsor) as the source of posted state, until a request to the
   * witness fails. Call it when the sequencer and the indexer disagree, because either of them could be at fault.
   * @returns False if the witness is already in use or is unavailable.
   */
  async callWitness(): Promise<boolean> {
    if (this.source === "witness" || this.sources.witness === undefined) return false;
    const table = await this.sources.witness().catch(() => null);
    if (table !== null) {
      this.source = "witness";
      this.table = table;
    }
    return table !== null;
  }

  /** Returns true if the indexer has the same state for this table, and has it in a certified batch. */
  async isCertified(table: PostedTable): Promise<boolean> {
    const indexed = this.source === "posted" ? table : await this.sources.posted?.();
    return indexed?.state === table.state && indexed.progress === table.progress && indexed.isCertified();
  }

  /**
   * Returns true if the sequencer contradicts the posted batches. That is the case if it omits the table or a posted
   * move, reported a different state than the one that was posted, or takes too long to post what it reports.
   * @param found The session as reported by the sequencer, or `undefined` if the sequencer does not have it.
   * @param hasEnded True if the sequencer has reported the end of the game.
   */
  async contradicts(found: L2Session | undefined, hasEnded: boolean, seat: number | undefined): Promise<boolean> {
    const { table, history } = this;
    const progress = found?.phase === "running" ? progressOf(found.players) : -1n;
    if (found !== undefined && !history.get(progress)?.includes(found.state)) {
      history.set(progress, [...(history.get(progress) ?? []), found.state]);
    }
    if (table === undefined) return false;
    if (found === undefined && !hasEnded) return true;
    const turn = await this.rules.turn(getBytes(table.state)).catch(() => undefined);
    // A fabricated state can make the rules fail, so treat a failure as a contradiction.
    if (turn === undefined) return true;
    const isDue =
      (found === undefined || progress > table.progress) && (turn === ANYONE || turn === BigInt(seat ?? -1));
    if (!isDue) this.behind = undefined;
    else if (this.behind?.progress !== table.progress) this.behind = { progress: table.progress, since: this.now() };
    else if (this.now() > this.behind.since + POSTING_TIMEOUT_SECONDS) return true;
    if (found === undefined) return false;
    // A timeout changes the state without a move and sets a new deadline.
    const isOther = history.get(table.progress)?.includes(table.state) === false;
    const isBehind =
      progress < table.progress || found.players.some(({ nonce }, at) => nonce < (table.nonces[at] ?? 0n));
    return isBehind || (isOther && (progress > table.progress || this.now() <= table.deadline));
  }

  /**
   * Returns true if the posted table assigns a seat to this player, but the sequencer has denied this for longer than a
   * seat handover could take to be posted.
   */
  async shutsOut(found: L2Session | undefined, plays: (session: L2Session) => boolean): Promise<boolean> {
    const posted = found === undefined || plays(found) ? undefined : await this.table?.whole().catch(() => null);
    if (posted !== null) this.deniedSince = posted && plays(posted) ? (this.deniedSince ?? this.now()) : undefined;
    return this.now() > (this.deniedSince ?? Infinity) + POSTING_TIMEOUT_SECONDS;
  }
}
