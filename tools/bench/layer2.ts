import { availableParallelism, cpus } from "node:os";
import { allowsFasterRates, derivedRates } from "../../deploy/parameters/followerShare";
import { attackedTransfers } from "./layer2/attacked";
import { contractGas } from "./layer2/contract";
import { endToEnd } from "./layer2/endToEnd";
import { engineRates } from "./layer2/engine";
import { followers } from "./layer2/follower";
import { followerParts, sharesOf } from "./layer2/followerShare";
import { rulesRates } from "./layer2/rules";
import { seatedPlayers } from "./layer2/seatedPlayers";
import { worstSegments } from "./layer2/worstSegments";
import { readArguments } from "../arguments";
import { measureParts, record, recorded } from "./record";

/**
 * The parts of the layer 2 benchmark, by name. For example, `npm run bench -- layer2 contract engine` runs only those
 * two.
 */
const PARTS: Readonly<Record<string, () => Promise<Record<string, unknown>>>> = {
  contract: contractGas,
  engine: engineRates,
  followers,
  segments: worstSegments,
  rules: rulesRates,
  followerParts,
  players: seatedPlayers,
  endToEnd,
  attacked: attackedTransfers,
};

/** Description of this machine. It is saved with each part, because the parts may be measured on different machines. */
const MACHINE = `${availableParallelism()} cores of ${cpus()[0]?.model}`;

async function main(): Promise<void> {
  const { subjects } = readArguments({}, Object.keys(PARTS));
  const chosen = Object.entries(PARTS).filter(([name]) => subjects.length === 0 || subjects.includes(name));
  const results = recorded("layer2");
  for (const [index, [name, measure]] of chosen.entries()) {
    console.log(`measuring ${name} (${index + 1} of ${chosen.length}, after ${Math.round(process.uptime())} s)`);
    const measured = await measureParts([measure]);
    // A deployment checks its permanent rates against these results, so a run on a fast machine must not relax them.
    if (subjects.length === 0 && allowsFasterRates(results, { ...results, ...measured })) {
      console.log(`The slower results for ${name} were kept. To replace them, run: npm run bench -- layer2 ${name}`);
      continue;
    }
    Object.assign(results, measured);
    // Gas and charges are the same on every machine.
    if (name !== "contract" && name !== "players") {
      results.machines = { ...(results.machines as object), [name]: MACHINE };
    }
    const shares = sharesOf(results);
    if (shares !== undefined) {
      Object.assign(results, { followerShares: shares, followerShare: Math.max(...Object.values(shares)) });
    }
    results.derivedRates = derivedRates(results);
    // Save after each part, so that a later failure does not lose the earlier results.
    record("layer2", results);
  }
  console.log(
    `followerShare: ${String(results.followerShare)}, the largest of ${JSON.stringify(results.followerShares)}`,
  );
  console.log(
    `derivedRates, for WORK_RATES in protocol/layer2/batches/batchRateLimiter.ts: ${JSON.stringify(results.derivedRates)}`,
  );
}

void main();
