import { randomUUID } from "node:crypto";
import { on } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { Wallet } from "ethers";
import type { LocalSite } from "../../../devnet/site/localSite";
import { percentile } from "../../../devnet/traffic/observer";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import type { MatchmakingTicket } from "../../../protocol/api/lobby";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { CLIENT_SUBJECT, CLIENT_TOKEN_SECONDS } from "../../../protocol/api/tokens";
import { useFastKeccak } from "../../../runtime/fastKeccak";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { networkOf, serverAt } from "../../../sdk/command/studio";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { enter, keyOwner, memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import { ask, type Server } from "../../../sdk/site/server";
import { tablesOffered } from "../../../sdk/site/tableSettings";
import { SIGNATURES, createPlayers } from "./accounts";
import { clientOf, noTraffic, type Traffic } from "./clients";
import { CELLS, GAME_SECONDS, MOVE_MS, inParallel } from "./game";
import { Pair } from "./pair";
import { takeSdkSeat } from "./sdkSeat";
import { takeThinSeat } from "./thinSeat";

// The process that simulates the players of `npm run bench -- tables`. Its parent sends the name of a method of
// `Players`, and receives the method's result.

/** The argument of this process, as JSON. */
export interface PlayersOptions extends Pick<LocalSite, "url" | "sequencer"> {
  readonly tables: number;
  /** The number of those tables whose players use the SDK. The message counts are taken from them. */
  readonly sdkTables: number;
  readonly tokenSecretFile: string;
  /** The private key of an owner with a layer 2 balance. */
  readonly funderKey: string;
}

const SIGN_UPS = 100;
const SIGN_UPS_AT_ONCE = 10;
const GAME_MS = 1_000 * GAME_SECONDS;
/** The time in which all tables take their seats. Most then catch up on some moves, so games end from then on. */
const SEATING_MS = 30_000;
/** Time until games have been ending for long enough that their results are posted and all code is compiled. */
const WARM_UP_MS = SEATING_MS + 35_000;
/** The warm-up continues while a table is more than `LATE_MS` behind its schedule, for up to this many seconds. */
const CATCH_UP_SECONDS = 60;
const LATE_MS = 1_000;
/** The phase with only moves has rounds like those of the yardstick. */
const ROUND_TABLES = 100;
const ROUNDS = 3;

export class Players {
  private pairs: readonly Pair[] = [];
  /** The messages so far of each table whose players use the SDK. */
  private readonly sdkTraffic = new Map<Pair, Traffic>();
  /** The messages of each of those tables' games that has ended during the measurement. */
  private readonly sdkGames: Traffic[] = [];
  /** The time from its scheduled start until the opponent saw it, for each measured move. It is Infinity if lost. */
  private readonly latencies: Promise<number>[] = [];
  private playing: Promise<unknown> = Promise.resolve();
  /** The scheduled time of each table's next move. */
  private readonly dueAts = new Map<Pair, number>();
  private measureAt = Infinity;
  private transactions = 0;
  private games = 0;

  constructor(
    private readonly options: PlayersOptions,
    private readonly network: ReadyNetwork,
  ) {}

  /** Signs up new players through the sponsor, and returns their number. */
  async signUp(): Promise<number> {
    await inParallel(SIGN_UPS, SIGN_UPS_AT_ONCE, (number) => {
      const { address, privateKey } = Wallet.createRandom();
      const owner = keyOwner(address, async () => privateKey);
      const keys = { ...memoryKeyStore(), signatures: SIGNATURES };
      return enter(clientOf(this.options, number, noTraffic()), this.network, owner, keys, 0n);
    });
    return SIGN_UPS;
  }

  /** Creates the accounts of all tables' players. */
  async prepare(): Promise<void> {
    const { network, options } = this;
    const { tables, sdkTables } = options;
    const game = await ask<GameWithRules>(serverAt(options.url), "/games/tic-tac-toe");
    const rules = await rulesOfCode(game.code, game.callGas);
    const [free] = tablesOffered(game, 2, { max: 0n, fast: 0n });
    // With long turns, a table reserves little capacity, so all tables fit into the share of players without a stake.
    const settings = { ...(free as MatchmakingTicket), moveSeconds: 1_800, lifeSeconds: 180_000 };
    // The SDK's tables are spread evenly among the others.
    const usesSdk = (table: number): boolean => (table * sdkTables) % tables < sdkTables;
    const tokens = new Tokens(loadTokenSecret(options.tokenSecretFile));
    const trafficByTable = Array.from({ length: tables }, noTraffic);
    const servers = Array.from({ length: 2 * tables }, (_, number) => {
      const traffic = trafficByTable[Math.floor(number / 2)] as Traffic;
      return clientOf(options, number, traffic, tokens.issue(CLIENT_SUBJECT + randomUUID(), CLIENT_TOKEN_SECONDS));
    });
    const players = await createPlayers(network, options.funderKey, servers);
    this.pairs = Array.from({ length: tables }, (_, table) => {
      const ticket = { ...settings, room: `${table}` };
      const visits = [2 * table, 2 * table + 1].map((number) => ({
        server: servers[number] as Server,
        player: players[number] as PlayerAccount,
        network,
        rules,
        ticket,
      }));
      const pair = new Pair(visits, usesSdk(table) ? takeSdkSeat : takeThinSeat);
      if (usesSdk(table)) this.sdkTraffic.set(pair, trafficByTable[table] as Traffic);
      return pair;
    });
  }

  /** Starts the tables one after another, and resolves when games start and end at a steady rate. */
  async warmUp(): Promise<void> {
    const now = performance.now();
    const { pairs } = this;
    const games = pairs.map(async (pair, table) => {
      const share = table / pairs.length;
      await delay(SEATING_MS * share);
      await this.play(pair, now + SEATING_MS + GAME_MS * (share - 1));
    });
    this.playing = Promise.all(games);
    await Promise.race([delay(WARM_UP_MS), this.playing]);
    const isBehind = (): boolean => Math.min(...this.dueAts.values()) < performance.now() - LATE_MS;
    for (let second = 0; second < CATCH_UP_SECONDS && isBehind(); second++) await delay(1_000);
    this.measureAt = performance.now();
  }

  /** Plays for the duration of one game, and returns the number of games that started and the SDK's messages. */
  async measure() {
    const { sdkGames } = this;
    const gamesBefore = this.games;
    await delay(Math.max(0, this.measureAt + GAME_MS - performance.now()));
    const perGame = (name: keyof Traffic): number => {
      const total = sdkGames.reduce((sum, game) => sum + game[name], 0);
      return Number((total / sdkGames.length).toFixed(1));
    };
    const counts = {
      requestsPerGame: perGame("requests"),
      handshakesPerGame: perGame("handshakes"),
      framesPerGame: perGame("frames"),
    };
    return { games: this.games - gamesBefore, counts };
  }

  /** Waits for the last scheduled moves. Only the tables with the most remaining moves stay, for `playOnlyMoves`. */
  async stop() {
    await this.playing;
    const latencies = await Promise.all(this.latencies);
    const arrived = latencies.filter(Number.isFinite);
    const pairs = this.pairs.toSorted((a, b) => (a.moves ?? 0) - (b.moves ?? 0));
    const staying = Math.min(ROUNDS * ROUND_TABLES, Math.floor(pairs.length / ROUNDS));
    for (const pair of pairs.slice(staying)) pair.leave();
    this.pairs = pairs.slice(0, staying);
    const moves = {
      moves: latencies.length,
      lostMoves: latencies.length - arrived.length,
      moveP50Ms: Math.round(percentile(arrived, 50)),
      moveP95Ms: Math.round(percentile(arrived, 95)),
    };
    return { moves, transactions: this.transactions };
  }

  /** Makes all moves except each game's last one, without think time. Returns the number of moves. */
  async playOnlyMoves(): Promise<number> {
    let count = 0;
    const play = async (pair: Pair): Promise<void> => {
      while ((pair.moves ?? 0) < CELLS.length - 1) {
        if (!(await pair.move())) throw new Error("a move was lost in the phase with only moves");
        count += 1;
      }
    };
    for (let first = 0; first < this.pairs.length; first += ROUND_TABLES) {
      await Promise.all(this.pairs.slice(first, first + ROUND_TABLES).map(play));
    }
    return count;
  }

  /** Plays games on a fixed schedule until the measurement ends. A game starts as soon as the previous one is paid. */
  private async play(pair: Pair, startAt: number): Promise<void> {
    let games = 0;
    for (let dueAt = startAt + MOVE_MS; ; dueAt += MOVE_MS) {
      this.dueAts.set(pair, dueAt);
      if (pair.moves === undefined || pair.moves === CELLS.length) {
        // The previous game was settled, and this one is opened and joined.
        this.transactions += pair.moves === undefined ? 2 : 3;
        if (games > 0) this.countMessages(pair, games > 1);
        await pair.sit();
        games += 1;
        this.games += 1;
      }
      if (dueAt >= this.measureAt + GAME_MS) return;
      await delay(Math.max(0, dueAt - performance.now()));
      const scheduledAt = dueAt;
      const latency = pair.move().then((hasArrived) => (hasArrived ? performance.now() - scheduledAt : Infinity));
      if (dueAt >= this.measureAt) this.latencies.push(latency);
      this.transactions += 1;
      await latency;
    }
  }

  /**
   * Takes the messages of a table's game that has just ended, and resets the table's counts. Only whole games are
   * counted, so that the result does not depend on where the measurement starts and ends.
   * @param wasConnected False for the first game, in which the players also connect to the lobby.
   */
  private countMessages(pair: Pair, wasConnected: boolean): void {
    const traffic = this.sdkTraffic.get(pair);
    if (traffic === undefined) return;
    if (wasConnected && performance.now() >= this.measureAt) this.sdkGames.push({ ...traffic });
    Object.assign(traffic, noTraffic());
  }
}

async function main(): Promise<void> {
  const messages: AsyncIterable<(keyof Players)[]> = on(process, "message");
  process.on("disconnect", () => process.exit(1));
  await useFastKeccak();
  const options = JSON.parse(process.argv[2] as string) as PlayersOptions;
  const players = new Players(options, await networkOf(serverAt(options.url)));
  for await (const [phase = "stop"] of messages) process.send?.({ result: await players[phase]() });
}

void main();
