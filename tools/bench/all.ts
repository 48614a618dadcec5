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

/**
 * The rows of the README's table. Each has a description, a unit, a results file, and the paths of its values in that
 * file.
 */
const ROWS = [
  ["send a message of 32 bytes", "gas", "crosschain-gas", "send.32"],
  ["deliver it with 7 signers: alone, one of 100", "gas", "crosschain-gas", "deliver.7.32.1", "deliver.7.32.100"],
  ["four relayers, from send to acknowledgement", "messages/s", "crosschain-relay", "load.messagesPerSecond"],
  ["delivery after finality, median", "ms", "crosschain-relay", "latency.beyondFinalityMs.p50"],
  ["layer 2 transfer, one of 1,024: calldata, blob", "gas", "layer2", "gasPerTx.calldata.1024", "gasPerTx.blob.1024"],
  ["heaviest fraud proof", "gas", "layer2", "proofGas.heaviest"],
  ["layer 2, end to end", "transfers/s", "layer2", "endToEndTps"],
  ["one state channel", "moves/s", "channel", "movesPerSecondOne"],
  ["a move among 1,000 tables: median, p95", "ms", "tables", "moveP50Ms", "moveP95Ms"],
  ["find one of a million messages, p95", "ms", "indexer", "p95Ms.message"],
  ["the relay of 200 walking visitors", "cores", "visitors", "walking.relayCores"],
] as const;

async function main(): Promise<void> {
  const origin = provenance();
  const benchmarks = Object.entries(COMMANDS.bench).filter(([name]) => name !== "all");
  const [seconds, failed] = [{} as Record<string, number>, [] as string[]];
  for (const [index, [name, program]] of benchmarks.entries()) {
    const started = process.uptime();
    console.log(`\n${name} (${index + 1} of ${benchmarks.length}, after ${Math.round(started)} s)`);
    if ((await runNode(program)) !== 0) failed.push(name);
    seconds[name] = Math.round(process.uptime() - started);
  }
  if (failed.length > 0) throw new Error(`these benchmarks failed (see their output above): ${failed.join(", ")}`);
  record("all", { ...origin, seconds });

  const rows = ROWS.map(
    ([description, unit, file, ...paths]) =>
      `| ${description} | ${paths.map((path) => measurement(file, path)).join("; ")} ${unit} |`,
  );
  const heading = `\`npm run bench -- all\`, ${origin.date}. Chains, servers and clients shared ${origin.machine}.`;
  const table = `\n${heading}\n\n| what | measured |\n| - | - |\n${rows.join("\n")}\n\n`;
  console.log(table);
  const readme = readFileSync(README, "utf8").replace(TABLE, table);
  writeFileSync(README, await format(readme, { ...(await resolveConfig(README)), parser: "markdown" }));
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
