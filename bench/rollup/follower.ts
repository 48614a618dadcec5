import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hexlify } from "ethers";
import { batchHash, type PostedSegment } from "../../protocol/ledger/batch";
import type { Ledger } from "../../protocol/ledger/ledger";
import { executeSegment } from "../../protocol/ledger/segment";
import { systemClock } from "../../relayer/base/systemClock";
import type { KnownBatch } from "../../relayer/rollup/knownBatch";
import { Replica, type PostedBatch } from "../../relayer/rollup/replica";
import { SignatureWorkers } from "../../relayer/rollup/signatureWorkers";
import { ReplicaFile } from "../../relayer/rollup/replicaFile";
import { MemoryStorage, type ReplicaStorage } from "../../relayer/rollup/replicaStorage";
import { firstBatch } from "../../relayer/rollup/rollupCalls";
import { IN_SEGMENT, contextOf, makeLoad, type Load } from "./transfers";

/** Measures a node that follows the chain: its memory over several challenge windows, and its transfers per second. */
const ACCOUNTS = 10_000;
const SENDERS = 1_000;
const SEGMENTS = 64;
/** Batches that are not final at a time. */
const WINDOW = 4;
const WINDOWS = 10;
/** Less than the state needs, so that pages are dropped and read again. */
const SMALL_CACHE = 1_000_000;
const LARGE_CACHE = 512_000_000;

interface Growth {
  readonly afterTwo: number;
  readonly afterTen: number;
  /** Growth between both for each transfer. */
  readonly perTransfer: number;
}

interface Followed {
  /** Bytes of memory after two and after ten windows. */
  readonly memoryGrowth: Growth;
  readonly tps: number;
}

/** Packs the load into batches; `copyTo` fills a ledger with the state before them. */
function batchesOf({ ledger, crypto, digests, bodies }: Load): {
  readonly first: KnownBatch;
  readonly batches: readonly PostedBatch[];
  readonly copyTo: (other: Ledger) => void;
} {
  const leaves = new Map(Array.from({ length: ledger.nextLeaf }, (_, index) => [index, ledger.bytes(index)]));
  const known = (batch: KnownBatch["batch"]): KnownBatch => ({ batch, hash: hexlify(batchHash(crypto, batch)) });
  const stateOf = () => {
    const { root, nextLeaf, queue, gas } = ledger.state();
    return { root, nextLeaf, queue, gas };
  };
  const context = contextOf(crypto, digests);
  const beginning = { ...firstBatch({ number: 1n, timestamp: context.time }), state: stateOf() };
  const first = known(beginning);
  const batches: PostedBatch[] = [];
  let parent = first;
  for (let from = 0; from < bodies.length; from += SEGMENTS) {
    const segments = bodies.slice(from, from + SEGMENTS).map((body): PostedSegment => {
      const step = executeSegment(ledger, body, 0n, () => fail("no entry was queued"), context).next();
      if (step.done !== true) return fail("a transfer asked for rules");
      ledger.commit(step.value.queue);
      return { body, claimed: ledger.state().hash };
    });
    const number = parent.batch.number + 1n;
    const next = known({ ...beginning, number, parent: Buffer.from(parent.hash.slice(2), "hex"), state: stateOf() });
    batches.push({ ...next, segments });
    parent = next;
  }
  const { nextLeaf, queue, gas } = beginning.state;
  return { first, batches, copyTo: (other) => other.revert({ leaves, nextLeaf, queue, gas }) };
}

function fail(message: string): never {
  throw new Error(message);
}

function memory(): number {
  (globalThis as { gc?: () => void }).gc?.();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

/** Follows ten windows. The best window counts for the rate, since other load on the machine can only slow it down. */
async function follow(storageOf: (load: Load) => ReplicaStorage): Promise<Followed> {
  const load = await makeLoad(ACCOUNTS, SENDERS, WINDOWS * WINDOW * SEGMENTS * IN_SEGMENT);
  const { first, batches, copyTo } = batchesOf(load);
  const storage = storageOf(load);
  const ledgers = storage.clear();
  copyTo(ledgers.ledger);
  const rules = { answer: () => Promise.reject(new Error("nobody plays here")) };
  const { crypto, digests } = load;
  // As in a relayer's process.
  const recovery = SignatureWorkers.start(1);
  const replica = new Replica({ ...ledgers, crypto, digests, rules, recovery }, storage.begin(first));
  await replica.save(true);
  const used: number[] = [];
  let best = Infinity;
  for (let window = 0; window < WINDOWS; window++) {
    const began = process.hrtime.bigint();
    for (const posted of batches.slice(window * WINDOW, (window + 1) * WINDOW)) {
      const { kind } = await replica.apply(posted, { entries: [], movesHalt: 2n ** 64n - 1n });
      if (kind !== "applied") fail("a true batch was found false");
      await replica.save();
    }
    best = Math.min(best, Number(process.hrtime.bigint() - began) / 1e9);
    await replica.save(true);
    used.push(memory());
  }
  await recovery.close();
  const [afterTwo, afterTen] = [used[1] as number, used[WINDOWS - 1] as number];
  const perWindow = WINDOW * SEGMENTS * IN_SEGMENT;
  const perTransfer = Math.round((afterTen - afterTwo) / ((WINDOWS - 2) * perWindow));
  return { memoryGrowth: { afterTwo, afterTen, perTransfer }, tps: Math.round(perWindow / best) };
}

const STORAGES = {
  memory: ({ crypto }: Load) => new MemoryStorage(crypto, false),
  file: (load: Load) => fileWith(load, LARGE_CACHE),
  fileBeyondCache: (load: Load) => fileWith(load, SMALL_CACHE),
} as const;

function fileWith({ crypto }: Load, cacheBytes: number): ReplicaStorage {
  const directory = mkdtempSync(join(tmpdir(), "follower-"));
  process.once("exit", () => rmSync(directory, { recursive: true, force: true }));
  const rollup = { chainId: 56n, rollup: `0x${"c0".repeat(20)}` };
  return new ReplicaFile({ directory, rollup, provesFinal: false, cacheBytes, crypto, clock: systemClock });
}

/** Measures followers with their state in memory, and in a file, each in a process of its own. */
export async function followers(): Promise<Record<string, unknown>> {
  const results: Record<string, Followed> = {};
  for (const name of Object.keys(STORAGES)) {
    const args = ["--expose-gc", "--require", require.resolve("tsx/cjs"), __filename, name];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
    if (status !== 0) fail(`${name}: ${stderr}`);
    results[name] = JSON.parse(stdout) as Followed;
  }
  const part = <Key extends keyof Followed>(key: Key): Record<string, Followed[Key]> =>
    Object.fromEntries(Object.entries(results).map(([name, each]) => [name, each[key]]));
  return { memoryGrowth: part("memoryGrowth"), followTps: part("tps") };
}

if (require.main === module) {
  follow(STORAGES[process.argv[2] as keyof typeof STORAGES]).then(
    (followed) => console.log(JSON.stringify(followed)),
    (error: unknown) => {
      console.error(error);
      process.exitCode = 1;
    },
  );
}
