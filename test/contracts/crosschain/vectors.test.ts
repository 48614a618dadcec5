import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import * as fc from "fast-check";
import { N, concat, dataLength, dataSlice, getAddress, hexlify, id, keccak256, toBeHex } from "ethers";
import { decodeDelivery, encodeDelivery, type Delivery } from "../../../protocol/crosschain/delivery";
import { encodeResult, extendAll, messageSeed, resultLeaf, resultSeed } from "../../../protocol/crosschain/hashChain";
import { headerDigest, recoverSigner, rotationDigest } from "../../../protocol/crosschain/header";
import {
  MESSAGE_OVERHEAD_BYTES,
  decodeMessage,
  encodeMessage,
  interoperableAddress,
  messageId,
  messageIdSeq,
  messageLeaf,
  parseInteroperableAddress,
  type Message,
} from "../../../protocol/crosschain/message";
import type { CrosschainVectorsMock } from "../../../typechain-types";
import { deploy, signDigest, signerWallets } from "../../support/contracts/crosschain";
import { scaled } from "../../support/operationCount";

const FILE = join(__dirname, "../../vectors/qcp.json");
const SEED = 20_250_611;
const U64 = (1n << 64n) - 1n;

/** Inputs as strings, so that JSON preserves them, with their encodings and hashes. */
interface Vectors {
  readonly messages: readonly (Record<keyof Message, string> & { packed: string; leaf: string })[];
  readonly malformedMessages: readonly string[];
  readonly ids: readonly Record<"sourceChainId" | "targetChainId" | "sourceGateway" | "seq" | "id", string>[];
  readonly lanes: readonly Record<
    "sourceChainId" | "sourceGateway" | "targetChainId" | "targetGateway" | "messageSeed" | "resultSeed",
    string
  >[];
  readonly chains: readonly { acc: string; leaves: readonly string[]; extended: string }[];
  readonly results: readonly Record<"first" | "last" | "failures" | "payout" | "leaf", string>[];
  readonly addresses: readonly Record<"chainId" | "account" | "encoded", string>[];
  readonly headers: readonly Record<
    "source" | "sourceBlock" | "epoch" | "toSeq" | "acc" | "ackSeq" | "resAcc" | "chainId" | "gateway" | "digest",
    string
  >[];
  readonly rotations: readonly {
    epoch: string;
    validUntil: string;
    signers: readonly string[];
    chainId: string;
    gateway: string;
    digest: string;
  }[];
  readonly signatures: readonly Record<"digest" | "signature" | "signer", string>[];
}

const u64 = fc.oneof(fc.constantFrom(0n, 1n, 56n, 97n, U64), fc.bigInt({ min: 0n, max: U64 }));
const bytesOf = (length: number): fc.Arbitrary<string> =>
  fc.uint8Array({ minLength: length, maxLength: length }).map((bytes) => hexlify(bytes));
const account = fc
  .oneof(bytesOf(20), fc.constantFrom(`0x${"00".repeat(20)}`, `0x${"ff".repeat(20)}`))
  .map((address) => getAddress(address));
const word = fc.oneof(bytesOf(32), fc.constantFrom(`0x${"00".repeat(32)}`, `0x${"ff".repeat(32)}`));
const payload = fc.uint8Array({ maxLength: 100 }).map((bytes) => hexlify(bytes));
const message: fc.Arbitrary<Message> = fc.record({
  seq: u64,
  sender: account,
  recipient: account,
  gasLimit: fc.bigInt({ min: 0n, max: (1n << 32n) - 1n }),
  deadline: fc.oneof(fc.constant(0n), fc.bigInt({ min: 0n, max: (1n << 40n) - 1n })),
  reclaimable: fc.boolean(),
  payload,
});
const lane = fc.record({ sourceChainId: u64, sourceGateway: account, targetChainId: u64, targetGateway: account });
const result = fc.record({
  first: u64,
  last: u64,
  failures: word.map((value) => BigInt(value)),
  payout: account,
});
const header = fc.record({
  source: u64,
  sourceBlock: u64,
  epoch: u64,
  toSeq: u64,
  acc: word,
  ackSeq: u64,
  resAcc: word,
});
const rotation = fc.record({ epoch: u64, validUntil: u64, signers: fc.array(account, { maxLength: 21 }) });
const target = fc.record({ chainId: u64, gateway: account });

const sample = <Value>(arbitrary: fc.Arbitrary<Value>, count = 12): Promise<Value[]> =>
  fc.sample(arbitrary, { numRuns: count, seed: SEED });
const strings = <Value extends object>(value: Value): Record<keyof Value, string> =>
  Object.fromEntries(Object.entries(value).map(([key, part]) => [key, String(part)])) as Record<keyof Value, string>;

/**
 * The vectors that `protocol/` computes. They are stored in a file, so that a change of a format becomes visible in the
 * diff.
 */
async function generate(): Promise<Vectors> {
  return {
    messages: (await sample(message)).map((value) => ({
      ...strings(value),
      packed: encodeMessage(value),
      leaf: messageLeaf(value),
    })),
    malformedMessages: [
      "0x",
      `0x${"00".repeat(57)}`,
      `0x${"00".repeat(57)}02`,
      `0x${"00".repeat(57)}ff1234`,
      `0x${"ff".repeat(58)}`,
    ],
    ids: (await sample(fc.record({ sourceChainId: u64, targetChainId: u64, sourceGateway: account, seq: u64 }))).map(
      (parts) => ({
        ...strings(parts),
        id: messageId(parts),
      }),
    ),
    lanes: (await sample(lane)).map((ends) => ({
      ...strings(ends),
      messageSeed: messageSeed(ends),
      resultSeed: resultSeed(ends),
    })),
    chains: (await sample(fc.record({ acc: word, leaves: fc.array(word, { maxLength: 5 }) }))).map(
      ({ acc, leaves }) => ({
        acc,
        leaves,
        extended: extendAll(acc, leaves),
      }),
    ),
    results: (await sample(result)).map((record) => ({ ...strings(record), leaf: resultLeaf(record) })),
    addresses: (await sample(fc.record({ chainId: u64, account }))).map((parts) => ({
      ...strings(parts),
      encoded: interoperableAddress(parts.chainId, parts.account),
    })),
    headers: (await sample(fc.tuple(header, target))).map(([value, to]) => ({
      ...strings(value),
      ...strings(to),
      digest: headerDigest(value, to),
    })),
    rotations: (await sample(fc.tuple(rotation, target))).map(([value, to]) => ({
      epoch: String(value.epoch),
      validUntil: String(value.validUntil),
      signers: value.signers,
      ...strings(to),
      digest: rotationDigest(value, to),
    })),
    signatures: signerWallets(8, "vector").map((wallet, index) => {
      const digest = id(`digest ${index}`);
      return { digest, signature: signDigest(wallet, digest), signer: wallet.address };
    }),
  };
}

function messageOf(vector: Record<keyof Message, string>): Message {
  return {
    seq: BigInt(vector.seq),
    sender: vector.sender,
    recipient: vector.recipient,
    gasLimit: BigInt(vector.gasLimit),
    deadline: BigInt(vector.deadline),
    reclaimable: vector.reclaimable === "true",
    payload: vector.payload,
  };
}

describe("Cross-chain messaging (QCP) test vectors", () => {
  let vectors: Vectors;
  let solidity: CrosschainVectorsMock;

  before(async () => {
    if (process.env.UPDATE_VECTORS === "1") writeFileSync(FILE, `${JSON.stringify(await generate(), null, 2)}\n`);
    vectors = JSON.parse(readFileSync(FILE, "utf8")) as Vectors;
    solidity = await deploy<CrosschainVectorsMock>("CrosschainVectorsMock");
  });

  it("match the vectors that the TypeScript implementation generates", async () => {
    expect(await generate()).to.deep.equal(vectors);
  });

  it("give the same message encoding and decoding in Solidity and TypeScript", async () => {
    for (const vector of vectors.messages) {
      const value = messageOf(vector);
      expect(decodeMessage(vector.packed)).to.deep.equal(value);
      const { payload: body, ...envelope } = value;
      expect(await solidity.encodeMessage(envelope, body)).to.equal(vector.packed);
      expect(keccak256(vector.packed)).to.equal(vector.leaf);
      for (const decode of [solidity.decodeMessage, solidity.decodeMessagePlain]) {
        const [decoded, rest] = await decode(vector.packed);
        expect([...decoded, rest]).to.deep.equal([
          value.seq,
          value.sender,
          value.recipient,
          value.gasLimit,
          value.deadline,
          value.reclaimable,
          body,
        ]);
      }
    }
  });

  it("include malformed messages that the TypeScript decoder rejects with a RangeError", () => {
    for (const packed of vectors.malformedMessages) {
      expect(() => decodeMessage(packed), packed).to.throw(RangeError);
    }
  });

  it("give the same message IDs in Solidity and TypeScript", async () => {
    for (const { sourceChainId, targetChainId, sourceGateway, seq, id: expected } of vectors.ids) {
      expect(await solidity.idOf(sourceChainId, targetChainId, sourceGateway, seq)).to.equal(expected);
      expect(messageIdSeq(expected)).to.equal(BigInt(seq));
      const tag = BigInt(sourceGateway) & U64;
      expect([...(await solidity.idParts(expected))]).to.deep.equal([
        BigInt(sourceChainId),
        BigInt(targetChainId),
        tag,
        BigInt(seq),
      ]);
    }
  });

  it("give the same initial hash chain values for a lane in Solidity and TypeScript", async () => {
    for (const ends of vectors.lanes) {
      const parts = [ends.sourceChainId, ends.sourceGateway, ends.targetChainId, ends.targetGateway] as const;
      expect(await solidity.messageSeed(...parts)).to.equal(ends.messageSeed);
      expect(await solidity.resultSeed(...parts)).to.equal(ends.resultSeed);
    }
  });

  it("give the same hash chain heads in Solidity and TypeScript", async () => {
    for (const { acc, leaves, extended } of vectors.chains) {
      expect(await solidity.extendAll(acc, concat(leaves))).to.equal(extended);
    }
  });

  it("give the same acknowledgment hashes in Solidity and TypeScript", async () => {
    for (const { first, last, failures, payout, leaf } of vectors.results) {
      expect(await solidity.resultLeaf(first, last, failures, payout)).to.equal(leaf);
      const record = { first: BigInt(first), last: BigInt(last), failures: BigInt(failures), payout };
      expect(dataLength(encodeResult(record))).to.equal(68);
    }
  });

  it("give the same ERC-7930 address encoding in Solidity and TypeScript", async () => {
    for (const { chainId, account: of, encoded } of vectors.addresses) {
      expect(await solidity.formatAddress(chainId, of)).to.equal(encoded);
      expect(parseInteroperableAddress(encoded)).to.deep.equal({ chainId: BigInt(chainId), account: of });
      expect(() => parseInteroperableAddress(`${encoded}00`)).to.throw(RangeError);
    }
  });

  it("parse as ERC-7930 addresses the same way as in OpenZeppelin's parser, except that trailing bytes are rejected", async () => {
    const example = vectors.addresses[0]?.encoded as string;
    const changed = Array.from({ length: dataLength(example) }, (_, index) => {
      const before = example.slice(0, 2 + 2 * index);
      const after = example.slice(4 + 2 * index);
      return ["00", "01", "14", "21", "ff"].map((byte) => `${before}${byte}${after}`);
    });
    const cut = Array.from({ length: dataLength(example) }, (_, length) => dataSlice(example, 0, length));
    const longest = concat(["0x0001000020", `0x${"ff".repeat(32)}`, "0x14", `0x${"ab".repeat(20)}`]);
    const all = [
      ...vectors.addresses.map(({ encoded }) => encoded),
      ...changed.flat(),
      ...cut,
      longest,
      `${longest}00`,
    ];
    for (const encoded of all) {
      expect(await solidity.parseAddress(encoded), encoded).to.deep.equal(await solidity.parseAddressPlain(encoded));
    }
  });

  it("give the same lane header digests in Solidity and TypeScript", async () => {
    for (const { chainId, gateway, digest, ...fields } of vectors.headers) {
      expect(await solidity.headerDigest(fields, chainId, gateway)).to.equal(digest);
    }
  });

  it("give the same signer rotation digests in Solidity and TypeScript", async () => {
    for (const { chainId, gateway, digest, epoch, validUntil, signers } of vectors.rotations) {
      expect(await solidity.rotationDigest({ epoch, validUntil, signers: [...signers] }, chainId, gateway)).to.equal(
        digest,
      );
    }
  });

  it("recover the same signer from a signature in Solidity and TypeScript", async () => {
    for (const { digest, signature, signer } of vectors.signatures) {
      expect(recoverSigner(digest, signature)).to.equal(signer);
      expect(await solidity.recover(digest, signature)).to.equal(signer);
    }
  });
});

describe("Cross-chain libraries: inline assembly", () => {
  let mock: CrosschainVectorsMock;
  const options = { seed: SEED, numRuns: scaled(20, 60) };

  before(async () => {
    mock = await deploy<CrosschainVectorsMock>("CrosschainVectorsMock");
  });

  it("decodes messages the same way as the plain Solidity reference", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: MESSAGE_OVERHEAD_BYTES, maxLength: 200 }), async (bytes) => {
        expect(await mock.decodeMessage(bytes)).to.deep.equal(await mock.decodeMessagePlain(bytes));
      }),
      options,
    );
  });

  it("recovers signers from valid and invalid signatures the same way as the plain Solidity reference", async () => {
    const wallet = signerWallets(1, "twin")[0]!;
    const good = word.map((digest) => ({ digest, signature: signDigest(wallet, digest) }));
    const broken = fc.tuple(good, fc.nat(63), fc.integer({ min: 1, max: 255 })).map(([value, at, mask]) => {
      const bytes = Buffer.from(value.signature.slice(2), "hex");
      bytes[at] = bytes[at]! ^ mask;
      return { ...value, signature: hexlify(bytes) };
    });
    const random = fc.record({ digest: word, signature: fc.tuple(word, word).map((parts) => concat(parts)) });
    const length = fc.record({ digest: word, signature: payload });
    const atBound = fc.record({
      digest: word,
      signature: fc.constantFrom(N / 2n, N / 2n + 1n).map((s) => concat([toBeHex(1n, 32), toBeHex(s, 32)])),
    });
    await fc.assert(
      fc.property(fc.oneof(good, broken, random, length, atBound), async ({ digest, signature }) => {
        expect(await mock.recover(digest, signature)).to.equal(await mock.recoverPlain(digest, signature));
      }),
      { ...options, numRuns: scaled(60, 150) },
    );
  });

  it("checks valid, wrong, missing and extra signatures of a signer set the same way as the plain Solidity reference", async () => {
    const wallets = signerWallets(7, "set");
    const pointer = await mock.storeSigners.staticCall(wallets.map((wallet) => wallet.address));
    await mock.storeSigners(wallets.map((wallet) => wallet.address));
    const digest = id("signed");
    const good = wallets.map((wallet) => signDigest(wallet, digest));
    const stranger = signDigest(signerWallets(1, "stranger")[0]!, digest);
    const faults = [stranger, concat([toBeHex(1n, 32), toBeHex((1n << 256n) - 1n, 32)]), `0x${"00".repeat(64)}`];
    const one = fc.record({
      bits: fc.nat(127),
      // Mostly valid: at most one signature is by another key, and their number is off by at most one.
      fault: fc.option(fc.record({ at: fc.nat(6), which: fc.nat(2) })),
      missing: fc.constantFrom(0, 0, 0, 1),
      surplus: fc.constantFrom(0, 0, 0, 1),
    });
    await fc.assert(
      fc.property(one, async ({ bits, fault, missing, surplus }) => {
        const signatures = good.filter((_, index) => (bits >> index) & 1);
        if (fault !== null && fault.at < signatures.length) signatures[fault.at] = faults[fault.which]!;
        if (missing === 1) signatures.pop();
        if (surplus === 1) signatures.push(stranger);
        const given = [pointer, bits, digest, concat(signatures)] as const;
        expect(await mock.checkSignatures(...given)).to.deep.equal(await mock.checkSignaturesPlain(...given));
      }),
      { ...options, numRuns: scaled(80, 200) },
    );
  });

  it("formats ERC-7930 addresses the same way as the plain Solidity reference, for chain IDs of every length", async () => {
    const chainIds = Array.from({ length: 65 }, (_, bits) => (1n << BigInt(bits)) - 1n).flatMap((max) => [
      max,
      max + 1n,
    ]);
    for (const chainId of chainIds.filter((value) => value <= U64)) {
      const of = getAddress(toBeHex(chainId * 31n + 7n, 20));
      expect(await mock.formatAddress(chainId, of)).to.equal(await mock.formatAddressPlain(chainId, of));
    }
  });

  it("hashes acknowledgments the same way as the plain Solidity reference", async () => {
    await fc.assert(
      fc.property(result, async ({ first, last, failures, payout }) => {
        const leaf = await mock.resultLeaf(first, last, failures, payout);
        expect(leaf).to.equal(await mock.resultLeafPlain(first, last, failures, payout));
      }),
      options,
    );
  });

  it("computes the same header digest from a packed delivery as from the header struct", async () => {
    await fc.assert(
      fc.property(header, target, word, async (value, to, junk) => {
        const packed = encodeDelivery({
          header: value,
          payout: to.gateway,
          signers: 7n,
          signatures: junk,
          accBefore: junk,
          messages: [],
          messagesAfter: [],
          results: [],
          resultsAfter: [],
        });
        const digest = await mock.packedHeaderDigest(packed, to.chainId, to.gateway);
        expect(digest).to.equal(await mock.headerDigest(value, to.chainId, to.gateway));
      }),
      options,
    );
  });

  it("round-trips a delivery through the TypeScript encoder and decoder, which throws if a byte is missing or added", async () => {
    const parts = fc.record({
      header,
      payout: account,
      signers: fc.bigInt({ min: 0n, max: (1n << 21n) - 1n }),
      accBefore: word,
      bodies: fc.array(payload, { maxLength: 4 }),
      messagesAfter: fc.array(word, { maxLength: 3 }),
      results: fc.array(result, { maxLength: 3 }),
      resultsAfter: fc.array(word, { maxLength: 3 }),
    });
    await fc.assert(
      fc.property(parts, ({ bodies, header: head, ...rest }) => {
        const bits = [...rest.signers.toString(2)].filter((bit) => bit === "1").length;
        const messagesAfter = bodies.length === 0 ? [] : rest.messagesAfter;
        const delivery: Delivery = {
          header: { ...head, toSeq: BigInt(bodies.length + messagesAfter.length) },
          payout: rest.payout,
          signers: rest.signers,
          signatures: `0x${"5a".repeat(64 * bits)}`,
          accBefore: rest.accBefore,
          messages: bodies.map((body, index) =>
            encodeMessage({
              seq: BigInt(index) + 1n,
              sender: rest.payout,
              recipient: rest.payout,
              gasLimit: 0n,
              deadline: 0n,
              reclaimable: false,
              payload: body,
            }),
          ),
          messagesAfter,
          results: rest.results,
          resultsAfter: rest.resultsAfter,
        };
        const packed = encodeDelivery(delivery);
        expect(decodeDelivery(packed)).to.deep.equal(delivery);
        expect(() => decodeDelivery(dataSlice(packed, 0, dataLength(packed) - 1))).to.throw(RangeError);
        expect(() => decodeDelivery(concat([packed, "0x00"]))).to.throw(RangeError);
      }),
      options,
    );
  });

  it("stores and loads signer sets of 0 to 21 signers, and loads an empty set from an address without code", async () => {
    for (let size = 0; size <= 21; size++) {
      const signers = signerWallets(size, `size ${size}`).map((wallet) => wallet.address);
      const pointer = await mock.storeSigners.staticCall(signers);
      await mock.storeSigners(signers);
      expect(await mock.loadSigners(pointer)).to.deep.equal(signers);
    }
    expect(await mock.loadSigners(getAddress(toBeHex(0xdead, 20)))).to.deep.equal([]);
  });

  it("reverts with FailedDeployment if there is too little gas to store a signer set", async () => {
    const signers = signerWallets(21, "gas").map((wallet) => wallet.address);
    const outcomes = { stored: 0, failed: 0 };
    for (let gasLimit = 60_000; gasLimit <= 600_000; gasLimit += scaled(12_000, 4_000)) {
      try {
        await mock.storeSigners.staticCall(signers, { gasLimit });
        outcomes.stored++;
      } catch (error) {
        const { data } = error as { readonly data?: string };
        if (data === id("FailedDeployment()").slice(0, 10)) outcomes.failed++;
      }
    }
    expect(outcomes.stored).to.be.greaterThan(0);
    expect(outcomes.failed).to.be.greaterThan(0);
  });

  it("builds the same calldata for a recipient as abi.encodeCall", async () => {
    const sources = [0n, 1n, 255n, 256n, (1n << 32n) - 1n, (1n << 48n) - 1n, 1n << 48n, U64];
    await fc.assert(
      fc.property(
        fc.oneof(u64, fc.constantFrom(...sources)),
        fc.array(fc.tuple(word, message), { minLength: 1, maxLength: 6 }),
        async (source, calls) => {
          const ids = calls.map(([receiveId]) => receiveId);
          const packed = calls.map(([, value]) => encodeMessage(value));
          expect(await mock.buildCalls(source, ids, packed)).to.deep.equal(
            await mock.buildCallsPlain(source, ids, packed),
          );
        },
      ),
      options,
    );
  });
});
