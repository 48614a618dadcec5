import { getBytes } from "ethers";
import { HOSTILE_CODES } from "../../test/support/games/gameRules";
import { Random } from "../../test/support/random";
import { EvmComparison } from "../../test/support/rulesEvm/comparison";
import { EDGE_PROGRAMS } from "../../test/support/rulesEvm/edgePrograms";
import { readArguments } from "../arguments";

/**
 * Differential fuzzer for the EVM that runs game rules. It runs random programs and mutated sample games in the SDK's
 * two EVM implementations and in the chain's EVM, and requires the same result, output and gas usage.
 *
 * `--runs` sets the number of calls (default 100,000). Every 1,000 calls use the next seed, starting from `--seed`. The
 * first difference stops the run and prints the call.
 */
const { runs: RUNS, seed: FIRST_SEED } = readArguments({ runs: 100_000, seed: 1 }).options;
const RUNS_PER_SEED = 1_000;
const CALL_GAS = 1_000_000;
const PROGRESS_MS = 5_000;

async function main(): Promise<void> {
  const comparison = await EvmComparison.create();
  for (const code of [...HOSTILE_CODES.map((hostile) => getBytes(hostile.code)), ...EDGE_PROGRAMS]) {
    await comparison.compare({ code, data: new Uint8Array(0), gas: CALL_GAS });
  }
  let shown = performance.now();
  let seed = FIRST_SEED;
  for (; comparison.runs < RUNS; seed++) {
    const last = Math.min(RUNS, comparison.runs + RUNS_PER_SEED);
    const random = new Random(seed);
    try {
      while (comparison.runs < last) await comparison.compareRandom(random);
    } catch (error) {
      console.error(`again: npm run fuzz -- rules --seed ${seed}`);
      throw error;
    }
    if (performance.now() - shown < PROGRESS_MS) continue;
    shown = performance.now();
    console.log(`${comparison.runs} of ${RUNS} calls, seed ${seed}`);
  }
  console.log(`${comparison.runs} calls without a difference, seeds ${FIRST_SEED} to ${seed - 1}`);
  for (const [kind, count] of Object.entries(comparison.counts)) console.log(`${kind}: ${count}`);
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
