import * as z from "zod";
import { followerShares } from "../../deploy/parameters/followerShare";
import { LIVE_RATES } from "../../deploy/parameters/layer2";
import { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import { WORK_RATES } from "../../protocol/layer2/batches/batchRateLimiter";
import { WHOLE_CLOCK, gasMicros, segmentMicros } from "../../relayer/layer2/sequencer/quotas/costs";
import { recorded } from "../bench/record";
import { GAME_CALLS, GAME_SECONDS, GAME_TRANSACTIONS } from "../bench/tables/game";
import { code } from "../docs/blocks";
import { alignedTable, snapshotPage, withParts } from "../docs/generatedParts";

const DAY_SECONDS = 86_400;
/** BSC's minimum gas price of 0.05 gwei, in BNB. */
const BNB_PER_GAS = 5e-11;
const SLOWEST_SHOWN = 5;

const number = z.number();
const TABLES = z.object({
  ...{ tables: number, moveP50Ms: number, moveP95Ms: number, lostMoves: number, siteCores: number },
  ...{ seatedPlayers: number, postingGasPerGame: number },
  rates: z.object({ segmentMicros: number, gasPerMicro: number }),
});
const LAYER2 = z.looseObject({
  worstSegmentMs: z.record(z.string(), number),
  machines: z.object({ segments: z.string() }),
});
type Tables = z.output<typeof TABLES>;

const exact = (value: number | bigint): string => value.toLocaleString("en-US");
/** Formats a figure with two significant digits, which is as precise as the benchmarks are. */
const rough = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 2 });

/** Updates or checks the capacity figures in the documentation. Returns true if they were current. */
export function snapshotCapacity(check: boolean): boolean {
  return ![...capacityPages()].map(([page, text]) => snapshotPage(page, text, check)).includes(false);
}

/**
 * Returns the pages that quote the rollup's rates or capacity, by path. Their generated parts are computed from the
 * rates and from the recorded benchmarks.
 * @throws If the recorded `tables` benchmark ran with other rates.
 */
export function capacityPages(): ReadonlyMap<string, string> {
  const [tables, layer2] = [TABLES.parse(recorded("tables")), LAYER2.parse(recorded("layer2"))];
  if ((["segmentMicros", "gasPerMicro"] as const).some((name) => tables.rates[name] !== Number(LIVE_RATES[name]))) {
    throw new Error("tools/bench/results/tables.json was measured with other rates. Run npm run bench -- tables.");
  }
  const parts = {
    ...{ summary: summaryOf(tables), rollup: rollupTable(tables), games: gamesTable(tables), site: siteTable(tables) },
    ...{ scale: scaleTable(tables), rates: ratesTable(), follower: followerTables(layer2) },
  };
  const pages = ["README.md", "docs/guides/operate/capacity.md", "docs/specification/rollup-settlement.md"];
  return new Map(pages.map((page) => [page, withParts(page, parts)]));
}

function summaryOf({ seatedPlayers, tables, moveP95Ms }: Tables): string {
  return [
    `One rollup carries about ${rough(seatedPlayers)} seated tic-tac-toe players at the rates of a public network.`,
    `With ${exact(tables)} games in progress, 95% of moves reach the opponent within ${exact(moveP95Ms)} ms`,
    "(`npm run bench -- tables`).",
  ].join("\n");
}

function rollupTable({ seatedPlayers }: Tables): string {
  const rows = [
    ["Seated tic-tac-toe players", rough(seatedPlayers)],
    ["Transfers per second, at most", rough(WHOLE_CLOCK / segmentMicros(LIVE_RATES, "Transfer"))],
    // An account and its first balance are two leaves.
    ["New accounts per day without a deposit", rough((DAY_SECONDS * 1_000) / Number(2n * LIVE_RATES.leafMillis))],
  ];
  return alignedTable(["Limit of one rollup", "Capacity"], rows);
}

function gamesTable({ seatedPlayers }: Tables): string {
  const measuredMicros = (2 * GAME_SECONDS * WHOLE_CLOCK) / seatedPlayers;
  // Putt is a single-player game, which does not use the rollup.
  const { Putt: _, ...onLayer2 } = SAMPLE_CALL_GAS;
  const rows = Object.entries(onLayer2).map(([game, callGas]) => {
    const micros = measuredMicros + GAME_CALLS * gasMicros(LIVE_RATES, callGas - SAMPLE_CALL_GAS.TicTacToe);
    return [code(game), exact(callGas), rough((seatedPlayers * measuredMicros) / micros)];
  });
  return alignedTable(["Game", "Call gas", "Seated players"], rows);
}

function siteTable({ tables, moveP50Ms, moveP95Ms, lostMoves, siteCores }: Tables): string {
  const rows = [
    ["Seated players", exact(2 * tables)],
    ["Median time for a move to reach the opponent", `${exact(moveP50Ms)} ms`],
    ["95th percentile of that time", `${exact(moveP95Ms)} ms`],
    ["Lost moves", exact(lostMoves)],
    ["CPU that the site needs to keep the pace", `${siteCores} cores`],
  ];
  return alignedTable(["Measurement", "Result"], rows);
}

function scaleTable({ seatedPlayers, postingGasPerGame }: Tables): string {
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
  const rows = names.map((name) => [code(name), exact(LIVE_RATES[name]), exact(WORK_RATES[name])]);
  return alignedTable(["Rate", "Public networks", "Local networks"], rows);
}

function followerTables(layer2: z.output<typeof LAYER2>): string {
  const slowest = Object.entries(layer2.worstSegmentMs).sort(([, a], [, b]) => b - a);
  const segments = slowest.slice(0, SLOWEST_SHOWN).map(([kind, ms]) => [code(kind), `${ms.toFixed(2)} ms`]);
  const shares = Object.entries(followerShares(LIVE_RATES, layer2) ?? {});
  return [
    `These are the slowest segments on ${layer2.machines.segments}:`,
    alignedTable(["Segment filled with", "Follower's time"], segments),
    `A segment is charged ${Number(LIVE_RATES.segmentMicros) / 1_000} ms. A follower needs at most these shares of the charged time:`,
    alignedTable(
      ["Charge for", "Follower's share"],
      shares.map(([part, share]) => [part, `${Math.round(100 * share)}%`]),
    ),
  ].join("\n\n");
}
