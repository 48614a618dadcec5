import * as z from "zod";
import { segmentShare } from "../../deploy/parameters/followerShare";
import { DAY_SECONDS } from "../../protocol/durations";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import { WORK_RATES } from "../../protocol/layer2/batches/batchRateLimiter";
import { WHOLE_CLOCK } from "../../relayer/layer2/sequencer/quotas/costs";
import { MAX_IN_SEGMENT } from "../../protocol/layer2/batches/meter";
import { DEFAULT_CONNECTIONS, SHARES } from "../../services/proxy/haproxyConfig";
import { NEARLY_REACHED } from "../../services/supervisor/doctor/limitFindings";
import { recorded } from "../bench/record";
import { GAME_SECONDS, GAME_TRANSACTIONS } from "../bench/tables/game";
import { code } from "../docs/blocks";
import { alignedTable } from "../docs/generatedParts";

/** BSC's minimum gas price of 0.05 gwei, in BNB. */
const BNB_PER_GAS = 5e-11;
const SLOWEST_SHOWN = 5;

const number = z.number();
const TABLES = z.object({
  machine: z.string(),
  tables: number,
  moveP50Ms: number,
  moveP95Ms: number,
  lostMoves: number,
  siteCores: number,
  machineCores: number,
  gameCpuRatio: number,
  moveCpuRatio: number,
  postingGasPerGame: number,
  mostTables: number,
  idleSiteCores: number,
  memoryMegabytes: number,
  idleMemoryMegabytes: number,
});
const SEGMENT = z.object({ micros: number, work: number });
const LAYER2 = z.looseObject({
  worstSegments: z.object({ "posted Transfer": SEGMENT }).catchall(SEGMENT),
  followerShares: z.record(z.string(), number),
  seatedPlayers: number,
  seatedPlayersBySample: z.record(z.string(), number),
  machines: z.object({ segments: z.string() }),
});
type Tables = z.output<typeof TABLES>;
type Layer2 = z.output<typeof LAYER2>;

const exact = (value: number | bigint): string => value.toLocaleString("en-US");
/** Formats a figure with two significant digits, which is as precise as the benchmarks are. */
const rough = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 2 });

/** Returns the generated parts of the documentation that quote the rollup's rates and capacity, by name. */
export function capacityParts(): Readonly<Record<string, string>> {
  const tables = TABLES.parse(recorded("tables"));
  const layer2 = LAYER2.parse(recorded("layer2"));
  return {
    rollup: rollupTable(layer2),
    games: gamesTable(layer2),
    site: siteTable(tables),
    full: fullSiteTable(tables, layer2),
    scale: scaleTable(tables, layer2),
    rates: ratesTable(),
    follower: followerTables(layer2),
  };
}

/** Returns the microseconds that a measured segment is charged. */
function chargeOf({ work }: z.output<typeof SEGMENT>): number {
  return Number(WORK_RATES.segmentMicros) + work / Number(WORK_RATES.gasPerMicro);
}

function rollupTable({ seatedPlayers, worstSegments }: Layer2): string {
  const transfers = (MAX_IN_SEGMENT * WHOLE_CLOCK) / chargeOf(worstSegments["posted Transfer"]);
  const rows = [
    ["Seated tic-tac-toe players", rough(seatedPlayers)],
    ["Transfers per second", rough(transfers)],
    // An account and its first balance are two leaves.
    ["New accounts per day without a deposit", rough((DAY_SECONDS * 1_000) / Number(2n * WORK_RATES.leafMillis))],
  ];
  return alignedTable(["Limit of one rollup", "Capacity"], rows);
}

function gamesTable({ seatedPlayersBySample }: Layer2): string {
  const rows = Object.entries(SAMPLE_CALL_GAS).flatMap(([game, callGas]) => {
    const players = seatedPlayersBySample[game];
    return players === undefined ? [] : [[code(game), exact(callGas), rough(players)]];
  });
  return alignedTable(["Game", "Call gas", "Seated players"], rows);
}

function siteTable(results: Tables): string {
  const { tables, moveP50Ms, moveP95Ms, lostMoves, siteCores, gameCpuRatio, moveCpuRatio } = results;
  const rows = [
    ["Seated players", exact(2 * tables)],
    ["Median time for a move to reach the opponent", `${exact(moveP50Ms)} ms`],
    ["95th percentile of that time", `${exact(moveP95Ms)} ms`],
    ["Lost moves", exact(lostMoves)],
    ["CPU that the site uses", `${siteCores} cores`],
    ["CPU that all processes use together", `${results.machineCores} cores`],
    ["CPU time per game, against a minimal server", `${gameCpuRatio} times`],
    ["CPU time per move, against a minimal server", `${moveCpuRatio} times`],
    ["Memory that the site uses", `${exact(results.memoryMegabytes)} MB`],
    ["Most seated players with a 95th percentile below 250 ms", exact(2 * results.mostTables)],
  ];
  return `${alignedTable(["Measurement", "Result"], rows)}\n\nThe machine had ${results.machine}.`;
}

/** Scales a site to a full rollup. Each figure leaves the margin below which `doctor` does not warn. */
function fullSiteTable(results: Tables, { seatedPlayers }: Layer2): string {
  const { tables, siteCores, idleSiteCores, memoryMegabytes, idleMemoryMegabytes } = results;
  const scaled = (idle: number, loaded: number): number => idle + ((loaded - idle) * seatedPlayers) / (2 * tables);
  const roundUp = (value: number, step: number): number => step * Math.ceil(value / step);
  const sockets = roundUp(seatedPlayers / NEARLY_REACHED, 500);
  // Besides its seat's WebSocket, a page has one for changes and one for chat.
  const multiple = Math.max(sockets / SHARES.seatSockets, (2 * sockets) / SHARES.webSockets);
  const connections = roundUp(multiple * DEFAULT_CONNECTIONS, 1_000);
  const rows = [
    [code("sequencer.seatSockets"), exact(sockets)],
    [code("web.sockets"), exact(sockets)],
    [code("nostr.connections"), exact(sockets)],
    [code("proxy.connections"), exact(connections)],
    ["Open files of the reverse proxy", exact(2 * connections + 1_000)],
    ["Cores", exact(roundUp(scaled(idleSiteCores, siteCores) / NEARLY_REACHED, 1))],
    ["Memory", `${roundUp(scaled(idleMemoryMegabytes, memoryMegabytes) / NEARLY_REACHED / 1_024, 1)} GB`],
  ];
  return alignedTable([`For ${rough(seatedPlayers)} seated players`, "At least"], rows);
}

function scaleTable({ postingGasPerGame }: Tables, { seatedPlayers }: Layer2): string {
  const sizes = [1_000, Number(seatedPlayers.toPrecision(2)), 100_000];
  const row = (title: string, figure: (gamesPerSecond: number) => number): readonly string[] => [
    title,
    ...sizes.map((players) => rough(figure(players / 2 / GAME_SECONDS))),
  ];
  const rows = [
    row("Rollups", (games) => (2 * games * GAME_SECONDS) / seatedPlayers),
    row("Transactions per second", (games) => games * GAME_TRANSACTIONS),
    row("Million transactions per day", (games) => (games * GAME_TRANSACTIONS * DAY_SECONDS) / 1e6),
    row("Million gas per second", (games) => (games * postingGasPerGame) / 1e6),
    row("Billion gas per day", (games) => (games * postingGasPerGame * DAY_SECONDS) / 1e9),
    row("BNB per day at 0.05 gwei", (games) => games * postingGasPerGame * DAY_SECONDS * BNB_PER_GAS),
  ];
  return alignedTable(["Seated players", ...sizes.map(exact)], rows);
}

function ratesTable(): string {
  const names = ["batchMicros", "blobMicros", "segmentMicros", "gasPerMicro", "leafMillis"] as const;
  const rows = names.map((name) => [code(name), exact(WORK_RATES[name])]);
  return alignedTable(["Rate", "Value"], rows);
}

function followerTables(layer2: Layer2): string {
  const percent = (share: number): string => `${Math.round(100 * share)}%`;
  const millis = (micros: number): string => `${(micros / 1_000).toFixed(2)} ms`;
  const segments = Object.entries(layer2.worstSegments)
    .sort(([, a], [, b]) => segmentShare(WORK_RATES, b) - segmentShare(WORK_RATES, a))
    .slice(0, SLOWEST_SHOWN)
    .map(([load, segment]) => [
      load.replace(/[A-Z]\w+/, code),
      millis(segment.micros),
      millis(chargeOf(segment)),
      percent(segmentShare(WORK_RATES, segment)),
    ]);
  const shares = Object.entries(layer2.followerShares);
  return [
    `On ${layer2.machines.segments}, these segments take the largest share of their charge:`,
    alignedTable(["Segment filled with", "Follower's time", "Charge", "Share"], segments),
    "The follower needs at most these shares of the charged time:",
    alignedTable(
      ["Charge for", "Follower's share"],
      shares.map(([part, share]) => [part, percent(share)]),
    ),
  ].join("\n\n");
}
