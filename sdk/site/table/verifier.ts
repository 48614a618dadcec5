import { getBytes } from "ethers";
import type { L2Session } from "../../layer2/sequencerApi";
import { ANYONE, type Rules } from "../../rules/rules";
import { progressOf, type PostedTable } from "../postedApi";
import type { Inbox } from "./inbox";

/**
 * How long the posted batches may lag behind the sequencer while they show this player to move, in seconds. It is also
 * the margin before a deadline within which a secret is revealed without waiting for a certificate, because a timeout
 * would be a certain loss.
 */
export const POSTING_TIMEOUT_SECONDS = 600;

/**
 * Detects a misbehaving sequencer by comparing the state that it reports for a table with the batches posted on layer
 * 1.
 */
export class Verifier {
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
    private readonly inbox: Inbox,
    private readonly now: () => number,
  ) {}

  /** Returns true if the sequencer has reported a posted state. */
  hasSeen({ progress, state }: PostedTable): boolean {
    return this.history.get(progress)?.includes(state) === true;
  }

  /**
   * Returns true if the sequencer contradicts the posted batches. That is the case if it omits the table or a posted
   * move, reported a different state than the one that was posted, or takes too long to post what it reports.
   * @param found The session as reported by the sequencer, or `undefined` if the sequencer does not have it.
   * @param hasEnded True if the sequencer has reported the end of the game.
   */
  async contradicts(found: L2Session | undefined, hasEnded: boolean, seat: number | undefined): Promise<boolean> {
    const { history } = this;
    const table = this.inbox.state.posted;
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
    const table = this.inbox.state.posted;
    const posted = found === undefined || plays(found) ? undefined : await table?.whole().catch(() => null);
    if (posted !== null) this.deniedSince = posted && plays(posted) ? (this.deniedSince ?? this.now()) : undefined;
    return this.now() > (this.deniedSince ?? Infinity) + POSTING_TIMEOUT_SECONDS;
  }
}
