import { randomUUID } from "node:crypto";
import { on } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { WebSocket } from "ws";
import type { LocalSite } from "../../../devnet/site/localSite";
import { percentile } from "../../../devnet/traffic/observer";
import { LIVE_PATH } from "../../../protocol/api/live";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { CLIENT_SUBJECT, CLIENT_TOKEN_SECONDS } from "../../../protocol/api/tokens";
import { TICKS_PER_SECOND } from "../../../protocol/game/live";
import { useFastKeccak } from "../../../runtime/fastKeccak";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { networkOf, serverAt } from "../../../sdk/command/studio";
import { ServerError, type Server } from "../../../sdk/site/server";
import { createPlayers } from "../tables/accounts";
import { clientOf, noTraffic } from "../tables/clients";
import { DistantSockets, type Distance, type DistantSocket } from "./distantSockets";
import { loadDuelGame, seatDuel, type DuelGame, type DuelSeat, type Duelist, type Payout } from "./duelSeat";
import { MatchAudit } from "./matchAudit";
import { Rider } from "./rider";

// The process that simulates the players of `npm run bench -- live`. Its parent sends the name of a method of
// `Players`, and receives the method's result.

/** The argument of this process, as JSON. */
export interface PlayersOptions extends Pick<LocalSite, "url" | "sequencer" | "live"> {
  /** The number of pairs of players. Each pair starts its next duel when the last one is paid. */
  readonly pairs: number;
  readonly tokenSecretFile: string;
  /** The private key of an owner with a layer 2 balance. */
  readonly funderKey: string;
}

/** The players take these in turn, so the two players of a duel have different distances. */
const DISTANCES: readonly Distance[] = [
  { delayMs: 20, jitterMs: 10 },
  { delayMs: 50, jitterMs: 20 },
  { delayMs: 100, jitterMs: 30 },
];
/** The mean time between two forced reconnections of one player. */
const RECONNECT_SECONDS = 20;
/** The time over which the pairs start. It is nearly the length of a duel, so that duels end at a steady rate. */
const STARTING_MS = 45_000;
const COUNTDOWN_MS = 5_000;
const MEASURE_MS = 60_000;
/** The time in which a duel must be found, played and paid. */
const DUEL_MS = 240_000;
/** The errors with which matchmaking fails on an overloaded machine. The pair then tries again. */
const OVERLOAD_ERRORS = ["REFEREE_BUSY", "TOO_SLOW", "IN_A_MATCH"];
const RETRY_MS = 3_000;

interface DistantDuelist extends Duelist {
  /** Breaks the player's connection to the referee. */
  disconnect(): void;
}

type Pair = readonly [DistantDuelist, DistantDuelist];

export class Players {
  private readonly sockets = new DistantSockets();
  private pairs: readonly Pair[] = [];
  private readonly audits: MatchAudit[] = [];
  /** The duels that have had their first tick and have no result yet. */
  private readonly running = new Set<MatchAudit>();
  private fewestRunning = 0;
  /** For each paid duel, the time from seeing its last tick to seeing its payout, for the player who waited longer. */
  private payoutMs: number[] = [];
  private readonly totals = {
    ticks: 0,
    inputs: 0,
    reconnections: 0,
    paidMatches: 0,
    unpaidMatches: 0,
    failedStarts: 0,
  };

  constructor(
    private readonly options: PlayersOptions,
    private readonly network: ReadyNetwork,
    private readonly game: DuelGame,
  ) {}

  /** Creates the accounts of all players. */
  async prepare(): Promise<void> {
    const { network, options } = this;
    const tokens = new Tokens(loadTokenSecret(options.tokenSecretFile));
    const clients = Array.from({ length: 2 * options.pairs }, (_, number) =>
      this.distantClient(number, tokens.issue(CLIENT_SUBJECT + randomUUID(), CLIENT_TOKEN_SECONDS)),
    );
    const servers = clients.map(({ server }) => server);
    const players = await createPlayers(network, options.funderKey, servers);
    const duelists = players.map((player, number) => ({ ...clients[number]!, network, player }));
    this.pairs = Array.from({ length: options.pairs }, (_, pair) => [duelists[2 * pair]!, duelists[2 * pair + 1]!]);
  }

  /** Starts the pairs one after another, and resolves when the last one is playing. */
  async warmUp(): Promise<void> {
    for (const pair of this.pairs) {
      // A failure ends this process, which the parent reports.
      void this.playDuels(pair);
      await delay(STARTING_MS / this.pairs.length);
    }
    await delay(COUNTDOWN_MS);
  }

  /** Measures players who steer as people do, and repeat their input as often as the web app does. */
  async measure() {
    this.payoutMs = [];
    const load = await this.observe(MEASURE_MS);
    return { ...load, payoutP50Ms: percentile(this.payoutMs, 50), payoutP99Ms: percentile(this.payoutMs, 99) };
  }

  /** Returns the counts of the whole run. */
  count() {
    const { reconnections, paidMatches, unpaidMatches, failedStarts } = this.totals;
    const divergedMatches = this.audits.filter(({ hasDiverged }) => hasDiverged).length;
    return { divergedMatches, matches: this.audits.length, paidMatches, unpaidMatches, failedStarts, reconnections };
  }

  private async observe(milliseconds: number) {
    const before = { ...this.totals };
    const began = performance.now();
    this.fewestRunning = this.running.size;
    await delay(milliseconds);
    const seconds = (performance.now() - began) / 1_000;
    const duelSeconds = (this.totals.ticks - before.ticks) / TICKS_PER_SECOND;
    return {
      duels: this.fewestRunning,
      meanDuels: duelSeconds / seconds,
      inputsPerPlayerSecond: (this.totals.inputs - before.inputs) / (2 * duelSeconds),
    };
  }

  /** Returns a client whose WebSockets are delayed, and which reaches the referee directly. */
  private distantClient(number: number, token: string) {
    const distance = DISTANCES[number % DISTANCES.length]!;
    const direct = clientOf(this.options, number, noTraffic(), token);
    const routed = (url: string): string => url.replace(new URL(url).host, new URL(this.options.live).host);
    let matchSocket: DistantSocket | undefined;
    const connect = (url: string): DistantSocket => {
      if (new URL(url).pathname !== LIVE_PATH) return this.sockets.wrap(direct.connect?.(url) as WebSocket, distance);
      matchSocket = this.sockets.wrap(new WebSocket(routed(url)), distance);
      return matchSocket;
    };
    const server: Server = { ...direct, connect };
    return { server, disconnect: () => matchSocket?.terminate() };
  }

  private async playDuels(pair: Pair): Promise<never> {
    for (;;) {
      const left = new AbortController();
      setTimeout(() => left.abort(), DUEL_MS);
      const seats = await seatDuel(this.game, pair, 0n, left.signal).catch((error: unknown) => {
        if (!(error instanceof ServerError && OVERLOAD_ERRORS.includes(error.code))) throw error;
        left.abort();
        this.totals.failedStarts += 1;
      });
      await (seats ? this.playDuel(pair, seats) : delay(RETRY_MS));
    }
  }

  private async playDuel(pair: Pair, seats: readonly [DuelSeat, DuelSeat]): Promise<void> {
    const { game, totals, running } = this;
    const audit = new MatchAudit();
    this.audits.push(audit);
    let sealedTicks = 0;
    const play = async (seat: DuelSeat, { disconnect }: DistantDuelist): Promise<Payout | undefined> => {
      const onFrame = (tick: number): void => {
        if (tick > sealedTicks) {
          running.add(audit);
          totals.ticks += tick - sealedTicks;
          sealedTicks = tick;
        }
        if (Math.random() * RECONNECT_SECONDS * TICKS_PER_SECOND >= 1) return;
        totals.reconnections += 1;
        disconnect();
      };
      const onSend = (): void => {
        if (running.has(audit)) totals.inputs += 1;
      };
      const result = await new Rider({ rules: game.liveRules, ...seat, audit, onFrame, onSend }).result;
      sealedTicks = Infinity;
      running.delete(audit);
      this.fewestRunning = Math.min(this.fewestRunning, running.size);
      return seat.collect(result, audit);
    };
    const payouts = await Promise.all([play(seats[0], pair[0]), play(seats[1], pair[1])]);
    const waits = payouts.flatMap((payout) => (payout === undefined ? [] : [payout.waitMs]));
    if (waits.length === 0) {
      totals.unpaidMatches += 1;
      return;
    }
    totals.paidMatches += 1;
    this.payoutMs.push(Math.max(...waits));
  }
}

async function main(): Promise<void> {
  const messages: AsyncIterable<(keyof Players)[]> = on(process, "message");
  process.on("disconnect", () => process.exit(1));
  await useFastKeccak();
  const options = JSON.parse(process.argv[2] as string) as PlayersOptions;
  const server = serverAt(options.url);
  const players = new Players(options, await networkOf(server), await loadDuelGame(server));
  for await (const [phase = "count"] of messages) process.send?.({ result: await players[phase]() });
}

void main();
