import { benchmarkName, recorded } from "../bench/record";
import { code } from "../docs/blocks";
import { alignedTable } from "../docs/generatedParts";

/** A row of a table: its description, its unit, its results file, and the dotted path of its value in that file. */
type Row = readonly [description: string, unit: string, file: string, path: string];

const MESSAGES: readonly Row[] = [
  ["Send a 32-byte message", "gas", "crosschain-gas", "send.32"],
  ["Deliver one message, with 7 validators", "gas", "crosschain-gas", "deliver.7.32.1"],
  ["Deliver 100 messages at once, per message", "gas", "crosschain-gas", "deliver.7.32.100"],
  ["Throughput of 4 relayers, with acknowledgments", "messages/s", "crosschain-relay", "load.messagesPerSecond"],
  ["Median time from finality to delivery", "ms", "crosschain-relay", "latency.beyondFinalityMs.p50"],
];

const ROLLUP: readonly Row[] = [
  ["Transfer posted as calldata, in a batch of 1,024", "gas", "layer2", "gasPerTx.calldata.1024"],
  ["The same transfer in a blob, without the blob fee", "gas", "layer2", "gasPerTx.blob.1024"],
  ["Most expensive fraud proof from calldata", "gas", "layer2", "proofGas.heaviest"],
  ["Throughput without the batch rate limit", "transfers/s", "layer2", "endToEndTps"],
  ["Cost of keeping the L1 queue's price at its peak", "BNB per hour", "layer2", "queueBnb.hourAtPeak"],
  ["Pause after the leader stops, 95th percentile", "ms", "failover", "pauseP95Ms"],
  ["Pause after the leader fails at a duty, 95th percentile", "ms", "failover", "alivePauseP95Ms"],
];

const OTHERS: readonly Row[] = [
  ["Throughput of one state channel", "moves/s", "channel", "movesPerSecondOne"],
  ["Referee's CPU use for 100 real-time duels", "cores", "live", "refereeCores"],
  ["Indexer lookup among a million messages, 95th percentile", "ms", "indexer", "p95Ms.message"],
  ["Nostr relay's CPU use for 200 moving visitors", "cores", "visitors", "walking.relayCores"],
  ["Watchtower's response in a channel", "gas", "game-gas", "channelRespond"],
  ["Wagers that an honest player loses during attacks on a site", "wagers", "attack", "wagersLost"],
];

const SIZES: readonly Row[] = [
  ["Memory for one copy of the rollup's state, per account", "bytes", "layer2", "memoryBytesPerAccount"],
  ["Relayer's database per batch, with 21 validators", "bytes", "soak", "bytes.batch"],
  ["Relayer's database per message or acknowledgment", "bytes", "soak", "bytes.message"],
  ["Indexer's database per rollup transfer", "bytes", "indexer", "bytesPerTransfer"],
  ["Indexer's database per message", "bytes", "indexer", "bytesPerMessage"],
  ["Peak memory of a relayer after a simulated year", "MB", "soak", "relayer.memoryPeakMegabytes.2"],
  ["Peak memory of a sequencer after that year", "MB", "soak", "sequencer.memoryPeakMegabytes.2"],
];

/** Reads a saved measurement by its dotted path, and formats it. */
function measurement(file: string, path: string): string {
  const results: unknown = recorded(file);
  const value = path.split(".").reduce((outer, key) => (outer as Record<string, unknown> | undefined)?.[key], results);
  if (typeof value !== "number") throw new Error(`results/${file}.json has no number at ${path}`);
  return value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 2 : 0 });
}

function tableOf(rows: readonly Row[]): string {
  const cells = rows.map(([description, unit, file, path]) => [
    description,
    `${measurement(file, path)} ${unit}`,
    code(benchmarkName(file)),
  ]);
  return alignedTable(["Measurement", "Result", "Benchmark"], cells);
}

/** Returns the README's headline figures. */
function headlines(): string {
  const alone = measurement("crosschain-gas", "deliver.7.32.1");
  const batched = measurement("crosschain-gas", "deliver.7.32.100");
  const players = Number(recorded("layer2").seatedPlayers).toLocaleString("en", { maximumSignificantDigits: 2 });
  const games = measurement("tables", "tables");
  const delay = measurement("tables", "moveP95Ms");
  return [
    `- Delivering a message costs ${alone} gas alone, and ${batched} gas in a batch of 100.`,
    `- One rollup carries about ${players} tic-tac-toe players at once.`,
    `- With ${games} games in progress on two cores, 95% of moves reach the opponent within ${delay} ms.`,
  ].join("\n");
}

/** Returns the generated parts of the documentation that quote single results of the benchmarks, by name. */
export function benchmarkParts(): Readonly<Record<string, string>> {
  const { date, machine } = recorded("all");
  return {
    headlines: headlines(),
    machine: `The last complete run was on ${String(date)}, on ${String(machine)}.`,
    messages: tableOf(MESSAGES),
    layer2: tableOf(ROLLUP),
    others: tableOf(OTHERS),
    sizes: tableOf(SIZES),
  };
}
