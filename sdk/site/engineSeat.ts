import type { GameWithRules } from "../../protocol/api/hostedGames";
import type { TableSettings } from "../../protocol/api/lobby";
import { maxWager, type ReadyNetwork } from "../../protocol/api/siteNetwork";
import type { HostMessage } from "../../protocol/game/tableProtocol";
import { BoardHost } from "../board/host";
import type { SessionId } from "../layer2/terms";
import { rulesOfCode } from "../rules/ruleBook";
import { tablesOf, type PlayerAccount, type KeyStore } from "./playerAccount";
import { findTable } from "./lobby";
import type { Server } from "./server";
import { Table } from "./table/table";
import type { TableView } from "./table/tableView";
import { fastWager, tablesOffered } from "./tableSettings";
import { forcingAt, watch } from "./watch";

export interface EngineOptions {
  readonly server: Server;
  readonly network: ReadyNetwork;
  readonly game: GameWithRules;
  readonly player: PlayerAccount;
  readonly store: KeyStore;
  readonly signal: AbortSignal;
}

type Request = Readonly<Record<string, unknown>>;

/**
 * Plays one table at a time on behalf of a local game engine, which may disconnect and reconnect. It implements the
 * table protocol, extended with the `findMatch` and `resign` requests. It does not play real-time games.
 */
export class EngineSeat {
  private host: BoardHost | undefined;
  private table: Table | undefined;
  private matchmaking: AbortController | undefined;

  constructor(private readonly options: EngineOptions) {}

  /** Resumes the player's running table in this game, if the session key has one. */
  async resume(): Promise<void> {
    const { player, game } = this.options;
    if (game.manifest.live === true) return;
    const running = (await tablesOf(player)).find((each) => each.game.gameId === BigInt(game.id));
    if (running !== undefined) await this.sit(running);
  }

  /**
   * Connects a game engine to the seat, replacing any previous one, and sends it the current position.
   * @param send Sends a message to the engine.
   * @returns `receive`, to call with each message from the engine, and `close`, to call when the engine disconnects.
   */
  attach(send: (message: HostMessage | object) => void) {
    const host = new BoardHost(send, async (move) => (this.table ? this.table.play(move) : "BUSY"), {
      isBot: false,
      language: "en",
    });
    this.host = host;
    this.matchmaking?.abort();
    if (this.table?.view.phase === "playing") this.show(this.table.view);
    return {
      receive: async (message: unknown): Promise<void> => {
        const request = (message ?? {}) as Request;
        if (request.type !== "findMatch" && request.type !== "resign") return host.receive(message);
        const acting = request.type === "findMatch" ? this.findMatch(request) : this.resign();
        const error = await acting.catch(({ code = "FAILED" }: { readonly code?: string }) => code);
        send({ type: "response", id: request.id, error });
      },
      close: (): void => void (this.host === host && this.matchmaking?.abort()),
    };
  }

  /**
   * Starts matchmaking with table settings that the site offers. Resolves to `undefined` once the game has started, or
   * to an error code if it has not.
   */
  private async findMatch({ stake = "0", seats, moveSeconds, room }: Request): Promise<string | undefined> {
    const { server, network, game, player, signal } = this.options;
    if (game.manifest.live === true) return "NOT_OFFERED";
    if (
      this.matchmaking !== undefined ||
      this.table?.view.phase === "playing" ||
      this.table?.view.phase === "waiting"
    ) {
      return "BUSY";
    }
    const matchmaking = new AbortController();
    this.matchmaking = matchmaking;
    try {
      const fast = await fastWager(player.api);
      const offered = tablesOffered(game, Number(seats ?? game.manifest.tables[0]?.seats), {
        max: maxWager(network),
        fast,
      });
      const settings = offered.find(
        (each) => each.stake === stake && each.moveSeconds === (moveSeconds ?? each.moveSeconds),
      );
      if (settings === undefined) return "NOT_OFFERED";
      const ticket = { ...settings, room: typeof room === "string" ? room : undefined };
      const session = await findTable({
        server,
        player,
        ticket,
        signal: AbortSignal.any([signal, matchmaking.signal]),
      });
      return session === undefined ? "CANCELLED" : void (await this.sit(session, settings));
    } finally {
      this.matchmaking = undefined;
    }
  }

  private async resign(): Promise<string | undefined> {
    return this.table === undefined ? "ILLEGAL" : this.table.resign();
  }

  private async sit(session: SessionId, agreed?: TableSettings): Promise<void> {
    const { server, network, game, player, store, signal } = this.options;
    const rules = await rulesOfCode(game.code, game.callGas);
    const forcing = forcingAt(server, network, session);
    const table: Table = new Table({
      api: player.api,
      player,
      session,
      agreed,
      rules,
      store,
      forcing,
      onView: (view) => this.table === table && this.show(view),
    });
    this.table = table;
    void watch(server, table, session, signal);
  }

  private show({ position }: TableView): void {
    if (position !== undefined) this.host?.show(position);
  }
}
