import { fail } from "node:assert";
import { spawnSync } from "node:child_process";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import { runSegment } from "../../../relayer/layer2/replica/segmentRun";
import { SignatureWorkers } from "../../../relayer/layer2/signatures/signatureWorkers";
import { MOVES_IN_SEGMENT, makeMoves } from "./moves";
import { SignersAhead } from "./signersAhead";
import { IN_SEGMENT, contextOf, makeAccounts, makeLoad, openAccounts, commit, execute, type Load } from "./transfers";

/**
 * Measures the throughput of the layer 2 execution engine, in transfers per second. The engine recovers signatures,
 * executes transactions, and computes a state root for every segment of 16 transfers. Each measurement runs in its own
 * process.
 */
const ACCOUNTS = 100_000;
const SENDERS = 2_000;
/**
 * Transfers per measurement window. The fastest window is reported, because other load on the machine can only slow a
 * window down.
 */
const WINDOW = 16_000;
/**
 * Number of measurement windows. The first is discarded as a warm-up, and the last because it has no later signatures
 * to recover in parallel.
 */
const WINDOWS = 8;
const MANY_ACCOUNTS = 1_000_000;
/** Segments per batch, which makes 1,024 transactions. */
const IN_BATCH = 64;
/** Number of batches whose signatures are recovered ahead of execution. */
const AHEAD = 4;

/** Number of game sessions needed to supply all the moves of a run, at nine moves per game. */
const SESSIONS = Math.ceil((WINDOWS * WINDOW) / 9);

const MEASURES = {
  recoveriesPerSecond,
  engineTps,
  engineTpsWorkers,
  movesPerSecond,
  rebuildTps,
  memoryBytesPerAccount,
} as const;
type Measure = keyof typeof MEASURES;

/** A workload that executes all segment bodies without pausing, and calls `executed` after each one. */
type Work = (bodies: readonly Uint8Array[], executed: () => void) => Promise<void>;

/** Returns transactions per second for each window of one run. */
async function rates(bodies: readonly Uint8Array[], work: Work, inSegment = IN_SEGMENT): Promise<readonly number[]> {
  const ends: bigint[] = [];
  const inWindow = Math.floor(WINDOW / inSegment);
  let count = 0;
  await work(bodies, () => {
    count += 1;
    if (count % inWindow === 0) ends.push(process.hrtime.bigint());
  });
  const transactions = inWindow * inSegment;
  return ends.slice(1, -1).map((end, i) => Math.round(transactions / (Number(end - (ends[i] as bigint)) / 1e9)));
}

/**
 * Measures signature recovery with libsecp256k1 alone. This is the upper bound for the signed transactions that one
 * thread can execute.
 */
async function recoveriesPerSecond(): Promise<readonly number[]> {
  const { crypto, secrets, sign } = await makeAccounts(0, 1);
  const digests = Array.from({ length: IN_SEGMENT }, (_, i) => crypto.keccak256(Uint8Array.of(i)));
  const signatures = digests.map((digest) => sign(secrets[0] as Uint8Array, digest));
  const segments = Array.from({ length: (WINDOWS * WINDOW) / IN_SEGMENT }, () => new Uint8Array());
  return rates(segments, async (all, executed) => {
    for (let count = 0; count < all.length; count++) {
      for (const [i, digest] of digests.entries()) crypto.recover(digest, signatures[i] as Uint8Array);
      executed();
    }
  });
}

/** Measures execution with a single thread. */
async function engineTps(): Promise<readonly number[]> {
  const { ledger, crypto, digests, bodies } = await makeLoad(ACCOUNTS, SENDERS, WINDOWS * WINDOW);
  const context = contextOf(crypto, digests);
  return rates(bodies, async (all, executed) => {
    for (const body of all) {
      execute(ledger, body, context);
      ledger.state();
      executed();
    }
  });
}

/** Measures execution with signatures recovered ahead by worker threads. */
async function engineTpsWorkers(): Promise<readonly number[]> {
  return withWorkers(await makeLoad(ACCOUNTS, SENDERS, WINDOWS * WINDOW), 1, execute);
}

/** Measures moves of a small game with signatures recovered ahead by worker threads. */
async function movesPerSecond(): Promise<readonly number[]> {
  const { rules, ...load } = await makeMoves(SESSIONS, SENDERS);
  const run = async (ledger: Ledger, body: Uint8Array, context: BatchContext): Promise<void> =>
    commit(ledger, await runSegment(ledger, body, () => fail("no entry was queued"), context, rules));
  return withWorkers(load, 1, run, MOVES_IN_SEGMENT);
}

/** Measures a node that follows the chain and needs only one root per batch. */
async function rebuildTps(): Promise<readonly number[]> {
  return withWorkers(await makeLoad(ACCOUNTS, SENDERS, WINDOWS * WINDOW), IN_BATCH, execute);
}

async function withWorkers(
  { ledger, crypto, digests, bodies }: Load,
  segmentsPerRoot: number,
  run: (ledger: Ledger, body: Uint8Array, context: BatchContext) => void | Promise<void>,
  inSegment = IN_SEGMENT,
): Promise<readonly number[]> {
  const signers = new KnownSigners(crypto);
  const context = contextOf(signers, digests);
  const workers = SignatureWorkers.start();
  const ahead = new SignersAhead(ledger, digests, workers, signers);
  try {
    const work: Work = async (all, executed) => {
      const batches: (readonly Uint8Array[])[] = [];
      for (let from = 0; from < all.length; from += IN_BATCH) batches.push(all.slice(from, from + IN_BATCH));
      const asked: Promise<void>[] = [];
      for (const [number, batch] of batches.entries()) {
        for (; asked.length < Math.min(batches.length, number + AHEAD);) {
          asked.push(ahead.ask(batches[asked.length] as readonly Uint8Array[]));
        }
        await asked[number];
        for (const [index, body] of batch.entries()) {
          await run(ledger, body, context);
          if ((index + 1) % segmentsPerRoot === 0) ledger.state();
          executed();
        }
      }
      ledger.state();
    };
    return await rates(bodies, work, inSegment);
  } finally {
    await workers.close();
  }
}

/** Measures the process's memory per account with one balance, leaves and tree included. */
async function memoryBytesPerAccount(): Promise<readonly number[]> {
  const crypto = await createLedgerCrypto();
  const memory = (): number => {
    (globalThis as { gc?: () => void }).gc?.();
    const { heapUsed, external } = process.memoryUsage();
    return heapUsed + external;
  };
  const before = memory();
  const ledger = new Ledger(crypto);
  const owners = Array.from({ length: 1_000 }, (_, i) => crypto.keccak256(Uint8Array.of(i >> 8, i & 255)).slice(12));
  openAccounts(ledger, owners, MANY_ACCOUNTS);
  const used = memory() - before;
  return ledger.nextLeaf > 2 * MANY_ACCOUNTS ? [Math.round(used / MANY_ACCOUNTS)] : fail("leaves are missing");
}

/** Runs all measurements of the engine, each in its own process. */
export async function engineRates(): Promise<Record<string, unknown>> {
  const results: Record<string, number> = {};
  const windows: Record<string, readonly number[]> = {};
  for (const measure of Object.keys(MEASURES)) {
    const args = ["--expose-gc", "--require", require.resolve("tsx/cjs"), __filename, measure];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
    if (status !== 0) fail(`${measure}: ${stderr}`);
    const measured = JSON.parse(stdout) as readonly number[];
    results[measure] = Math.max(...measured);
    if (measured.length > 1) windows[measure] = measured;
  }
  return { ...results, windows };
}

if (require.main === module) {
  const measure = process.argv[2] as Measure;
  void MEASURES[measure]().then((measurements) => console.log(JSON.stringify(measurements)));
}
