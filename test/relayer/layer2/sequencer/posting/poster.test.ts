import { expect } from "chai";
import type { PostedSegment } from "../../../../../protocol/layer2/batch";
import { MAX_BLOB_BODY, encodeBlobs } from "../../../../../protocol/layer2/batches/blobs";
import type { DataRoute } from "../../../../../relayer/config/config";
import { ContractRevert } from "../../../../../runtime/errors";
import type { GasPrices, TransactionCall } from "../../../../../runtime/ports";
import { ROLLUP } from "../../../../../protocol/abi/rollup";
import type { SealedBatch } from "../../../../../relayer/layer2/sequencer/execution/engine";
import { fitsIn, hardLimits } from "../../../../../relayer/layer2/sequencer/batches/batchLimits";
import type { ChainHead } from "../../../../../relayer/layer2/sequencer/sequencerPorts";
import { Poster } from "../../../../../relayer/layer2/sequencer/posting/poster";
import { Sidecars } from "../../../../../relayer/layer2/sequencer/posting/sidecars";
import { NO_HALT } from "../../../../../protocol/layer2/transition/gameClock";

const CHAIN_ID = 31_337n;
const ADDRESS = "0x00000000000000000000000000000000000c0de0";
/** Estimated gas of posting by calldata. */
const CALLDATA_GAS = 100_000n;
const HEAD = { number: 6n, hash: new Uint8Array(32).fill(6), blockNumber: 60n } as ChainHead;
const signal = new AbortController().signal;

const segment = (bytes: number): PostedSegment => ({
  body: new Uint8Array(bytes),
  claimed: new Uint8Array(32).fill(1),
});

const sealed = (...segments: readonly PostedSegment[]): SealedBatch => numbered(7n, ...segments);

function numbered(number: bigint, ...segments: readonly PostedSegment[]): SealedBatch {
  const header = { number, time: 5n, queueTime: 4n, movesHalt: NO_HALT, entries: [] };
  const hash = new Uint8Array(32).fill(9);
  return {
    header,
    state: { root: hash, nextLeaf: 3, queue: 2n, work: 0n, hash },
    segments,
    results: [],
    transactions: 1,
  };
}

/** A poster on a chain that accepts everything. */
class Bench {
  readonly sent: TransactionCall[] = [];
  proven = 0;
  estimates = 0;
  /** Name of the error with which the contract rejects a batch; undefined: it accepts the batch. */
  rejection: string | undefined;
  private readonly poster: Poster;

  constructor(route: DataRoute, prices: GasPrices = { gas: 0n, blobGas: undefined, maxBlobGas: 0n }) {
    const revert = (name: string, args: readonly unknown[]): never => {
      throw new ContractRevert(ROLLUP.dynamic.encodeErrorResult(name, args), name);
    };
    const prover = {
      prove: async (blob: Uint8Array) => {
        this.proven += 1;
        return { blob, commitment: blob.slice(0, 48), proof: blob.slice(0, 48) };
      },
    };
    this.poster = new Poster({
      chainId: CHAIN_ID,
      rollup: ADDRESS,
      route,
      reader: {
        estimateGas: async ({ data }) => {
          this.estimates += 1;
          const call = ROLLUP.parseTransaction({ data })!;
          if (this.rejection !== undefined) return revert(this.rejection, [1, 2]);
          // An estimate has no blobs, so the contract misses them.
          return call.name === "postBlobs" ? revert("SegmentsOutOfRange", [call.args[1], 0]) : CALLDATA_GAS;
        },
      },
      txManager: {
        address: ADDRESS,
        recover: async (signal) => signal,
        prices: async () => prices,
        submit: async (call) => {
          this.sent.push(call);
          return { hash: "0x01", succeeded: true, blockNumber: 61n, gasUsed: 60_000n };
        },
      },
      store: { transactions: { find: async () => undefined } as never },
      sidecars: new Sidecars(prover, { monotonic: () => 0 }, () => undefined),
    });
  }

  prepare(batch: SealedBatch): void {
    this.poster.prepare(batch);
  }

  post(batch: SealedBatch) {
    return this.poster.post(batch, HEAD, signal);
  }

  /** The data route of the last batch. */
  get way(): "calldata" | "blobs" {
    return this.sent.at(-1)!.blobs === undefined ? "calldata" : "blobs";
  }
}

describe("Poster: posting batches to L1", () => {
  it("posts all segments in blobs, with a fixed gas limit instead of an estimate", async () => {
    const bench = new Bench("blobs");
    const segments = Array.from({ length: 65 }, (_, i) => segment(i));
    const outcome = await bench.post(sealed(...segments));
    expect(outcome).to.deep.equal({ kind: "posted", transactionHash: "0x01", gasUsed: 60_000n, blobs: 2 });
    const [call] = bench.sent;
    expect(call?.blobs?.map(({ blob }) => blob)).to.deep.equal(encodeBlobs(segments));
    expect(call?.gasLimit).to.equal(600_000n);
    const parsed = ROLLUP.parseTransaction({ data: call!.data })!;
    expect([parsed.name, parsed.args[1]]).to.deep.equal(["postBlobs", 65n]);
  });

  it("computes a batch's KZG proofs once, ahead of time, and reuses them if the batch is sent again", async () => {
    const bench = new Bench("blobs");
    const batch = sealed(segment(10), segment(20));
    bench.prepare(batch);
    expect(bench.proven).to.equal(1);
    await bench.post(batch);
    await bench.post(batch);
    expect(bench.proven).to.equal(1);
    expect(new Set(bench.sent.map(({ key }) => key)).size).to.equal(1);
  });

  it("does not send a batch whose simulation reverts for any reason other than the missing blobs", async () => {
    for (const route of ["blobs", "calldata", "cheapest"] as const) {
      const bench = new Bench(route, { gas: 1n, blobGas: 1n, maxBlobGas: 1n });
      bench.rejection = "QueueSkipped";
      const rejected = { kind: "rejected", error: "QueueSkipped", message: "QueueSkipped(1, 2)" };
      expect(await bench.post(sealed(segment(10)))).to.deep.equal(rejected);
      bench.rejection = "SegmentsOutOfRange";
      expect(await bench.post(sealed(segment(10)))).to.have.property("message", "SegmentsOutOfRange(1, 2)");
      expect(bench.sent).to.be.empty;
    }
  });

  it("posts a batch as calldata if it is too large for blobs, and in blobs if it has too many segments for calldata, whatever the mode", async () => {
    const toBlobs = new Bench("blobs");
    const toCalldata = new Bench("calldata");
    await toBlobs.post(sealed(segment(MAX_BLOB_BODY)));
    expect(toBlobs.way).to.equal("blobs");
    await toBlobs.post(sealed(segment(MAX_BLOB_BODY + 1)));
    expect(toBlobs.way).to.equal("calldata");
    await toCalldata.post(sealed(...Array.from({ length: 256 }, () => segment(10))));
    expect(toCalldata.way).to.equal("calldata");
    await toCalldata.post(sealed(...Array.from({ length: 257 }, () => segment(10))));
    expect(toCalldata.way).to.equal("blobs");
  });

  it("chooses the cheaper of blobs and calldata, and calldata if the blob gas price is above the max or blobs are unsupported", async () => {
    // One blob: 68,000 gas and 131,072 blob gas against 100,000 gas.
    const highestPrice = (32_000n * 1_000n) / 131_072n;
    const wayAt = async (blobGas: bigint | undefined, maxBlobGas = 1_000n): Promise<string> => {
      const bench = new Bench("cheapest", { gas: 1_000n, blobGas, maxBlobGas });
      await bench.post(sealed(segment(10)));
      return bench.way;
    };
    expect(await wayAt(highestPrice)).to.equal("blobs");
    expect(await wayAt(highestPrice + 1n)).to.equal("calldata");
    expect(await wayAt(highestPrice, highestPrice - 1n)).to.equal("calldata");
    expect(await wayAt(undefined)).to.equal("calldata");
  });

  it("uses calldata while more than two other batches are waiting, even though blobs are cheaper", async () => {
    const bench = new Bench("cheapest", { gas: 1_000n, blobGas: 1n, maxBlobGas: 1_000n });
    const batches = [7n, 8n, 9n, 10n, 11n].map((number) => numbered(number, segment(10)));
    for (const batch of batches) bench.prepare(batch);
    const ways: string[] = [];
    for (const batch of batches) {
      await bench.post(batch);
      ways.push(bench.way);
    }
    expect(ways).to.deep.equal(["calldata", "calldata", "blobs", "blobs", "blobs"]);
  });

  it('precomputes a batch\'s KZG proofs in "cheapest" mode only after the previous batch was posted in blobs', async () => {
    const bench = new Bench("cheapest", { gas: 1_000n, blobGas: 1n, maxBlobGas: 1_000n });
    const first = numbered(7n, segment(10));
    const second = numbered(8n, segment(10));
    bench.prepare(first);
    expect(bench.proven).to.equal(0);
    await bench.post(first);
    bench.prepare(second);
    expect(bench.proven).to.equal(2);
    await bench.post(second);
    expect(bench.proven).to.equal(2);
  });

  it("estimates gas only once when it compares the cost of blobs and calldata", async () => {
    for (const [blobGas, way] of [
      [1n, "blobs"],
      [1_000_000n, "calldata"],
    ] as const) {
      const bench = new Bench("cheapest", { gas: 1_000n, blobGas, maxBlobGas: 1_000_000n });
      await bench.post(sealed(segment(10)));
      expect([bench.way, bench.estimates]).to.deep.equal([way, 1]);
    }
  });
});

describe("hardLimits: batch size limits", () => {
  it('uses the stricter of the blob and calldata limits in "cheapest" mode', () => {
    const [calldata, blobs, either] = (["calldata", "blobs", "cheapest"] as const).map((route) => hardLimits(route, 3));
    for (const limit of ["bytes", "segments", "segmentBytes"] as const) {
      expect(either![limit]).to.equal(Math.min(calldata![limit], blobs![limit]));
    }
    expect(
      fitsIn(
        "blobs",
        Array.from({ length: 384 }, () => segment(MAX_BLOB_BODY)),
      ),
    ).to.equal(true);
    expect(
      fitsIn(
        "blobs",
        Array.from({ length: 385 }, () => segment(1)),
      ),
    ).to.equal(false);
  });

  it("caps a batch's L1 queue entries so that one segment remains for other transactions, even if every entry has the max cost", () => {
    for (const route of ["calldata", "blobs", "cheapest"] as const) {
      const { entries, segments } = hardLimits(route, 1);
      // A segment's meter allows three of the heaviest entries, time-outs.
      expect(entries).to.equal(3 * (segments - 1));
      expect(entries >= 128).to.equal(true);
    }
  });
});
