import { writeSync } from "node:fs";
import { ReplicaFile } from "../../../../relayer/layer2/replica/replicaFile";
import { systemClock } from "../../../../runtime/systemClock";
import { Random } from "../../../support/random";
import { ScriptedBatches } from "../../../support/layer2/scriptedBatches";

export const SEED = 7;
export const BATCHES = 24n;
export const ROLLUP = { chainId: 31_337n, rollup: `0x${"ab".repeat(20)}` };
/** Memory for three pages. */
export const CACHE_BYTES = 13_000;

/**
 * Follows batches until it is killed: executes, saves, rolls back, and makes some final. Argument: the state's
 * directory.
 */
async function main(): Promise<void> {
  const batches = await ScriptedBatches.of(SEED, Number(BATCHES));
  const { crypto } = batches;
  const options = { rollup: ROLLUP, provesFinal: true, cacheBytes: CACHE_BYTES, crypto, clock: systemClock };
  const file = new ReplicaFile({ ...options, directory: process.argv[2] as string });
  const found = file.open();
  const replica =
    found === undefined
      ? batches.replica(file.clear(), file.begin(batches.first))
      : batches.replica(found, found.journal);
  await replica.save(true);
  const random = new Random(process.pid);
  writeSync(1, "begun\n");
  for (;;) {
    const final = replica.final.batch.number;
    const at = replica.at.batch.number;
    const back = at - BigInt(random.below(6));
    if (at === BATCHES || random.below(4) === 0) replica.rollBack(back > final ? back : final);
    await batches.follow(replica, replica.at.batch.number + (replica.at.batch.number < BATCHES ? 1n : 0n));
    if (replica.at.batch.number > final + 8n && final < BATCHES - 10n) replica.finalize(final + 1n);
    if (random.below(3) === 0) await replica.save(true);
  }
}

if (require.main === module) void main();
