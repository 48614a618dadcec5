import { Wallet } from "ethers";
import type { GameWithRules } from "../../protocol/api/hostedGames";
import type { MatchmakingTicket } from "../../protocol/api/lobby";
import { networkOf, serverAt } from "../../sdk/command/studio";
import { botMove } from "../../sdk/bots/botMove";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import { enter, keyOwner, memoryKeyStore, type PlayerAccount } from "../../sdk/site/playerAccount";
import { findTable } from "../../sdk/site/lobby";
import { ask, type Server } from "../../sdk/site/server";
import { Table } from "../../sdk/site/table/table";
import type { TableView } from "../../sdk/site/table/tableView";
import { tablesOffered } from "../../sdk/site/tableSettings";
import { watch } from "../../sdk/site/watch";
import { sleep } from "../../sdk/sleep";

const TIMEOUT_MS = 60_000;
/** The time for which a matchmaking ticket stays open. */
const MATCHMAKING_MS = 25_000;

/** Returns a connection with its own `fetcher`, and therefore its own client token and rate limits. */
const separateClient = ({ fetcher, ...server }: Server): Server => ({
  ...server,
  fetcher: (url, init) => fetcher(url, init),
});

/** A script that stands in for a person in demo traffic and tests. It plays through a site, as the web app does. */
export class ScriptedPlayer {
  private readonly key = Wallet.createRandom();
  private readonly store = memoryKeyStore();
  readonly address = this.key.address.toLowerCase();

  private readonly server: Server;

  constructor(
    server: Server,
    private readonly thinkMs = 0,
  ) {
    this.server = separateClient(server);
  }

  async enter(wager: bigint): Promise<PlayerAccount> {
    const owner = keyOwner(this.address, async () => this.key.privateKey);
    return enter(this.server, await networkOf(this.server), owner, this.store, wager);
  }

  /**
   * Submits a matchmaking ticket and plays at the matched table until the game is paid out. Returns undefined if no
   * match was found in time.
   */
  async play(ticket: MatchmakingTicket, signal: AbortSignal): Promise<TableView | undefined> {
    const { server, store } = this;
    const player = await this.enter(BigInt(ticket.stake));
    const { path, code, callGas } = await ask<GameWithRules>(server, `/games/${ticket.gameId}`);
    const session = await findTable({
      server,
      player,
      ticket,
      signal: AbortSignal.any([signal, AbortSignal.timeout(MATCHMAKING_MS)]),
    });
    if (session === undefined) return undefined;
    const rules = await rulesOfCode(code, callGas);
    const move = async ({ position }: TableView): Promise<void> => {
      const next = position && (await botMove(position, { path, rules, level: "medium" }));
      if (next !== undefined) await sleep(this.thinkMs, signal).then(() => table.play(next));
    };
    const table: Table = new Table({
      api: player.api,
      player,
      session,
      rules,
      store,
      onView: (view) => void move(view),
    });
    await watch(server, table, session, signal);
    return table.view;
  }
}

/**
 * Has two scripted players request test funds, meet in the lobby and play tic-tac-toe for the site's maximum wager. Returns their
 * addresses. Throws if the payouts do not match the game's result.
 */
export async function playScriptedMatch(origin: string): Promise<readonly string[]> {
  const server = serverAt(origin);
  const wager = BigInt((await networkOf(server)).stake);
  const players = [new ScriptedPlayer(server), new ScriptedPlayer(server)];
  const ticket = {
    ...(tablesOffered(await ask(server, "/games/tic-tac-toe"), 2, { max: wager, fast: 0n }).at(
      -1,
    ) as MatchmakingTicket),
    room: players[0]?.address,
  };
  const nativeBalances = async (): Promise<bigint[]> => {
    const found = [];
    for (const player of players) found.push((await (await player.enter(0n)).account.balance(0))?.amount ?? 0n);
    return found;
  };
  for (const player of players) await player.enter(wager);
  const before = await nativeBalances();
  const views = await Promise.all(players.map((player) => player.play(ticket, AbortSignal.timeout(TIMEOUT_MS))));
  const due = views.map(
    (view) => view?.isPaid && (2n * wager * BigInt(view.position?.shares?.[view.seat ?? 0] ?? 0)) / 10_000n - wager,
  );
  const gained = (await nativeBalances()).map((amount, at) => amount - (before[at] as bigint));
  if (`${gained}` !== `${due}`) {
    throw new Error(`the game's payout is wrong: the players' balances changed by ${gained} wei instead of ${due} wei`);
  }
  return players.map(({ address }) => address);
}

/** Returns the `GameRegistry` ID of a site's tic-tac-toe game. */
export const ticTacToeAt = async (origin: string): Promise<bigint> =>
  BigInt((await networkOf(serverAt(origin))).games.TicTacToe ?? 0);
