import { expect } from "chai";
import { setImmediate } from "node:timers/promises";
import type { VerifiedBlock } from "../../../../runtime/ports";
import type { BatchPlace } from "../../../../relayer/layer2/follower/postingReader";
import { readAhead } from "../../../../relayer/layer2/follower/readAhead";
import type { PostedBatch } from "../../../../relayer/layer2/replica/replica";
import { NO_HALT, type Halt } from "../../../../protocol/layer2/transition/gameClock";

const BLOCK = { number: 99n } as VerifiedBlock;
const QUEUE = 7n;
const { signal } = new AbortController();

/** Batches 1, 2, …: each consumes two entries of the queue, and ten in a row have one clock. */
class Source {
  readonly read: bigint[] = [];
  readonly entriesAsked: (readonly [bigint, bigint])[] = [];
  readonly haltsAsked: bigint[] = [];
  /** Entries that each batch claims to consume. */
  claimed = 2n;
  missing: bigint | undefined;

  readonly batches = {
    read: async ({ number }: BatchPlace): Promise<PostedBatch> => {
      this.read.push(number);
      await setImmediate();
      if (number === this.missing) throw new Error(`no endpoint has batch ${number}`);
      return {
        batch: { number, segments: 1, time: number / 10n, state: { queue: QUEUE + this.claimed * number } },
      } as PostedBatch;
    },
  };
  readonly queue = {
    entries: async (from: bigint, to: bigint): Promise<readonly Uint8Array[]> => {
      this.entriesAsked.push([from, to]);
      return [Uint8Array.of(Number(from)), Uint8Array.of(Number(from) + 1)];
    },
  };
  readonly codes = { keepListed: async (): Promise<void> => undefined };
  readonly view = {
    movesHalt: async (time: bigint): Promise<Halt> => {
      this.haltsAsked.push(time);
      return { ...NO_HALT, before: 100n + time };
    },
  };

  from(count: number) {
    const places = Array.from({ length: count }, (_, i) => ({ number: BigInt(i + 1) }) as BatchPlace);
    return readAhead(places, QUEUE, this, BLOCK, signal);
  }
}

describe("readAhead: prefetching rollup batches", () => {
  it("yields batches in order with their L1 queue entries and any scheduled pause of game moves, which it reads once per timestamp", async () => {
    const source = new Source();
    const found = [];
    for await (const { posted, inputs } of source.from(20)) found.push([posted.batch.number, inputs]);
    const expected = Array.from({ length: 20 }, (_, i) => {
      const number = BigInt(i + 1);
      const from = 7 + 2 * i;
      return [
        number,
        {
          entries: [Uint8Array.of(from), Uint8Array.of(from + 1)],
          movesHalt: { ...NO_HALT, before: 100n + number / 10n },
        },
      ];
    });
    expect(found).to.deep.equal(expected);
    expect(source.haltsAsked).to.deep.equal([0n, 1n, 2n]);
    expect(source.entriesAsked).to.have.length(20);
  });

  it("fetches no more L1 queue entries than a batch's segments can consume, even if the batch claims more", async () => {
    const source = new Source();
    source.claimed = 1_000_000n;
    await source.from(1).next();
    expect(source.entriesAsked).to.deep.equal([[QUEUE, QUEUE + 17n]]);
  });

  it("fetches at most eight batches while the first one is being executed", async () => {
    const source = new Source();
    const batches = source.from(20);
    await batches.next();
    expect(source.read).to.deep.equal([1n, 2n, 3n, 4n, 5n, 6n, 7n, 8n]);
    await batches.return();
    expect(source.read).to.have.length(8);
  });

  it("yields all earlier batches before it throws for an unreadable one, because an earlier one may be invalid", async () => {
    const source = new Source();
    source.missing = 3n;
    const found: bigint[] = [];
    const read = (async () => {
      for await (const { posted } of source.from(20)) found.push(posted.batch.number);
    })();
    expect(await read.catch(({ message }: Error) => message)).to.equal("no endpoint has batch 3");
    expect(found).to.deep.equal([1n, 2n]);
  });
});
