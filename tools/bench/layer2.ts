import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { resolve } from "node:path";
import { attackedTransfers } from "./layer2/attacked";
import { contractGas } from "./layer2/contract";
import { endToEnd } from "./layer2/endToEnd";
import { engineRates } from "./layer2/engine";
import { followers } from "./layer2/follower";
import { followerParts, sharesOf } from "./layer2/followerShare";
import { rulesRates } from "./layer2/rules";
import { readArguments } from "../arguments";

/** The parts of the benchmark by name. `npm run bench -- layer2 contract engine` runs two. */
const PARTS: Readonly<Record<string, () => Promise<Record<string, unknown>>>> = {
  contract: contractGas,
  engine: engineRates,
  followers,
  rules: rulesRates,
  followerParts,
  endToEnd,
  attacked: attackedTransfers,
};

/** Recorded for each part, since they may be measured on different machines. */
const MACHINE = `${availableParallelism()} cores of ${cpus()[0]?.model}`;

async function main(): Promise<void> {
  const file = resolve(__dirname, "../..", "tools/bench/results/layer2.json");
  const { subjects } = readArguments({}, Object.keys(PARTS));
  const chosen = Object.entries(PARTS).filter(([name]) => subjects.length === 0 || subjects.includes(name));
  const results = JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>;
  for (const [index, [name, measure]] of chosen.entries()) {
    console.log(`measuring ${name} (${index + 1} of ${chosen.length}, after ${Math.round(process.uptime())} s)`);
    for (const [key, value] of Object.entries(await measure())) {
      results[key] = value;
      console.log(`${key}: ${JSON.stringify(value)}`);
    }
    // Gas is the same on every machine.
    if (name !== "contract") results.machines = { ...(results.machines as object), [name]: MACHINE };
    const shares = sharesOf(results);
    if (shares !== undefined) {
      Object.assign(results, { followerShares: shares, followerShare: Math.max(...Object.values(shares)) });
    }
    // Saved after each part, so that a failure keeps the earlier ones.
    writeFileSync(file, `${JSON.stringify(results, null, 2)}\n`);
  }
  console.log(
    `followerShare: ${String(results.followerShare)}, the largest of ${JSON.stringify(results.followerShares)}`,
  );
}

if (require.main === module) {
  main().catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  });
}
