import { fail } from "node:assert";
import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { getBytes, hexlify } from "ethers";
import { batchHash, type PostedSegment } from "../../../protocol/layer2/batch";
import { systemClock } from "../../../runtime/systemClock";
import { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import { Replica, type PostedBatch } from "../../../relayer/layer2/replica/replica";
import { ReplicaFile } from "../../../relayer/layer2/replica/replicaFile";
import { firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import { SignatureWorkers } from "../../../relayer/layer2/signatures/signatureWorkers";
import { IN_SEGMENT, contextOf, makeAccounts, openAccounts, transferSegments, execute } from "./transfers";

/**
 * Measures a follower that stores its state in a file, over ten challenge periods of more than 100,000 transfers each.
 * One process writes the batches, and another one re-executes them.
 */
const ACCOUNTS = 1_000_000;
const SENDERS = 2_000;
const WINDOWS = 10;
/** Number of segments that fit in six blobs. */
const SEGMENTS = 384;
const BATCHES_IN_WINDOW = 19;
/** Default of `rollup.cacheMegabytes`. */
const CACHE_BYTES = 512_000_000;

/** Writes all batches into files, named by their numbers. */
async function post(folder: string): Promise<void> {
  const accounts = await makeAccounts(ACCOUNTS, SENDERS);
  const { ledger, crypto, digests } = accounts;
  const signers = new KnownSigners(crypto);
  const context = contextOf(signers, digests);
  const nextBody = transferSegments(accounts, signers);
  const nextSegment = (): PostedSegment => {
    const body = nextBody();
    execute(ledger, body, context);
    return { body, claimed: ledger.state().hash };
  };
  const first = firstBatch({ number: 1n, timestamp: context.time });
  let { parent } = first;
  for (let number = 0; number <= WINDOWS * BATCHES_IN_WINDOW; number++) {
    const segments = Array.from({ length: number === 0 ? 0 : SEGMENTS }, nextSegment);
    const { hash: _hash, ...state } = ledger.state();
    const batch = { ...first, number: BigInt(number), parent, state };
    const posted: PostedBatch = { batch, hash: hexlify(batchHash(crypto, batch)), segments };
    writeFileSync(join(folder, `${number}`), serialize(posted));
    parent = getBytes(posted.hash);
    if (number % BATCHES_IN_WINDOW === 0) console.error(`posted ${number / BATCHES_IN_WINDOW} of ${WINDOWS} windows`);
  }
}

/** Resident bytes of this process, its threads and SQLite included. */
function memory(): number {
  (globalThis as { gc?: () => void }).gc?.();
  return process.memoryUsage.rss();
}

async function follow(directory: string): Promise<Record<string, unknown>> {
  const { crypto, digests, owners } = await makeAccounts(0, SENDERS);
  const { movesHalt } = contextOf(crypto, digests);
  const batchOf = (number: bigint) => deserialize(readFileSync(join(directory, `${number}`))) as PostedBatch;
  const rollup = { chainId: 56n, rollup: `0x${"c0".repeat(20)}` };
  const file = new ReplicaFile({
    directory,
    rollup,
    provesFinal: false,
    cacheBytes: CACHE_BYTES,
    crypto,
    clock: systemClock,
  });
  const { ledger } = file.clear();
  openAccounts(ledger, owners, ACCOUNTS);
  const recovery = SignatureWorkers.start(1);
  const rules = { execute: () => fail("nobody plays here") };
  const replica = new Replica({ ledger, crypto, digests, rules, recovery }, file.begin(batchOf(0n)));
  await replica.save(true);
  const used: number[] = [];
  let spentMs = 0;
  for (let window = 1; window <= WINDOWS; window++) {
    const began = performance.now();
    for (let count = 0; count < BATCHES_IN_WINDOW; count++) {
      const number = replica.at.batch.number + 1n;
      const { kind } = await replica.apply(batchOf(number), { entries: [], movesHalt });
      if (kind !== "applied") fail("a true batch was found false");
      replica.finalize(number - BigInt(BATCHES_IN_WINDOW));
      await replica.save();
    }
    const ms = performance.now() - began;
    spentMs += ms;
    used.push(memory());
    console.error(`followed window ${window} in ${Math.round(ms)} ms, with ${used.at(-1)} bytes`);
  }
  await Promise.all([recovery.close(), file.close()]);
  const transfers = WINDOWS * BATCHES_IN_WINDOW * SEGMENTS * IN_SEGMENT;
  const afterTwo = used[1] as number;
  const afterTen = used[WINDOWS - 1] as number;
  return {
    followerMemory: { accounts: ACCOUNTS, transfers, afterTwo, afterTen },
    memoryGrowth: Number((afterTen / afterTwo - 1).toFixed(3)),
    followTps: Math.round((1_000 * transfers) / spentMs),
  };
}

/** Measures a follower's memory use and its throughput with ordinary transfers. */
export async function followers(): Promise<Record<string, unknown>> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "follower-"));
  await post(folder.path);
  const args = ["--expose-gc", "--require", require.resolve("tsx/cjs"), __filename, folder.path];
  const output = execFileSync(process.execPath, args, { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
  return JSON.parse(output) as Record<string, unknown>;
}

if (require.main === module) void follow(process.argv[2] as string).then((found) => console.log(JSON.stringify(found)));
