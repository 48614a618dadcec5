import { Notifier } from "../../runtime/async/notifier";
import type { Clock } from "../../runtime/ports";
import { SdkError } from "../../sdk/errors";
import { botMove, type BotOptions } from "../../sdk/bots/botMove";
import { L2Account } from "../../sdk/layer2/l2Account";
import type { L2Venue } from "../../sdk/layer2/l2Domain";
import { keySigner } from "../../sdk/layer2/l2Signer";
import type { L2Session, SequencerApi } from "../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../sdk/layer2/terms";
import type { KeyStore } from "../../sdk/site/playerAccount";
import { Table } from "../../sdk/site/table/table";
import type { GameStatus } from "./botDuties";
import type { Bot } from "./botKeys";

/** The pause before a bot's choice. It lets the player follow the game, and limits the bot's rate of transactions. */
const THINK_MS = 700;
/** The time after which a bot looks at an unchanged position again, in case its move could not be stored. */
const RETRY_MS = 2_000;
const JOIN = { attempts: 12, pauseMs: 400 } as const;

export interface GameDeps {
  readonly api: SequencerApi;
  readonly bots: ReadonlyMap<string, Bot>;
  readonly venue: L2Venue;
  readonly clock: Clock;
  /** Opens a layer 2 account for a bot. */
  openAccount(owner: string): Promise<void>;
}

/** One table from the bots' side. It seats the invited bots, and then plays their seats. */
export class BotGame {
  private tables: readonly Table[] = [];
  /** The seats whose bot is choosing or storing a move, or has failed to store it. */
  private readonly moving = new Set<Table>();

  constructor(
    private readonly deps: GameDeps,
    readonly session: SessionId,
  ) {}

  /** How the game is going, or undefined until `play` has begun. */
  get status(): GameStatus | undefined {
    if (this.tables.length === 0) return undefined;
    // If the sequencer asks a bot to wait, for a rate limit for example, another process would have to wait too.
    const due = this.tables.filter((table) => (this.moving.has(table) || table.view.isSending) && !table.view.delay);
    return {
      isUnavailable: this.tables.some(({ view }) => view.unavailableSince !== undefined),
      dueMoves: due.map(({ view }) => `move ${view.position?.nonce} of seat ${view.seat}`),
    };
  }

  /** Seats the bots that the table waits for. Returns the running session, or undefined if it did not start. */
  async seat(signal: AbortSignal): Promise<L2Session | undefined> {
    const { api, bots, clock } = this.deps;
    for (let failures = 0; ;) {
      signal.throwIfAborted();
      const found = await api.session(this.session);
      if (found?.phase !== "waiting") return found;
      const missing = found.guests.find((guest) => found.players.every(({ owner }) => owner !== guest));
      const bot = bots.get(missing ?? "");
      if (bot === undefined || failures === JOIN.attempts) return undefined;
      try {
        await this.join(bot, found);
      } catch (error) {
        // The same bot may be joining another table with the same nonce, possibly on another machine.
        if (!(error instanceof SdkError)) throw error;
        await clock.sleep(++failures === 1 ? 0 : JOIN.pauseMs * (0.5 + Math.random()), signal);
      }
    }
  }

  /** Plays the bots' seats until the game is paid out or `signal` aborts. */
  async play(running: L2Session, game: Omit<BotOptions, "level">, store: KeyStore, signal: AbortSignal): Promise<void> {
    const { api, bots, venue } = this.deps;
    const failed = new AbortController();
    const seats = running.players.flatMap(({ owner, account: index }) => {
      const bot = bots.get(owner);
      if (bot === undefined) return [];
      const changes = new Notifier();
      const ended = new AbortController();
      const player = { account: new L2Account(api, index, keySigner(bot.key, venue)), key: owner };
      const table = new Table({ ...game, api, player, session: this.session, store, onView: () => changes.notify() });
      table.isTold = true;
      const until = AbortSignal.any([signal, failed.signal, ended.signal]);
      const following = table.follow(until).finally(() => ended.abort());
      return [{ table, work: [following, this.move(table, { ...game, level: bot.level }, changes, until)] }];
    });
    this.tables = seats.map(({ table }) => table);
    await Promise.all(seats.flatMap(({ work }) => work)).finally(() => failed.abort());
  }

  /** Makes the seats read the table again. `pushed` is its session, if the sequencer has sent it. */
  poll(pushed?: unknown): void {
    for (const table of this.tables) table.poll(pushed);
  }

  private async join(bot: Bot, session: L2Session): Promise<void> {
    const { api, venue, openAccount } = this.deps;
    const find = async () =>
      (await api.accountsOf(bot.owner)).flatMap(({ balances }) => balances).find(({ asset }) => asset === 0);
    const balance = (await find()) ?? (await openAccount(bot.owner).then(find));
    if (balance === undefined) throw new SdkError("UNKNOWN_L2_ACCOUNT", { context: { owner: bot.owner } });
    const account = new L2Account(api, balance.account, keySigner(bot.key, venue));
    await account.joinSession(session, balance.index, session.startBy);
  }

  private async move(table: Table, options: BotOptions, changes: Notifier, signal: AbortSignal): Promise<void> {
    for (const listener = changes.listen(); !signal.aborted; await listener.wait(RETRY_MS, signal)) {
      const { position } = table.view;
      this.moving.add(table);
      const move = position && (await botMove(position, options));
      if (move?.isChoice) await this.deps.clock.sleep(THINK_MS, signal).catch(() => undefined);
      const error = move === undefined || signal.aborted ? undefined : await table.play(move);
      if (error === undefined) this.moving.delete(table);
    }
  }
}
