import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { serialize } from "node:v8";
import { buildSync } from "esbuild";
import { REPLICA_FILES } from "../../../relayer/layer2/replica/replicaDatabase";
import { SHARE_OF_SAVING } from "../../../relayer/layer2/replica/replicaFile";
import { NATIVE_PACKAGES } from "../../build/nativePackages";
import { HostilePoster, LOADS, nameOf, type HostileBatch, type Load } from "./hostileBatches";
import { WORKLOAD_FILE, hostileRules, openState, type Workload } from "./hostileFollower";
import { makeAccounts, openAccounts } from "./transfers";

const ACCOUNTS = 1_000_000;
const SEGMENTS_IN_BATCH = 64;
/** The size of the poster's cache, in bytes. It holds the whole state. */
const AMPLE_CACHE_BYTES = 4e9;
/** The part of the stored state that fits in the follower's cache. */
const CACHED_SHARE = 0.1;
/** The load of the first batch, which is not counted because the rollback before it leaves its pages in the cache. */
const FIRST_LOAD: Load = { form: "posted", kind: "Transfer" };

/** Writes the follower's state and one batch of each load into a directory, and returns the batches. */
async function prepare(directory: string): Promise<readonly HostileBatch[]> {
  const keys = await makeAccounts(0, 1);
  const file = openState(directory, keys.crypto, AMPLE_CACHE_BYTES, false);
  const { ledger } = file.clear();
  const poster = new HostilePoster({ ...keys, ledger });
  const batches: HostileBatch[] = [];
  try {
    openAccounts(ledger, keys.owners, ACCOUNTS);
    const loads = [FIRST_LOAD, ...LOADS].map((load) => ({
      load,
      contents: Array.from({ length: SEGMENTS_IN_BATCH }, () => poster.content(load)),
    }));
    const first = poster.begin(ledger);
    await file.begin(first).save();
    // The poster's later changes are not saved.
    const rules = await hostileRules(poster.rulesAddresses, directory);
    for (const { load, contents } of loads) {
      batches.push(await poster.post(batches.at(-1) ?? first, load, contents, rules));
    }
  } finally {
    await file.close();
  }

  // Opening the file with a final state adds a copy of the pages.
  const withFinal = openState(directory, keys.crypto, AMPLE_CACHE_BYTES);
  await withFinal.open()?.journal.save();
  await withFinal.close();
  const cacheBytes = CACHED_SHARE * statSync(join(directory, REPLICA_FILES.state)).size;
  const workload: Workload = { batches, rulesAddresses: poster.rulesAddresses, cacheBytes };
  writeFileSync(join(directory, WORKLOAD_FILE), serialize(workload));
  console.log(`prepared ${batches.length} batches`);
  return batches;
}

/**
 * Runs the follower in a process of its own, so that the poster's data does not burden its garbage collector. It is
 * bundled, as a relayer is.
 */
function timesIn(directory: string): readonly number[] {
  const outdir = resolve(__dirname, "../../../dist/bench");
  const entryPoints = {
    hostileFollower: require.resolve("./hostileFollower"),
    signatureThread: require.resolve("../../../relayer/layer2/signatures/signatureThread"),
    checkpointThread: require.resolve("../../../relayer/layer2/replica/checkpointThread"),
  };
  buildSync({ entryPoints, outdir, bundle: true, platform: "node", external: [...NATIVE_PACKAGES], logLevel: "error" });
  const args = [join(outdir, "hostileFollower.js"), directory];
  const output = execFileSync(process.execPath, args, { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
  return JSON.parse(output) as number[];
}

/**
 * Measures a follower's mean elapsed time for the slowest segment of each load, in microseconds, and the work that this
 * segment is charged for. The follower has a million accounts and also maintains the final state, as a validator does by
 * default. Its cache holds a tenth of the state. The times include the largest share that it spends on saving the state.
 */
export async function worstSegments(): Promise<Record<string, unknown>> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "worst-segments-"));
  const [, ...batches] = await prepare(directory.path);
  const [, ...times] = timesIn(directory.path);
  const segments = LOADS.map((load, i) => {
    const micros = (1_000 * (times[i] as number) * (1 + 1 / SHARE_OF_SAVING)) / SEGMENTS_IN_BATCH;
    const work = (batches[i] as HostileBatch).work / SEGMENTS_IN_BATCH;
    return [nameOf(load), { micros: Math.round(micros), work: Math.round(work) }] as const;
  });
  return { worstSegments: Object.fromEntries(segments) };
}
