import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { join } from "node:path";
import { attackedTransfers } from "./layer2/attacked";
import { contractGas } from "./layer2/contract";
import { endToEnd } from "./layer2/endToEnd";
import { engineRates } from "./layer2/engine";
import { followers } from "./layer2/follower";
import { followerParts, sharesOf } from "./layer2/followerShare";
import { rulesRates } from "./layer2/rules";

/** Measurements of the rollup by name. `SUBJECTS=contract npm run bench:rollup` runs one. */
const SUBJECTS: Readonly<Record<string, () => Promise<Record<string, unknown>>>> = {
  contract: contractGas,
  engine: engineRates,
  followers,
  rules: rulesRates,
  followerParts,
  endToEnd,
  attacked: attackedTransfers,
};

/** Recorded for each subject, since they may be measured on different machines. */
const MACHINE = `${availableParallelism()} cores of ${cpus()[0]?.model}`;

async function main(): Promise<void> {
  const folder = join(__dirname, "results");
  const file = join(folder, "rollup.json");
  const chosen = process.env.SUBJECTS?.split(",") ?? Object.keys(SUBJECTS);
  const results: Record<string, unknown> = existsSync(file)
    ? (JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>)
    : {};
  for (const name of chosen) {
    const subject = SUBJECTS[name];
    if (subject === undefined)
      throw new RangeError(`SUBJECTS names ${name}: there are ${Object.keys(SUBJECTS).join(", ")}`);
    console.log(`measuring ${name} (${chosen.indexOf(name) + 1} of ${chosen.length})`);
    for (const [key, value] of Object.entries(await subject())) {
      results[key] = value;
      console.log(`${key}: ${JSON.stringify(value)}`);
    }
    // Gas is the same on every machine.
    if (name !== "contract") results.machines = { ...(results.machines as object), [name]: MACHINE };
  }
  const shares = sharesOf(results);
  if (shares !== undefined) {
    results.followerShares = shares;
    results.followerShare = Math.max(...Object.values(shares));
    console.log(`followerShare: ${JSON.stringify(results.followerShare)}, the largest of ${JSON.stringify(shares)}`);
  }
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, `${JSON.stringify(results, null, 2)}\n`);
}

if (require.main === module) {
  main().catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  });
}
