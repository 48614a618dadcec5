import { takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { AbiCoder, HDNodeWallet, Mnemonic, getBytes, concat, hexlify, id, keccak256, type BlobLike } from "ethers";
import { ethers } from "hardhat";
import {
  BLOB_BYTES,
  BLOB_OPENING_TYPE,
  MAX_BLOB_BODY,
  decodeBlobs,
  encodeBlobs,
  openBlobSegment,
  pointOf,
  type BlobOpening,
} from "../../../protocol/layer2/batches/blobs";
import type { BlobKzg } from "../../../relayer/layer2/kzg/kzg";
import { mined } from "../../../sdk/chain/mined";
import { player, segmentOf } from "../../support/layer2/ledger";
import { Random } from "../../support/random";
import {
  Layer2,
  PARAMS,
  blobTransaction,
  bodyOf,
  commit,
  deployRollupFrom,
  hashOf,
  structOf,
  type RollupFixture,
} from "../../support/layer2/rollup";
import { sharedKzg } from "../../support/layer2/sharedKzg";

const PHRASE = "test test test test test test test test test test test junk";
/** The first segment of the second blob. */
const AT = 64;
const random = new Random(7);
const segment = (length: number) => ({ body: random.bytes(length), claimed: random.bytes(32) });

describe("encodeBlobs and decodeBlobs", () => {
  it("round-trip batch segments, with 64 segments per blob", () => {
    const segments = [0, 1, 28, 29, 30, MAX_BLOB_BODY, ...Array.from({ length: 59 }, (_, i) => 31 * i)].map(segment);
    const blobs = encodeBlobs(segments);
    expect(blobs.map(({ length }) => length)).to.deep.equal([BLOB_BYTES, BLOB_BYTES]);
    const last = random.bytes(32);
    const expected = segments.map((each, i) => (i === 64 ? { ...each, claimed: last } : each));
    expect(decodeBlobs(blobs, 65, last)).to.deep.equal(expected);
  });

  it("ignore the top byte of each field element and the padding after a segment's body when decoding", () => {
    const segments = [segment(40), segment(50)];
    const [blob] = encodeBlobs(segments);
    const noisy = blob!.slice();
    for (let element = 0; element < 4_096; element++) noisy[32 * element] = random.below(256);
    for (let at = 32 * 5; at < 32 * 64; at++) noisy[at] = random.below(256);
    expect(decodeBlobs([noisy], 2, segments[1]!.claimed)).to.deep.equal(segments);
  });

  it("decode a segment as empty if its declared length exceeds its slot in the blob", () => {
    const [blob] = encodeBlobs([segment(40)]);
    const length = MAX_BLOB_BODY + 1;
    blob!.set([length >> 8, length & 255], 1);
    const last = random.bytes(32);
    expect(decodeBlobs([blob!], 1, last)).to.deep.equal([{ body: new Uint8Array(), claimed: last }]);
  });

  it("throw RangeError when encoding no segments or a segment that is too long", () => {
    expect(() => encodeBlobs([])).to.throw(RangeError);
    expect(() => encodeBlobs([segment(MAX_BLOB_BODY + 1)])).to.throw(RangeError);
  });
});

describe("Rollup: batches posted in blobs", () => {
  let kzg: BlobKzg;
  let fixture: RollupFixture;
  let layer2: Layer2;
  let posted: Awaited<ReturnType<Layer2["postBlobs"]>>;
  let opening: BlobOpening;

  // Proofs take a second each, so all tests share one batch of two blobs, in which the first segment of the second blob
  // is false.
  before(async () => {
    kzg = sharedKzg();
    const seed = HDNodeWallet.fromMnemonic(Mnemonic.fromPhrase(PHRASE), "m/44'/60'/0'/0");
    const wallets = Array.from({ length: 5 }, (_, i) => seed.deriveChild(i).connect(ethers.provider));
    fixture = await deployRollupFrom(wallets);
    layer2 = new Layer2(fixture);
    await layer2.deposit(0, 1_000n);
    await layer2.deposit(1, 1_000n);
    const transfer = { kind: "Transfer", from: 2, to: 4, amount: 7n } as const;
    const idle = Array.from({ length: AT - 1 }, () => Uint8Array.of(0));
    const deposits = bodyOf(layer2, 2);
    const signature = layer2.sign(player(0).key, transfer, 0n, layer2.after(deposits));
    const bodies = [deposits, ...idle, segmentOf(0, [transfer, signature])];
    const draft = await layer2.draft([...bodies, Uint8Array.of(0)]);
    posted = await layer2.postBlobs(Layer2.lie(draft, AT), fixture.sequencer, kzg);
    opening = openBlobSegment(kzg, posted.blobs, AT);
  });

  const encoded = (of: BlobOpening): string => {
    const slot = ({ commitment, values, proofs }: BlobOpening["shown"]) => [commitment, values, proofs];
    const value = [of.versionedHashes, slot(of.before), slot(of.shown)];
    return AbiCoder.defaultAbiCoder().encode([BLOB_OPENING_TYPE], [value]);
  };

  const stateBefore = (): string => hexlify(posted.segments[AT - 1]!.claimed);

  const open = (of: BlobOpening, change: Partial<{ at: number; data: string; before: string }> = {}) =>
    fixture.blobSegments.open(
      change.data ?? posted.batch.data,
      posted.segments.length,
      change.at ?? AT,
      change.before ?? stateBefore(),
      hexlify(posted.segments.at(-1)!.claimed),
      encoded(of),
    );

  it("reverts with SegmentsOutOfRange for no blobs, no segments or more than 64 segments per blob", async () => {
    const { rollup, sequencer } = fixture;
    const draft = await layer2.draft([Uint8Array.of(0)]);
    const claim = layer2.claimOf(draft);
    await expect(rollup.connect(sequencer).postBlobs(claim, 1))
      .to.be.revertedWithCustomError(rollup, "SegmentsOutOfRange")
      .withArgs(1, 0);
    // No segment is read, whatever the blobs contain.
    const [blob] = posted.sidecars;
    const post = (segments: number, blobs: number) =>
      rollup
        .connect(sequencer)
        .postBlobs(claim, segments, blobTransaction(Array.from({ length: blobs }, () => blob as BlobLike)));
    for (const [segments, blobs] of [
      [0, 1],
      [65, 1],
      [129, 2],
    ] as const) {
      await expect(post(segments, blobs))
        .to.be.revertedWithCustomError(rollup, "SegmentsOutOfRange")
        .withArgs(segments, 64 * blobs);
    }
    const before = await takeSnapshot();
    for (const blobs of [1, 2]) {
      const sent = await post(64 * blobs, blobs);
      const receipt = await mined(sent);
      const { timestamp } = (await ethers.provider.getBlock(receipt.blockNumber))!;
      const { state, time, queueTime } = draft;
      const batch = {
        number: posted.batch.number + 1n,
        parent: posted.hash,
        state: structOf(state),
        time,
        queueTime,
        postedAt: BigInt(timestamp),
        blockNumber: BigInt(receipt.blockNumber),
        poster: await sequencer.getAddress(),
        mode: 1,
        segments: 64 * blobs,
        data: keccak256(concat(Array.from({ length: blobs }, () => opening.versionedHashes[0]!))),
      };
      await expect(sent).to.emit(rollup, "BatchPosted").withArgs(batch.number, hashOf(batch));
      await before.restore();
    }
  });

  it("posts blobs from which decodeBlobs recovers every segment of the batch", () => {
    const last = getBytes(posted.segments.at(-1)!.claimed);
    const read = decodeBlobs(posted.blobs, posted.segments.length, last);
    expect(read).to.deep.equal(posted.segments.map(({ body, claimed }) => ({ body, claimed })));
  });

  it("reads a segment from the blobs given valid KZG proofs, and reverts if the blob hashes, previous state or field elements are wrong", async () => {
    const [body, claimed] = await open(opening);
    expect([body, claimed]).to.deep.equal([hexlify(posted.segments[AT]!.body), hexlify(posted.segments[AT]!.claimed)]);

    const { blobSegments } = fixture;
    const { shown, versionedHashes } = opening;
    const swapped = { ...opening, versionedHashes: [...versionedHashes].reverse() };
    await expect(open(swapped))
      .to.be.revertedWithCustomError(blobSegments, "WrongSegments")
      .withArgs(keccak256(concat(swapped.versionedHashes)), posted.batch.data);
    const other = id("another state");
    await expect(open(opening, { before: other }))
      .to.be.revertedWithCustomError(blobSegments, "WrongSegment")
      .withArgs(AT - 1, other, stateBefore());
    // A proof covers one element of one blob.
    await expect(open({ ...opening, before: shown }))
      .to.be.revertedWithCustomError(blobSegments, "WrongElement")
      .withArgs(AT - 1, 0);
    const values = shown.values.map((value, i) =>
      i === 2 ? Uint8Array.from([...value.subarray(0, 31), value[31]! ^ 1]) : value,
    );
    await expect(open({ ...opening, shown: { ...shown, values } }))
      .to.be.revertedWithCustomError(blobSegments, "WrongElement")
      .withArgs(AT, 2);
    await expect(open(opening, { at: AT - 1 }))
      .to.be.revertedWithCustomError(blobSegments, "WrongElement")
      .withArgs(AT - 2, 0);
  });

  it("reads a batch's only segment as empty if its declared length exceeds the space that a blob has for one segment", async () => {
    const [blob] = encodeBlobs([segment(40)]);
    const length = MAX_BLOB_BODY + 1;
    blob!.set([length >> 8, length & 255], 1);
    const only = openBlobSegment(kzg, [blob!], 0);
    const data = keccak256(concat(only.versionedHashes));
    const last = id("the state that the batch claims");
    const found = await fixture.blobSegments.open(data, 1, 0, ethers.ZeroHash, last, encoded(only));
    expect([...found]).to.deep.equal(["0x", last]);
  });

  for (const elements of [31, 64]) {
    it(`reads a segment whose body ends with the last byte of its ${elements} field elements`, async () => {
      const length = MAX_BLOB_BODY - 31 * (64 - elements);
      const element = concat([Uint8Array.of(0, length >> 8, length & 255), new Uint8Array(29).fill(0xab)]);
      // A blob of equal elements has the same proof at every point, so one proof is enough.
      const blob = getBytes(concat(Array.from({ length: BLOB_BYTES / 32 }, () => element)));
      const proven = kzg.prove(blob, pointOf(0));
      const only = openBlobSegment({ ...kzg, prove: () => proven }, [blob], 0);
      expect(only.shown.values).to.have.length(elements);

      const data = keccak256(concat(only.versionedHashes));
      const last = random.bytes(32);
      const found = await fixture.blobSegments.open(data, 1, 0, ethers.ZeroHash, last, encoded(only));
      const [expected] = decodeBlobs([blob], 1, last);
      expect(found.body).to.equal(hexlify(expected!.body));
    });
  }

  it("reverts with WrongElementCount unless a segment's proof covers every field element that its body occupies", async () => {
    const { blobSegments } = fixture;
    // Two elements hold the head and 28 bytes of the body.
    const openWithTwo = (shown: ReturnType<typeof segment>) => {
      const [blob] = encodeBlobs([shown]) as [Uint8Array];
      const commitment = kzg.blobToKzgCommitment(blob);
      const elements = [0, 1].map((index) => kzg.prove(blob, pointOf(index)));
      const values = elements.map(({ value }) => value);
      const proofs = getBytes(concat(elements.map(({ proof }) => proof)));
      const versionedHashes = [kzg.versionedHash(commitment)];
      const only = { versionedHashes, before: opening.before, shown: { commitment, values, proofs } };
      return blobSegments.open(keccak256(concat(versionedHashes)), 1, 0, ethers.ZeroHash, shown.claimed, encoded(only));
    };
    const fitting = segment(28);
    expect((await openWithTwo(fitting)).body).to.equal(hexlify(fitting.body));
    for (const [length, needed] of [
      [29, 3],
      [MAX_BLOB_BODY, 64],
    ] as const) {
      await expect(openWithTwo(segment(length)))
        .to.be.revertedWithCustomError(blobSegments, "WrongElementCount")
        .withArgs(2, needed);
    }
  });

  it("reverts with WrongElementCount if a segment's proof has too few or too many field elements, or truncated KZG data", async () => {
    const { blobSegments } = fixture;
    const { shown } = opening;
    const part = (count: number) => ({
      ...shown,
      values: shown.values.slice(0, count),
      proofs: shown.proofs.slice(0, 48 * count),
    });
    const rejected = (of: BlobOpening["shown"], given: number, expected: number) =>
      expect(open({ ...opening, shown: of }))
        .to.be.revertedWithCustomError(blobSegments, "WrongElementCount")
        .withArgs(given, expected);
    await rejected(part(1), 1, 2);
    await rejected(part(3), 3, 4);
    await rejected(
      { ...shown, values: Array<Uint8Array>(65).fill(shown.values[0]!), proofs: new Uint8Array(48 * 65) },
      65,
      64,
    );
    await rejected({ ...shown, proofs: shown.proofs.slice(48) }, 3, 4);
    await rejected({ ...shown, commitment: shown.commitment.slice(1) }, 0, 1);
  });

  it("rolls back an invalid batch on a fraud proof that reads the segment from the blobs", async () => {
    const { rollup, sequencer, prover } = fixture;
    const proof = { ...layer2.proofOf(posted, AT, await prover.getAddress()), opening: encoded(opening) };
    await commit(fixture, posted, AT);
    const receipt = await mined(rollup.connect(prover).proveFraud(proof));
    const logs = receipt.logs.map((log) => rollup.interface.parseLog(log)!);
    expect(logs.map(({ name, args }) => [name, ...args])).to.deep.equal([
      ["FraudProven", 2n, posted.hash, await sequencer.getAddress(), await prover.getAddress(), PARAMS.bond / 2n],
    ]);
    expect(await rollup.isProvenInvalid(posted.hash)).to.equal(true);
    expect((await rollup.head()).number).to.equal(1n);
  });
});
