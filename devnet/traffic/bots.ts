import { Wallet } from "ethers";
import type { GameWithRules } from "../../protocol/api/hostedGames";
import { rematchOf, settingsOf, type WaitingPlayers, type MatchmakingTicket } from "../../protocol/api/lobby";
import type { GameName, ReadyNetwork } from "../../protocol/api/siteNetwork";
import { tableName } from "../../protocol/layer2/tableName";
import { moveUnasked } from "../../sdk/board/choices";
import { boardClient, type BoardTable } from "../../sdk/board/connect";
import { BoardHost } from "../../sdk/board/host";
import { pause } from "../../sdk/chain/pause";
import { networkOf, serverAt } from "../../sdk/command/studio";
import {
  heist,
  liarsDice,
  rockPaperScissors,
  simpleHeist,
  simpleLiarsDice,
  simpleRockPaperScissors,
  simpleTicTacToe,
  ticTacToe,
} from "../../sdk/exports/games";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import { enter, keyOwner, memoryKeyStore, type PlayerAccount } from "../../sdk/site/playerAccount";
import { findTable } from "../../sdk/site/lobby";
import { ask, type Server } from "../../sdk/site/server";
import { Table, type TableView } from "../../sdk/site/table";
import { tablesOffered } from "../../sdk/site/tableSettings";
import { watch } from "../../sdk/site/watch";
import type { Front } from "../site/front";

const TIMEOUT_MS = 60_000;
/** The number of bots, which is enough to fill a table of six for one human player. */
const BOTS = 5;
/** The number of seconds for which a player waits for a human opponent before bots join. */
const ALONE_SECONDS = 4;
const LOOK_MS = 2_000;
/**
 * How long a bot's matchmaking ticket stays open while it waits for the player it saw in the lobby, or for a rematch.
 */
const MATCHMAKING_MS = 25_000;

const PLAYERS: Readonly<Record<GameName, (table: BoardTable, thinkMs?: number) => Promise<void>>> = {
  TicTacToe: (table, ms) => moveUnasked(ticTacToe, table, simpleTicTacToe, ms),
  RockPaperScissors: (table, ms) => moveUnasked(rockPaperScissors, table, simpleRockPaperScissors, ms),
  LiarsDice: (table, ms) => moveUnasked(liarsDice, table, simpleLiarsDice, ms),
  Heist: (table, ms) => moveUnasked(heist, table, simpleHeist, ms),
};

const sampleOf = ({ games }: ReadyNetwork, gameId: number): GameName | undefined =>
  (Object.keys(PLAYERS) as GameName[]).find((name) => games[name] === gameId);

/** Returns a connection with its own `fetcher`, and therefore its own client token and rate limits. */
const separateClient = ({ fetcher, ...server }: Server): Server => ({
  ...server,
  fetcher: (url, init) => fetcher(url, init),
});

/** A bot that plays the sample games through a site, using the same client code as the web app and the game boards. */
export class Bot {
  private readonly key = Wallet.createRandom();
  private readonly store = memoryKeyStore();
  readonly address = this.key.address.toLowerCase();

  private readonly server: Server;

  constructor(
    server: Server,
    private readonly thinkMs?: number,
  ) {
    this.server = separateClient(server);
  }

  async enter(stake: bigint): Promise<PlayerAccount> {
    const owner = keyOwner(this.address, async () => this.key.privateKey);
    return enter(this.server, await networkOf(this.server), owner, this.store, stake);
  }

  /**
   * Submits a matchmaking ticket and plays at the matched table until the game is paid out. Returns undefined if no
   * match was found in time.
   */
  async play(ticket: MatchmakingTicket, signal: AbortSignal): Promise<TableView | undefined> {
    const { server, store } = this;
    const [network, player] = [await networkOf(server), await this.enter(BigInt(ticket.stake))];
    const { code, callGas } = await ask<GameWithRules>(server, `/games/${ticket.gameId}`);
    const session = await findTable({
      server,
      player,
      ticket,
      signal: AbortSignal.any([signal, AbortSignal.timeout(MATCHMAKING_MS)]),
    });
    if (session === undefined) return undefined;
    const move = PLAYERS[sampleOf(network, ticket.gameId) as GameName];
    const board = boardClient(
      (request) => void host.receive(request),
      (shown) => void move(shown, this.thinkMs).catch(() => undefined),
    );
    const host: BoardHost = new BoardHost(board, (given) => table.play(given), { isBot: true, language: "en" });
    const onView = ({ position }: TableView): void => position && host.show(position);
    const table: Table = new Table({
      api: player.api,
      player,
      session,
      rules: await rulesOfCode(code, callGas),
      store,
      onView,
    });
    await watch(server, table, session, signal);
    return table.view;
  }
}

/**
 * Has two bots request test funds, meet in the lobby and play tic-tac-toe for the site's maximum wager. Returns their
 * addresses. Throws if the payouts do not match the game's result.
 */
export async function playBotMatch(origin: string): Promise<readonly string[]> {
  const server = serverAt(origin);
  const [stake, bots] = [BigInt((await networkOf(server)).stake), [new Bot(server, 0), new Bot(server, 0)]];
  const ticket = {
    ...(tablesOffered(await ask(server, "/games/tic-tac-toe"), 2, { max: stake, fast: 0n }).at(
      -1,
    ) as MatchmakingTicket),
    room: bots[0]?.address,
  };
  const nativeBalances = async (): Promise<bigint[]> => {
    const found = [];
    for (const bot of bots) found.push((await (await bot.enter(0n)).account.balance(0))?.amount ?? 0n);
    return found;
  };
  for (const bot of bots) await bot.enter(stake);
  const before = await nativeBalances();
  const views = await Promise.all(bots.map((bot) => bot.play(ticket, AbortSignal.timeout(TIMEOUT_MS))));
  const due = views.map(
    (view) => view?.isPaid && (2n * stake * BigInt(view.position?.shares?.[view.seat ?? 0] ?? 0)) / 10_000n - stake,
  );
  const gained = (await nativeBalances()).map((amount, at) => amount - (before[at] as bigint));
  if (`${gained}` !== `${due}`) {
    throw new Error(`the game's payout is wrong: the players' balances changed by ${gained} wei instead of ${due} wei`);
  }
  return bots.map(({ address }) => address);
}

/**
 * Runs bots that join players who are waiting for opponents in a sample game, and that accept their rematches. Stops
 * when `signal` aborts.
 */
export async function runBots(webApp: Pick<Front, "url" | "markBot">, signal: AbortSignal): Promise<void> {
  const server = serverAt(webApp.url);
  const all: string[] = [];
  const newBot = (): Bot => {
    const bot = new Bot(server);
    all.push(bot.address);
    webApp.markBot(bot.address);
    return bot;
  };
  const [network, idle] = [await networkOf(server), Array.from({ length: BOTS }, newBot)];
  /** The table settings for which bots were already sent, each with the time until which no more are sent. */
  const taken = new Map<string, number>();
  const keepPlaying = async (bot: Bot, first: MatchmakingTicket): Promise<void> => {
    for (let ticket = first; ;) {
      const view = await bot.play(ticket, signal).catch(() => "failed" as const);
      // An account gets only one gift, so a bot that may have run out of funds is replaced.
      if (view === "failed") return void idle.push(newBot());
      const session = view?.session;
      if (session === undefined) return void idle.push(bot);
      const owners = session.players.map(({ owner }) => owner);
      // Skip the rematch if only bots were playing.
      if (owners.every((owner) => all.includes(owner))) return void idle.push(bot);
      ticket = rematchOf(first, tableName(session), owners);
    }
  };
  for (; !signal.aborted; await pause(LOOK_MS, signal)) {
    for (const row of await ask<WaitingPlayers[]>(server, "/lobby").catch(() => [])) {
      const [key, missing] = [JSON.stringify(settingsOf(row)), row.seats - row.count];
      const isDue = row.seconds >= ALONE_SECONDS && (taken.get(key) ?? 0) < performance.now();
      if (!isDue || missing < 1 || missing > idle.length || sampleOf(network, row.gameId) === undefined) continue;
      taken.set(key, performance.now() + ALONE_SECONDS * LOOK_MS);
      for (const bot of idle.splice(0, missing)) void keepPlaying(bot, settingsOf(row));
    }
  }
}

/** Returns the `GameRegistry` ID of a site's tic-tac-toe game. */
export const ticTacToeAt = async (origin: string): Promise<bigint> =>
  BigInt((await networkOf(serverAt(origin))).games.TicTacToe ?? 0);
