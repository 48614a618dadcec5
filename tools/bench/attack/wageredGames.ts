import { setTimeout as delay } from "node:timers/promises";
import { Wallet } from "ethers";
import { until } from "../../../devnet/site/passTime";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { MIN_MOVE_SECONDS } from "../../../protocol/layer2/transition/seats";
import type { SessionId } from "../../../sdk/layer2/terms";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { after } from "../../../sdk/site/layer1";
import { enter, keyOwner, memoryKeyStore } from "../../../sdk/site/playerAccount";
import { ask, type Server } from "../../../sdk/site/server";
import { Table } from "../../../sdk/site/table/table";
import type { TableView } from "../../../sdk/site/table/tableView";
import { forcingAt, watch } from "../../../sdk/site/watch";
import { playInOrder } from "../../../test/support/scenes/classroom";

/** The wager, in wei. It is small, so that one gift covers all games. */
export const WAGER = 10n ** 13n;
/** The tic-tac-toe cells that each side marks. The honest player wins unless a move is timed out. */
const CELLS = { opponent: ["0x00", "0x01", "0x08"], honest: ["0x03", "0x04", "0x05"] } as const;
const HONEST_SEAT = 1;
/** The opponent's pause before each move, which spreads a game over the attack. */
const THINK_MS = 5_000;
const GAME_MS = 280_000;

export type Player = Awaited<ReturnType<typeof signIn>>;

export interface GameOutcome {
  /** For each honest move, the time from the opponent's move until the opponent has seen the reply. */
  readonly replyMs: readonly number[];
  readonly isLost: boolean;
}

/** Opens an account that has the test network's gift, with a session key that can wager. */
export async function signIn(server: Server) {
  const { address, privateKey } = Wallet.createRandom();
  const store = memoryKeyStore();
  const network = await ask<ReadyNetwork>(server, "/network");
  const player = await enter(
    server,
    network,
    keyOwner(address, async () => privateKey),
    store,
    BigInt(network.stake),
  );
  const { code, callGas } = await ask<GameWithRules>(server, "/games/tic-tac-toe");
  return { server, network, player, store, rules: await rulesOfCode(code, callGas) };
}

/** Seats two players at a table with a wager and one minute per move, and returns a function that plays the game. */
export async function sitDown(opponent: Player, honest: Player): Promise<() => Promise<GameOutcome>> {
  const session = await openTable(opponent, honest);
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, AbortSignal.timeout(GAME_MS)]);
  const theirs = follow(opponent, session, signal, () => undefined);
  follow(
    honest,
    session,
    signal,
    playInOrder(() => CELLS.honest),
  );
  const isOver = (): boolean => theirs.view.phase === "over" || theirs.view.phase === "gone";
  const honestNonce = (): bigint | undefined => theirs.view.session?.players[HONEST_SEAT]?.nonce;
  return async () => {
    const replyMs: number[] = [];
    for (const move of CELLS.opponent) {
      await delay(THINK_MS);
      if (isOver()) break;
      const began = performance.now();
      const before = honestNonce();
      const rejection = await theirs.play({ move });
      if (rejection !== undefined) throw new Error(`the opponent could not move: ${rejection}`);
      await until("the honest player's move", async () => isOver() || honestNonce() !== before, GAME_MS);
      replyMs.push(performance.now() - began);
    }
    await until("the payout", async () => theirs.view.isPaid || theirs.view.phase === "gone", GAME_MS);
    ended.abort();
    return { replyMs, isLost: theirs.view.position?.shares?.[HONEST_SEAT] !== 10_000 };
  };
}

async function openTable({ server, network, player }: Player, { player: guest }: Player): Promise<SessionId> {
  const game = (await player.api.games()).find(({ gameId }) => gameId === BigInt(network.games.TicTacToe ?? 0));
  if (game === undefined) throw new Error("tic-tac-toe is not listed on layer 2");
  const startBy = await after(server, 60);
  const times = { moveSeconds: MIN_MOVE_SECONDS, lifeSeconds: 100 * MIN_MOVE_SECONDS, startBy };
  const settings = { ...times, game, players: 2, setup: new Uint8Array(), stake: WAGER };
  const { session } = await player.account.openSession(player.balance, settings);
  await guest.account.joinSession(session, guest.balance, startBy);
  return session;
}

/** Follows a table in the same way as the web app. */
function follow(
  { server, network, player, store, rules }: Player,
  session: SessionId,
  signal: AbortSignal,
  onView: (view: TableView, table: Table) => void,
): Table {
  const options = { api: player.api, player, session, rules, store, forcing: forcingAt(server, network, session) };
  const table: Table = new Table({ ...options, onView: (view) => onView(view, table) });
  void watch(server, table, session, signal);
  return table;
}
