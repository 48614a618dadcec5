import { on, setMaxListeners } from "node:events";
import { Agent, request } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { computeAddress, hexlify, randomBytes, toBeHex } from "ethers";
import { WebSocket } from "ws";
import type { LocalSite } from "../../../devnet/site/localSite";
import { percentile } from "../../../devnet/traffic/observer";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import type { MatchmakingTicket } from "../../../protocol/api/lobby";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { useFastKeccak } from "../../../runtime/fastKeccak";
import { networkOf, serverAt } from "../../../sdk/command/studio";
import { nodeSignatures } from "../../../sdk/keys/nativeSignatures";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import type { Rules } from "../../../sdk/rules/rules";
import { enter, keyOwner, memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import { findTable } from "../../../sdk/site/lobby";
import { progressOf } from "../../../sdk/site/postedApi";
import { ask, type Server } from "../../../sdk/site/server";
import { Table, type TableView } from "../../../sdk/site/table";
import { tablesOffered } from "../../../sdk/site/tableSettings";
import { forcingAt, watch } from "../../../sdk/site/watch";
import { CELLS, MOVE_MS } from "./game";

/**
 * The players of `npm run bench -- tables`, which use the web app's own code for matchmaking, push updates and moves.
 * Every ten players share a separate loopback IP address, which Linux supports. The parent process sends the name of
 * each phase, and receives the phase's measurements when it has ended.
 */
export type Phase = "enter" | "sit" | "play" | "leave";

/** The argument of this process, as JSON. */
export interface PlayersOptions extends Pick<LocalSite, "url" | "sequencer"> {
  readonly tables: number;
}

const { tables: TABLES, ...SITE }: PlayersOptions = JSON.parse(process.argv[2] ?? "{}");
/** Number of tables that are set up concurrently. */
const AT_ONCE = 8;
const PLAYERS_PER_IP = 10;
/** How long to wait for a move before counting it as lost. */
const LOST_MS = 30_000;
/** Native signing. All players share one thread, which signing in JavaScript would saturate. */
const SIGNATURES = nodeSignatures();

/** A player with its own count of HTTP requests. */
class Player {
  requests = 0;
  readonly server: Server;
  player!: PlayerAccount;
  table!: Table;
  /** Called whenever the player's view of the table changes. */
  onView: (view: TableView) => void = () => undefined;

  constructor(agent: Agent, localAddress: string) {
    // Route requests as the reverse proxy does.
    const { host } = new URL(SITE.sequencer);
    const routed = (url: string): string => url.replace(/(?<=\/\/)[^/]+(?=\/rollup)/, host);
    const fetcher: Server["fetcher"] = (url, { body, ...init }) =>
      new Promise((done, fail) => {
        this.requests++;
        const sent = request(routed(url), { ...init, agent, localAddress }, (response) =>
          done({ ok: response.statusCode === 200, status: response.statusCode ?? 0, text: () => text(response) }),
        );
        sent.on("error", fail).end(body);
      });
    this.server = { origin: SITE.url, fetcher, connect: (url) => new WebSocket(routed(url), { localAddress }) };
  }

  async enter(network: ReadyNetwork): Promise<void> {
    const key = hexlify(randomBytes(32));
    const owner = keyOwner(computeAddress(key), async () => key);
    const keys = { ...memoryKeyStore(), signatures: SIGNATURES };
    const attempt = (): Promise<PlayerAccount> => enter(this.server, network, owner, keys, 0n);
    // The sponsor opens accounts one at a time, so on a slow machine a request can time out in its queue.
    this.player = await attempt().catch(attempt).catch(attempt);
    this.requests = 0;
  }

  /**
   * Finds a table and waits for the game to start. The returned `ended` promise resolves when the table has been paid
   * out.
   */
  async sit(network: ReadyNetwork, rules: Rules, ticket: MatchmakingTicket, signal: AbortSignal) {
    const { server, player } = this;
    const session = await findTable({ server, player, ticket, signal });
    if (session === undefined) throw new Error("no table");
    const options = {
      api: player.api,
      player,
      session,
      agreed: ticket,
      rules,
      store: memoryKeyStore(),
      forcing: forcingAt(server, network, session),
    };
    this.table = new Table({ ...options, onView: (view) => this.onView(view) });
    const ended = watch(server, this.table, session, signal);
    await this.sees(({ phase }) => phase === "playing");
    return { ended };
  }

  /** Resolves to true when a view of the table satisfies `fits`, or to false on timeout. */
  sees(fits: (view: TableView) => boolean): Promise<boolean> {
    return new Promise((done) => {
      const timer = setTimeout(done, LOST_MS, false);
      this.onView = (view) => {
        if (!fits(view)) return;
        clearTimeout(timer);
        done(true);
      };
      this.onView(this.table.view);
    });
  }
}

/**
 * Plays one game, starting at the time `from`. Returns how many milliseconds each move took to reach the opponent, or
 * Infinity for a lost move.
 */
async function play(pair: readonly Player[], from: number): Promise<number[]> {
  const times: number[] = [];
  const seats = pair.toSorted((a, b) => (a.table.view.seat ?? 0) - (b.table.view.seat ?? 0));
  for (const [count, cell] of CELLS.entries()) {
    await delay(Math.max(0, from + count * MOVE_MS - performance.now()));
    const [mover, other] = [seats[count % 2], seats[1 - (count % 2)]] as [Player, Player];
    await mover.sees(({ position }) => position?.canPlay === true);
    const [began, before] = [performance.now(), progressOf(mover.table.view.session?.players ?? [])];
    await mover.table.play({ move: toBeHex(cell, 1) });
    const hasArrived = await other.sees(
      ({ session, phase }) => phase === "over" || progressOf(session?.players ?? []) > before,
    );
    times.push(hasArrived ? performance.now() - began : Infinity);
  }
  return times;
}

async function inTurns(what: string, work: (table: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < TABLES) {
      if (++next % 200 === 0) console.log(`${what}: ${next} of ${TABLES} tables`);
      await work(next - 1);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
}

async function phases(): Promise<Record<Phase, () => Promise<object | void>>> {
  const [server, agent, ended] = [
    serverAt(SITE.url),
    new Agent({ keepAlive: true, timeout: 4_000 }),
    new AbortController(),
  ];
  const [network, game] = [await networkOf(server), await ask<GameWithRules>(server, "/games/tic-tac-toe")];
  const rules = await rulesOfCode(game.code, game.callGas);
  // Use long time limits, because setting up all tables takes longer than a fast table allows for one move.
  const settings = {
    ...(tablesOffered(game, 2, { max: 0n, fast: 0n })[0] as MatchmakingTicket),
    moveSeconds: 1_800,
    lifeSeconds: 180_000,
  };
  const pairs = Array.from({ length: TABLES }, (_, table) =>
    [0, 1].map((seat) => {
      const address = Math.floor((2 * table + seat) / PLAYERS_PER_IP);
      return new Player(agent, `127.1.${address >> 8}.${address & 255}`);
    }),
  );
  setMaxListeners(0, ended.signal);
  const endings: Promise<void>[] = [];
  const sit = async (table: number): Promise<void> => {
    const ticket = { ...settings, room: `${table}` };
    const sitting = (pairs[table] ?? []).map((player) => player.sit(network, rules, ticket, ended.signal));
    for (const each of await Promise.all(sitting)) endings.push(each.ended);
  };
  return {
    enter: () => inTurns("accounts", (table) => Promise.all((pairs[table] ?? []).map((each) => each.enter(network)))),
    sit: () => inTurns("seats", sit),
    play: () => playAll(pairs),
    leave: async () => {
      await Promise.race([Promise.all(endings), delay(LOST_MS)]);
      ended.abort();
      const requests = pairs.flat().map((player) => player.requests);
      return { requestsPerGame: percentile(requests, 50) };
    },
  };
}

/** Plays one game at every table, with the moves spread evenly over time, and returns the moves' latency. */
async function playAll(pairs: readonly (readonly Player[])[]): Promise<object> {
  const from = performance.now();
  const times = (await Promise.all(pairs.map((pair, table) => play(pair, from + (MOVE_MS * table) / TABLES)))).flat();
  const [seconds, arrived] = [Math.round((performance.now() - from) / 1_000), times.filter(Number.isFinite)];
  return {
    ...{ moves: times.length, seconds, lostMoves: times.length - arrived.length },
    ...{ moveP50Ms: Math.round(percentile(arrived, 50)), moveP95Ms: Math.round(percentile(arrived, 95)) },
  };
}

async function main(): Promise<void> {
  const messages: AsyncIterable<Phase[]> = on(process, "message");
  process.on("disconnect", () => process.exit(1));
  await useFastKeccak();
  const run = await phases();
  for await (const [phase = "leave"] of messages) process.send?.((await run[phase]()) ?? {});
}

void main();
