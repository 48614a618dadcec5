import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { format, resolveConfig } from "prettier";
import { COMMANDS, runNode } from "../commands";
import { provenance } from "../provenance";
import { record, recorded } from "./record";

// Runs every benchmark, one at a time. If all pass, it saves a description of the machine and updates the results table
// in the repository's README.

const README = join(__dirname, "../../README.md");
const TABLE = /(?<=<!-- table of npm run bench -- all -->\n)[\s\S]*?(?=<!-- end -->)/;

/** Reads a saved measurement from a results file by its dotted path, and formats it for the table. */
function measurement(file: string, path: string): string {
  const results: unknown = recorded(file);
  const value = path.split(".").reduce((outer, key) => (outer as Record<string, unknown> | undefined)?.[key], results);
  if (typeof value !== "number") throw new Error(`results/${file}.json has no number at ${path}`);
  return value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 2 : 0 });
}

/** The rows of the README's table. Each has a description, a unit, a results file, and the path of a value in it. */
const ROWS = [
  ["Send a 32-byte message", "gas", "crosschain-gas", "send.32"],
  ["Deliver one message, with 7 validators", "gas", "crosschain-gas", "deliver.7.32.1"],
  ["Deliver 100 messages at once, per message", "gas", "crosschain-gas", "deliver.7.32.100"],
  ["Throughput of 4 relayers, including acknowledgments", "messages/s", "crosschain-relay", "load.messagesPerSecond"],
  ["Median time from finality to delivery", "ms", "crosschain-relay", "latency.beyondFinalityMs.p50"],
  ["Rollup transfer posted as calldata, in a batch of 1,024", "gas", "layer2", "gasPerTx.calldata.1024"],
  ["The same transfer in a blob, excluding the blob fee", "gas", "layer2", "gasPerTx.blob.1024"],
  ["Most expensive fraud proof from calldata", "gas", "layer2", "proofGas.heaviest"],
  ["Rollup throughput", "transfers/s", "layer2", "endToEndTps"],
  ["Throughput of one state channel", "moves/s", "channel", "movesPerSecondOne"],
  ["Indexer lookup among a million messages, 95th percentile", "ms", "indexer", "p95Ms.message"],
  ["Nostr relay CPU for 200 moving visitors in the 3D world", "cores", "visitors", "walking.relayCores"],
] as const;

async function main(): Promise<void> {
  const origin = provenance();
  const benchmarks = Object.entries(COMMANDS.bench).filter(([name]) => name !== "all");
  const seconds = {} as Record<string, number>;
  const failed = [] as string[];
  for (const [index, [name, program]] of benchmarks.entries()) {
    const started = process.uptime();
    console.log(`\n${name} (${index + 1} of ${benchmarks.length}, after ${Math.round(started)} s)`);
    if ((await runNode(program)) !== 0) failed.push(name);
    seconds[name] = Math.round(process.uptime() - started);
  }
  if (failed.length > 0) throw new Error(`these benchmarks failed (see their output above): ${failed.join(", ")}`);
  record("all", { ...origin, seconds });

  const rows = ROWS.map(([description, unit, file, path]) => `| ${description} | ${measurement(file, path)} ${unit} |`);
  const heading = `Measured with \`npm run bench -- all\` on ${origin.date}. The chains, servers and clients all shared ${origin.machine}.`;
  const table = `\n${heading}\n\n| Benchmark | Result |\n| - | -: |\n${rows.join("\n")}\n\n`;
  console.log(table);
  const readme = readFileSync(README, "utf8").replace(TABLE, table);
  writeFileSync(README, await format(readme, { ...(await resolveConfig(README)), parser: "markdown" }));
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
