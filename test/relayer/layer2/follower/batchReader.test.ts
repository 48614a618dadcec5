import { expect } from "chai";
import { ZeroHash, hexlify } from "ethers";
import { setImmediate } from "node:timers/promises";
import { batchHash } from "../../../../protocol/layer2/batch";
import { encodeBlobs } from "../../../../protocol/layer2/batches/blobs";
import type { BlockBody, ChainLog, LogPage, ServedBlob, SidecarBlob } from "../../../../runtime/ports";
import { versionedHash } from "../../../../protocol/layer2/batches/versionedHash";
import { BatchReader } from "../../../../relayer/layer2/follower/batchReader";
import type { BatchPlace } from "../../../../relayer/layer2/follower/postingReader";
import type { KnownBatch } from "../../../../relayer/layer2/replica/knownBatch";
import { ROLLUP } from "../../../../protocol/abi/rollup";
import {
  blobBatch,
  calldataBatch,
  decodePosting,
  firstBatch,
  type PostingCall,
} from "../../../../relayer/layer2/contract/rollupCalls";
import { crypto } from "../../../support/layer2/ledger";

const CONTRACT = `0x${"11".repeat(20)}`;
const POSTER = `0x${"22".repeat(20)}`;
const BATCHES = 40n;
const { signal } = new AbortController();

type Reader = ConstructorParameters<typeof BatchReader>[1]["reader"];

/** A chain with 40 batches of one segment each, as single endpoints show it, and what they were asked. */
class Chain implements Reader {
  readonly places: BatchPlace[] = [];
  /** Blocks that were asked for. */
  readonly asked: bigint[] = [];
  /** Most blocks that were asked for at the same time. */
  max = 0;
  hasLogs = false;
  /** Fails each fifth time that it is asked. */
  fails = false;
  served: readonly ServedBlob[] = [];
  private readonly bodies = new Map<bigint, BlockBody>();
  private waiting = 0;

  /** @param blobHashes Hashes of each batch's blobs; undefined: it is in calldata. */
  constructor(blockOf: (batch: bigint) => bigint, blobHashes?: readonly string[]) {
    const begin = firstBatch({ number: 0n, timestamp: 1_000n });
    this.places.push({ number: 0n, hash: hexlify(batchHash(crypto, begin)), blockNumber: 0n });
    for (let number = 1n; number <= BATCHES; number++) this.post(number, blockOf(number), blobHashes);
  }

  get latest(): BatchPlace {
    return this.places.at(-1) as BatchPlace;
  }

  private post(number: bigint, blockNumber: bigint, blobHashes?: readonly string[]): void {
    const { hash: parent, blockNumber: parentBlock } = this.latest;
    const timestamp = 1_000n + blockNumber;
    const state = { root: ZeroHash, nextLeaf: 1, queue: 0n, work: 0n };
    // Each batch has its own clock, or two in one block would be the same.
    const claim = { parent, parentBlock, state, time: 1_000n + number, queueTime: 1_000n };
    const input = blobHashes
      ? ROLLUP.encodeFunctionData("postBlobs", [claim, 1])
      : ROLLUP.encodeFunctionData("postBatch", [claim, "0x0001ff"]);
    const call = decodePosting(input) as PostingCall;
    const where = { number, postedAt: timestamp, blockNumber, poster: POSTER };
    const posted = blobHashes ? blobBatch(crypto, call, where, blobHashes) : calldataBatch(crypto, call, where);
    this.places.push({ number, hash: (posted as KnownBatch).hash, blockNumber });
    const transaction = { hash: ZeroHash, from: POSTER, to: CONTRACT, input, blobHashes: blobHashes ?? [] };
    const calls = [...(this.bodies.get(blockNumber)?.calls ?? []), transaction];
    this.bodies.set(blockNumber, { number: blockNumber, timestamp, calls });
  }

  async fromBody<Value>(number: bigint, accept: (body: BlockBody) => Value | undefined): Promise<Value> {
    this.asked.push(number);
    this.waiting += 1;
    this.max = Math.max(this.max, this.waiting);
    await setImmediate();
    this.waiting -= 1;
    if (this.fails && this.asked.length % 5 === 0) throw new Error("HTTP status 429");
    const found = accept(this.bodies.get(number) as BlockBody);
    if (found === undefined) throw new Error(`block ${number} does not hold it`);
    return found;
  }

  async logs({ from, to }: { readonly from: bigint; readonly to: bigint }): Promise<LogPage> {
    if (!this.hasLogs) throw new Error("this endpoint has no logs");
    const numbers = [...this.bodies.keys()].filter((number) => number >= from && number <= to);
    return { logs: numbers.map((blockNumber) => ({ blockNumber }) as ChainLog), to };
  }

  async fromBlobs<Value>(
    _: string,
    accept: (blobs: readonly ServedBlob[]) => Promise<Value | undefined>,
  ): Promise<Value> {
    const found = await accept(this.served);
    if (found === undefined) throw new Error("these are other blobs");
    return found;
  }
}

describe("BatchReader: reading the rollup's posted batches from L1", () => {
  const prover = { commit: async (blob: Uint8Array) => blob.slice(0, 48), verify: async () => true };
  const toTheFirst = { isKnown: ({ number }: BatchPlace): boolean => number === 0n, maxKnown: 0n };

  it("resumes tracing batches from the latest to the first after a failed request, without refetching blocks, even with a minimal cache", async () => {
    const chain = new Chain((number) => number);
    chain.fails = true;
    const batches = new BatchReader(CONTRACT, { reader: chain, crypto, prover }, 1);
    const path = () => batches.pathTo(chain.latest, toTheFirst, signal);
    let found: Awaited<ReturnType<typeof path>> | undefined;
    for (let tries = 0; tries < 50 && found === undefined; tries++) found = await path().catch(() => undefined);
    expect(found).to.deep.equal({ from: chain.places[0]?.hash, places: chain.places.slice(1), isPartial: false });
    expect(chain.asked.length - Math.floor(chain.asked.length / 5)).to.equal(Number(BATCHES));
  });

  it("fetches each block once, even if it holds many batches and the cache is minimal", async () => {
    const chain = new Chain((number) => (number + 9n) / 10n);
    const batches = new BatchReader(CONTRACT, { reader: chain, crypto, prover }, 1);
    const { places } = await batches.pathTo(chain.latest, toTheFirst, signal);
    const read = [];
    for (const place of places) read.push(await batches.read(place, signal));
    expect(read.map(({ hash, batch }) => [hash, batch.number])).to.deep.equal(
      chain.places.slice(1).map(({ hash, number }) => [hash, number]),
    );
    expect(chain.asked).to.deep.equal([4n, 3n, 2n, 1n]);
  });

  it("counts a nearly empty batch as kilobytes, so that a long history of them cannot fill the memory", async () => {
    const chain = new Chain((number) => number);
    const batches = new BatchReader(CONTRACT, { reader: chain, crypto, prover }, 10_000);
    const { places } = await batches.pathTo(chain.latest, toTheFirst, signal);
    for (const place of places) await batches.read(place, signal);
    expect(chain.asked.length).to.be.above(places.length);
  });

  it("fetches eight blocks in parallel, and none twice, when logs show which blocks hold batches", async () => {
    const chain = new Chain((number) => 100n * number);
    chain.hasLogs = true;
    const batches = new BatchReader(CONTRACT, { reader: chain, crypto, prover });
    const { places } = await batches.pathTo(chain.latest, toTheFirst, signal);
    expect(places).to.deep.equal(chain.places.slice(1));
    expect(chain.max).to.equal(8);
    expect(new Set(chain.asked).size).to.equal(chain.asked.length);
  });

  it("verifies a blob by its KZG proof, and computes the commitment only if the RPC endpoint provides none [FOLLOWER-1]", async () => {
    const claimed = new Uint8Array(32).fill(7);
    const [blob] = encodeBlobs([{ body: Uint8Array.of(1, 2, 3), claimed }]) as [Uint8Array];
    const commitment = blob.slice(0, 48);
    const other = new Uint8Array(48);
    const chain = new Chain((number) => number, [versionedHash(commitment)]);
    const jobs: string[] = [];
    const counting = {
      commit: async () => {
        jobs.push("commit");
        return commitment;
      },
      verify: async ({ proof }: SidecarBlob) => {
        jobs.push("verify");
        return proof[0] === 1;
      },
    };
    const batches = new BatchReader(CONTRACT, { reader: chain, crypto, prover: counting });
    const read = () => batches.read(chain.latest, signal).catch(({ message }: Error) => message);
    const good = new Uint8Array(48).fill(1);
    const bad = new Uint8Array(48);
    const none = "these are other blobs";

    chain.served = [{ blob, commitment, proof: good }];
    expect(await read())
      .to.have.property("blobs")
      .that.deep.equals([blob]);
    chain.served = [{ blob, commitment, proof: bad }];
    expect(await read()).to.equal(none);
    // Another commitment is another blob's, whatever it proves.
    chain.served = [{ blob, commitment: other, proof: good }];
    expect(await read()).to.equal(none);
    expect(jobs).to.deep.equal(["verify", "verify"]);
    chain.served = [{ blob }];
    expect(await read())
      .to.have.property("blobs")
      .that.deep.equals([blob]);
    expect(jobs.at(-1)).to.equal("commit");
  });
});
