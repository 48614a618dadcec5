import { tableName } from "../../protocol/layer2/tableName";
import { TimeSlices } from "../../runtime/async/timeSlices";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { sharesOf } from "../../sdk/board/localTable";
import { parseSession, type L2Session, type SequencerApi } from "../../sdk/layer2/sequencerApi";
import { ANYONE, type Rules } from "../../sdk/rules/rules";
import { hexToBytes } from "../../protocol/hex";
import type { Notification } from "./pushSender";
import type { PushStore } from "./pushStore";

/**
 * Time for which a table must stay unchanged before the player to move is notified. Someone who is looking at the board
 * usually moves sooner, and so does a board that reveals a secret by itself.
 */
export const NOTIFY_DELAY_MS = 10_000;
/** The number of topics that the sequencer allows on one connection. */
const MAX_TABLES = 4_000;
/** Limit on the tables that one step examines, which keeps its requests within the sequencer's rate limit. */
const TABLES_PER_STEP = 20;
/**
 * Time for which a game may be interrupted. Outages and extra time do not count toward a game's life, and a player who
 * has left during an outage depends on a notification most.
 */
const INTERRUPTION_SECONDS = 7 * 86_400;

interface WatcherDeps {
  readonly store: PushStore;
  readonly api: Pick<SequencerApi, "session">;
  readonly clock: Pick<Clock, "now" | "monotonic">;
  readonly log: Log;
  /** Returns a game's rules, or undefined if this site does not host the game. */
  rulesOf(gameId: bigint): Promise<Rules | undefined>;
  /** Starts sending a notification. */
  notify(notification: Notification): void;
}

/** Follows the tables at which subscribers sit, and notifies a player whose turn has lasted for `NOTIFY_DELAY_MS`. */
export class TurnWatcher {
  /** The topics of the watched tables, for the sequencer's feed. */
  readonly topics = new Map<string, unknown>();
  /** The tables that have not been examined since their last change, oldest change first. */
  private readonly changes = new Map<number, { readonly at: number; readonly session: L2Session | undefined }>();

  constructor(private readonly deps: WatcherDeps) {}

  /**
   * Watches the table at a leaf until it ends, if one of its players has a subscription. Anyone may ask for this, because
   * it only causes the notifications that those players want.
   */
  async watch(session: L2Session | undefined): Promise<void> {
    const { store, clock } = this.deps;
    if (session === undefined) return;
    const accounts = new Set<number>();
    for (const { owner, account } of session.players) {
      if ((await store.subscriptionsOf(owner, account)).length > 0) accounts.add(account);
    }
    if (accounts.size === 0) return;
    const expiresAt = Math.floor(clock.now() / 1_000) + 2 * session.lifeSeconds + INTERRUPTION_SECONDS;
    const table = { leaf: session.index, isRunning: session.phase === "running", wager: session.stake, expiresAt };
    for (const account of accounts) await store.watch(account, table);
    await this.reload();
  }

  /** Reads the watched tables, which other processes may have changed. */
  async reload(): Promise<void> {
    const leaves = await this.deps.store.watched(MAX_TABLES);
    this.topics.clear();
    for (const leaf of leaves) this.topics.set(`table:${leaf}`, true);
  }

  /** Records that tables have changed. `pushed` is the new session, if the sequencer sent it. */
  changed(topics: readonly string[], pushed?: unknown): void {
    for (const topic of topics) {
      const index = Number(topic.slice("table:".length));
      this.changes.delete(index);
      this.changes.set(index, { at: this.deps.clock.monotonic(), session: parseSession(pushed) });
    }
  }

  /** Examines the tables that have been unchanged for long enough. A table that cannot be read is tried again later. */
  async step(): Promise<void> {
    const { api, clock, log } = this.deps;
    const settled = [...this.changes].filter(([, { at }]) => at + NOTIFY_DELAY_MS <= clock.monotonic());
    const slices = new TimeSlices();
    for (const [index, change] of settled.slice(0, TABLES_PER_STEP)) {
      if (this.changes.get(index) !== change) continue;
      this.changes.delete(index);
      const topic = `table:${index}`;
      if (!this.topics.has(topic)) continue;
      try {
        await this.examine(index, change.session ?? (await api.session(index)));
      } catch (error) {
        log.warn({ table: index, error }, "failed to find the player to move");
        if (!this.changes.has(index)) this.changed([topic]);
      }
      await slices.next();
    }
  }

  private async examine(index: number, session: L2Session | undefined): Promise<void> {
    const { store, rulesOf, notify, clock } = this.deps;
    if (session?.phase === "waiting") return;
    const rules = session && (await rulesOf(session.game.gameId));
    // A real-time match has no turns. Its table only waits for the referee's verdict, which anyone may post.
    if (session === undefined || rules === undefined || (await rules.isLive())) {
      this.topics.delete(`table:${index}`);
      return store.unwatch(index);
    }
    await store.markRunning(index);
    if ((await sharesOf(rules, session.state, session.seats)) !== null) return;
    const turn = await rules.turn(hexToBytes(session.state));
    const id = tableName(session);
    const hasExtraTime = session.extraTimeUntil !== undefined;
    const remaining = Number(session.extraTimeUntil ?? session.deadline) - Math.floor(clock.now() / 1_000);
    const longest = hasExtraTime || session.extensions > 0 ? INTERRUPTION_SECONDS : session.moveSeconds;
    const seconds = Math.max(0, Math.min(longest, remaining));
    for (const { player, owner, account, nonce } of session.players) {
      // While anyone may move, a player who already has is notified too. That must not suppress their next own turn,
      // and a notification that has expired with the normal turn must not suppress the one for extra time.
      if (turn === ANYONE || turn === BigInt(player)) {
        notify({
          occasion: `move ${id} ${player} ${nonce} ${turn === ANYONE} ${hasExtraTime}`,
          owner,
          account,
          message: { kind: "move", id, ...(hasExtraTime && { hasExtraTime }) },
          seconds,
        });
      }
    }
  }
}
