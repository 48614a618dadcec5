import { COMMANDS, runNode } from "../commands";
import { provenance } from "../provenance";
import { record } from "./record";

// Runs every benchmark, one at a time. If all pass, it saves a description of the machine and updates the figures in the
// documentation.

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
  process.exitCode = await runNode(["--require", "hardhat/register", "tools/snapshots/writeSnapshots.ts", "capacity"]);
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
