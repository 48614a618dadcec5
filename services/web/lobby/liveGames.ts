import type { FastifyInstance } from "fastify";
import { LRUCache } from "lru-cache";
import type { HostedGame } from "../../../protocol/api/hostedGames";
import { type MatchmakingError, type MatchmakingTicket, type TableSettings } from "../../../protocol/api/lobby";
import { isLiveTable } from "../../../protocol/game/live";
import { bytesToHex, wordToHex } from "../../../protocol/hex";
import type { Client } from "../../../runtime/http/client";
import { IS_LIVE_INPUT } from "../../../sdk/rules/gameInput";
import { askLayer1 } from "../../../sdk/site/layer1";
import { ask, type ServerError } from "../../../sdk/site/server";
import { fastWager, needsInvitation } from "../../../sdk/site/tableSettings";
import { selfFor } from "../askSelf";
import { sequencerFor, type Upstreams } from "./upstreams";

const CACHED_GAMES = 2_000;
/** The time after which the lobby checks again whether a game is a real-time game. */
const CACHE_MS = 60_000;
/** The call of `ILiveGame.isLive`. Its gas is limited to 100,000, because anyone can publish rules. */
const IS_LIVE = { data: bytesToHex(IS_LIVE_INPUT), gas: "0x186a0" } as const;
/** The errors of `GET /games/{id}` for a game that the site does not host. */
const NOT_HOSTED: readonly string[] = ["UNKNOWN", "SAMPLES_ONLY"];

/** Checks tickets and invitations against the rules for real-time tables. Those for turn-based games always pass. */
export class LiveGames {
  private readonly isLive = new LRUCache<number, boolean, Client>({
    max: CACHED_GAMES,
    ttl: CACHE_MS,
    allowStale: true,
    ignoreFetchAbort: true,
    fetchMethod: (gameId, _stale, { context }) => this.readIsLive(gameId, context),
  });

  constructor(
    private readonly app: FastifyInstance,
    private readonly upstreams: Upstreams,
  ) {}

  /** Like `checkSettings`, and also requires that a ticket with a wager names the player of each seat. */
  async checkTicket(ticket: MatchmakingTicket, source: Client): Promise<MatchmakingError | undefined> {
    if (needsInvitation(ticket) && ticket.players?.length !== ticket.seats) return "INVITATION_ONLY";
    return this.checkSettings(ticket, source);
  }

  /**
   * Returns the reason why the site arranges no table with these settings, or undefined if there is none. Throws if the
   * sequencer is unavailable.
   */
  async checkSettings(settings: TableSettings, source: Client): Promise<MatchmakingError | undefined> {
    const { gameId, seats, stake } = settings;
    if (!isLiveTable(settings) && !(await this.isLive.fetch(gameId, { context: source }))) return undefined;
    const game = await this.readGame(gameId, source).catch((error: ServerError) => error);
    if (game instanceof Error) return NOT_HOSTED.includes(game.code) ? "NOT_REFEREED" : "REFEREE_BUSY";
    if (!game.isListed || game.manifest.live !== true) return "NOT_REFEREED";
    if (!isLiveTable(settings) || !game.manifest.tables.some((size) => size.seats === seats)) return "NOT_OFFERED";
    if (stake !== "0" && BigInt(stake) > (await fastWager(sequencerFor(this.upstreams, source)))) return "NOT_OFFERED";
    return undefined;
  }

  /**
   * Returns true if a game's manifest or its rules say that it is a real-time game. If neither can be read, the game
   * counts as turn-based. That risks no wager, because the table then has no lock, without which it cannot start.
   */
  private async readIsLive(gameId: number, source: Client): Promise<boolean> {
    const [game, hasLiveRules] = await Promise.all([
      this.readGame(gameId, source).catch(() => undefined),
      // The rules of a turn-based game have no `isLive`, so the call reverts.
      this.askRules(gameId, source).catch(() => false),
    ]);
    return hasLiveRules || game?.manifest.live === true;
  }

  private readGame(gameId: number, source: Client): Promise<HostedGame> {
    return ask(selfFor(this.app, source), `/games/${gameId}`);
  }

  private async askRules(gameId: number, source: Client): Promise<boolean> {
    const games = await sequencerFor(this.upstreams, source).games();
    const to = games.find((game) => game.gameId === BigInt(gameId))?.rules;
    if (to === undefined) return false;
    return (await askLayer1(selfFor(this.app, source), "eth_call", [{ to, ...IS_LIVE }, "latest"])) === wordToHex(1n);
  }
}
