import { expect } from "chai";
import { id } from "ethers";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import { HttpError } from "../../../../../runtime/http/httpError";
import { MemoryJournal } from "../../../../../relayer/layer2/replica/journal";
import type { KnownBatch } from "../../../../../relayer/layer2/replica/knownBatch";
import { Replica } from "../../../../../relayer/layer2/replica/replica";
import type { BatchPlace } from "../../../../../relayer/layer2/follower/postingReader";
import { ReplicaArchive } from "../../../../../relayer/layer2/sequencer/api/replicaArchive";
import { firstBatch } from "../../../../../relayer/layer2/contract/rollupCalls";
import { Progress } from "../../../../../relayer/layer2/sequencer/execution/receipts";
import { systemClock } from "../../../../../runtime/systemClock";
import { crypto, digests } from "../../../../support/layer2/ledger";

type Runner = ConstructorParameters<typeof ReplicaArchive>[0];

/** A replica that knows these batches; its ledger is empty. */
function replicaAt([first, ...others]: readonly KnownBatch[]): Replica {
  const journal = new MemoryJournal(first as KnownBatch);
  for (const batch of others) journal.push(batch, new Uint8Array());
  const rules = { execute: () => Promise.reject(new Error("nobody plays here")) };
  return new Replica({ ledger: new Ledger(crypto), crypto, digests, rules }, journal);
}

describe("ReplicaArchive: certification progress", () => {
  it("finds the latest certified batch 20 batches back, with only a few contract reads per poll", async () => {
    const { signal } = new AbortController();
    const batches = Array.from({ length: 500 }, (_, i) => ({ batch: { number: BigInt(i) }, hash: id(`batch ${i}`) }));
    const runner = {
      node: { at: { block: {} }, replica: replicaAt(batches as never) },
      batches: undefined,
    } as unknown as Runner;
    let certified = id("none");
    let asked = 0;
    const isCertified = async (hash: string): Promise<boolean> => {
      asked += 1;
      return hash === certified;
    };
    const archive = new ReplicaArchive(runner, crypto, { isCertified }, systemClock);
    const progress = new Progress();
    const reports = 20;
    for (let i = 0; i < reports; i++) await archive.report(progress, signal);
    expect(progress.certified).to.equal(0n);
    expect(asked).to.be.at.most(4 * reports);
    certified = id("batch 480");
    for (let i = 0; i < reports; i++) await archive.report(progress, signal);
    expect(progress.certified).to.equal(480n);
  });
});

const SEGMENTS = [{ body: Uint8Array.of(1), claimed: new Uint8Array(32) }];
/** Batches that are read at once after a pause. */
const BURST = 4;

describe("ReplicaArchive: serving the segments of posted batches", () => {
  const { signal } = new AbortController();
  let read: bigint[];
  let isReachable: boolean;
  let nowMs: number;
  let archive: ReplicaArchive;

  beforeEach(() => {
    read = [];
    isReachable = true;
    nowMs = 0;
    const first = firstBatch({ number: 1n, timestamp: 1n });
    const batches = Array.from({ length: 9 }, (_, i) => ({ batch: { ...first, number: BigInt(i) }, hash: id(`${i}`) }));
    const reader = {
      read: async ({ number }: BatchPlace) => {
        read.push(number);
        if (!isReachable) throw new Error("no endpoint answered");
        return { segments: SEGMENTS };
      },
    };
    const runner = { node: { replica: replicaAt(batches) }, batches: reader } as never;
    archive = new ReplicaArchive(runner, crypto, {} as never, { monotonic: () => nowMs });
  });

  const rejection = (asked: Promise<unknown>): Promise<unknown> =>
    asked.catch((error: unknown) => (error instanceof HttpError ? error.code : "failed"));

  it("reads a batch from L1 only when its segments are requested, and only once for concurrent requests", async () => {
    expect(archive.batch(5n)?.hash).to.equal(id("5"));
    expect([archive.batch(0n), archive.batch(9n)]).to.deep.equal([undefined, undefined]);
    expect(read).to.deep.equal([]);
    const asked = Array.from({ length: 20 }, () => archive.segments(5n, signal));
    expect(new Set(await Promise.all(asked))).to.deep.equal(new Set([SEGMENTS]));
    expect(await archive.segments(5n, signal)).to.equal(SEGMENTS);
    expect(read).to.deep.equal([5n]);
    expect(await archive.segments(9n, signal)).to.equal(undefined);
  });

  it("reads a batch again after a failed read", async () => {
    isReachable = false;
    expect(await rejection(archive.segments(5n, signal))).to.equal("failed");
    isReachable = true;
    expect(await archive.segments(5n, signal)).to.equal(SEGMENTS);
  });

  it("throws RATE_LIMITED after a burst of four L1 reads, but still serves cached batches", async () => {
    for (let number = 1; number <= BURST; number++) await archive.segments(BigInt(number), signal);
    expect(await rejection(archive.segments(8n, signal))).to.equal("RATE_LIMITED");
    expect(await archive.segments(1n, signal)).to.equal(SEGMENTS);
    nowMs += 10_000;
    expect(await archive.segments(8n, signal)).to.equal(SEGMENTS);
  });
});
