import { expect } from "chai";
import * as fc from "fast-check";
import { ZeroHash, dataLength, id } from "ethers";
import { MAX_BATCH, encodeMessage } from "../../../../protocol/crosschain/message";
import { quorumOf } from "../../../../protocol/crosschain/quorum";
import {
  DEFAULT_LIMITS,
  batchesOf,
  bringsForward,
  deliveryOf,
  provenHeaders,
  turnOf,
  type Backlog,
} from "../../../../relayer/cassini/deliverer/deliveryPlan";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import type { AttestedHeader } from "../../../../relayer/store/repositories/attestationRepository";
import { RECIPIENT } from "../support/fakeChain";
import { epochOf } from "../../../support/scenes/operators";
import { operationCount } from "../../../support/operationCount";

const { signers: SET } = epochOf(1n, ["a", "b", "c", "d"]);
const SETS = new Map([[1n, SET]]);

function attested(sourceBlock: bigint, toSeq: bigint, signatures: number, ackSeq = 0n, epoch = 1n): AttestedHeader {
  const header = { source: 1n, sourceBlock, epoch, toSeq, acc: id(`${toSeq}`), ackSeq, resAcc: id(`${ackSeq}`) };
  const signed = SET.slice(0, signatures).map((signer) => [signer, `0x${"11".repeat(64)}`] as const);
  return { header, digest: id(`${sourceBlock}`), signatures: new Map(signed) };
}

interface Waiting {
  readonly messages?: number;
  readonly results?: number;
  /** Size of the first message's payload; the others are empty. */
  readonly payloadBytes?: number;
  readonly gasLimit?: bigint;
  readonly othersGas?: bigint;
  readonly perRecord?: bigint;
  readonly signers?: number;
  readonly resultsOlder?: boolean;
}

function backlog(waiting: Waiting): Backlog {
  const { messages = 0, results = 0, payloadBytes = 0, gasLimit = 20_000n, perRecord = 1n, signers = 4 } = waiting;
  const envelope = { sender: RECIPIENT, recipient: RECIPIENT, deadline: 0n, reclaimable: false };
  const packed = (seq: bigint): string =>
    seq === 1n
      ? encodeMessage({ ...envelope, seq, gasLimit, payload: `0x${"ff".repeat(payloadBytes)}` })
      : encodeMessage({ ...envelope, seq, gasLimit: waiting.othersGas ?? 20_000n, payload: "0x" });
  const [header] = provenHeaders({ inSeq: 0n, ackSeq: 0n }, [attested(9n, BigInt(messages) + 1n, 4)], SETS);
  if (header === undefined) throw new Error("no quorum");
  const signatures = `0x${"11".repeat(64 * quorumOf(signers))}`;
  return {
    proven: { ...header, proof: { signers: (1n << BigInt(quorumOf(signers))) - 1n, signatures } },
    accBefore: ZeroHash,
    leaves: Array.from({ length: messages }, () => ZeroHash),
    messages: Array.from({ length: Math.min(messages, MAX_BATCH) }, (_, index) => ({
      packed: packed(BigInt(index) + 1n),
      block: 5n,
    })),
    results: Array.from({ length: results }, (_, index) => {
      const first = BigInt(index) * perRecord + 1n;
      const last = first + perRecord - 1n;
      return { first, last, failures: 0n, payout: RECIPIENT, block: waiting.resultsOlder ? 4n : 6n };
    }),
  };
}

const batches = (waiting: Waiting) => batchesOf(backlog(waiting), DEFAULT_LIMITS);
const shapes = (waiting: Waiting) => batches(waiting).map(({ messages, results }) => [messages, results]);

describe("provenHeaders", () => {
  const target = { inSeq: 5n, ackSeq: 2n };

  it("returns only the lane headers that a quorum has signed, newest first", () => {
    const candidates = [attested(3n, 6n, 4, 2n), attested(8n, 9n, 2, 2n), attested(4n, 7n, 3, 2n)];
    const proven = provenHeaders(target, candidates, SETS);
    expect(proven.map(({ header, quorum }) => [header.sourceBlock, quorum])).to.deep.equal([
      [4n, "3/4"],
      [3n, "3/4"],
    ]);
  });

  it("includes exactly a quorum of signatures, even if more are available", () => {
    const [chosen] = provenHeaders(target, [attested(4n, 7n, 4, 2n)], SETS);
    expect(dataLength(chosen?.proof.signatures ?? "0x")).to.equal(3 * 64);
  });

  it("ignores lane headers of an epoch that the target gateway does not accept", () => {
    expect(provenHeaders(target, [attested(4n, 7n, 4, 2n, 2n)], SETS)).to.deep.equal([]);
  });

  it("ignores lane headers that would not advance the target gateway's state", () => {
    const stale = [attested(4n, 5n, 4, 2n), attested(5n, 4n, 4, 9n), attested(6n, 9n, 4, 1n)];
    expect(stale.map(({ header }) => bringsForward(target, header))).to.deep.equal([false, false, false]);
    expect(provenHeaders(target, stale, SETS)).to.deep.equal([]);
  });

  it("accepts a lane header that has new acknowledgments but no new messages", () => {
    expect(provenHeaders(target, [attested(4n, 5n, 4, 3n)], SETS)).to.have.length(1);
  });
});

describe("batchesOf: planning message deliveries", () => {
  it("puts at most 256 messages and 64 acknowledgments into one delivery", () => {
    expect(shapes({ messages: 300, results: 80, othersGas: 5_000n })[0]).to.deep.equal([256, 64]);
  });

  it("returns no delivery if nothing is pending", () => {
    expect(batches({})).to.deep.equal([]);
  });

  it("keeps a delivery within the target chain's gas limit per transaction", () => {
    const [batch] = batches({ messages: 256, othersGas: 200_000n });
    expect(batch?.messages).to.be.greaterThan(60).and.lessThan(84);
    expect((batch?.gas ?? 0n) <= DEFAULT_LIMITS.maxGas).to.equal(true);
  });

  it("budgets at least the target gateway's min gas for each message", () => {
    const [batch] = batchesOf(backlog({ messages: 256 }), DEFAULT_LIMITS, { minGas: 1_000_000n, failures: 0 });
    expect(batch?.messages).to.equal(15);
  });

  it("doubles the gas per message after each failed transaction, until a single message gets the max gas [CASSINI-8]", () => {
    const after = (failures: number, waiting: Waiting) =>
      batchesOf(backlog(waiting), DEFAULT_LIMITS, { minGas: 0n, failures })[0]!;
    expect(after(2, { messages: 3 }).gas).to.equal(4n * after(0, { messages: 3 }).gas);
    const full = { messages: 256, othersGas: 200_000n };
    expect(after(1, full).messages).to.be.at.most(after(0, full).messages / 2);
    for (const waiting of [full, { ...full, results: 5 }, { results: 5 }]) {
      const { messages, results, gas } = after(1_000, waiting);
      expect([messages + results, gas]).to.deep.equal([1, DEFAULT_LIMITS.maxGas]);
    }
  });

  it("delivers either a message that needs all the gas or the pending acknowledgments, whichever has waited longer", () => {
    const waiting = { messages: 1, results: 64, gasLimit: 16_220_000n };
    expect(shapes(waiting)[0]).to.deep.equal([1, 0]);
    expect(shapes({ ...waiting, resultsOlder: true })[0]).to.deep.equal([0, 64]);
  });

  it("delivers only messages or only acknowledgments, whichever have waited longer, if the backlog is too large to prove both at once", () => {
    const waiting = { messages: 2_048, results: 2_048 };
    expect(shapes(waiting)[0]).to.deep.equal([256, 0]);
    expect(shapes({ ...waiting, resultsOlder: true })[0]).to.deep.equal([0, 64]);
  });

  it("returns progressively smaller fallback deliveries, down to a single message or acknowledgment", () => {
    expect(shapes({ messages: 300, results: 80, othersGas: 5_000n })).to.deep.equal([
      [256, 64],
      [256, 0],
      [0, 64],
      [16, 0],
      [1, 0],
      [0, 1],
    ]);
  });

  // `Gateway.setLimits` allows no lane beyond these limits: 2^24 gas and 128 KB, less the overhead of a full lane.
  const maxBytes = 131_072 - (32 * 2_048 + 4_096) - 58;
  const maxGas = (payloadBytes: number): bigint =>
    ((16_777_216n - 2_500_000n - 64n * BigInt(payloadBytes)) * 63n) / 64n;

  it("always returns a non-empty delivery within the gas and size limits, for any backlog that the gateway allows [MSG-13, CASSINI-8]", async () => {
    const count = fc.oneof(fc.constantFrom(0, 1, 64, 65, 256, 257, 2_047, 2_048), fc.integer({ min: 0, max: 2_048 }));
    const waiting = fc.record({
      messages: count,
      results: count,
      payloadBytes: fc.constantFrom(0, 1, maxBytes >> 1, maxBytes),
      maxGas: fc.boolean(),
      allMaxGas: fc.boolean(),
      signers: fc.constantFrom(4, 7, 21),
      resultsOlder: fc.boolean(),
      perRecord: fc.constantFrom(1n, 8n),
    });
    await fc.assert(
      fc.property(waiting, ({ maxGas: expensive, allMaxGas, ...rest }) => {
        fc.pre(rest.messages + rest.results > 0 && BigInt(rest.results) * rest.perRecord <= 2_048n);
        const gasLimit = expensive ? maxGas(rest.payloadBytes) : 0n;
        const all = backlog({ ...rest, gasLimit, othersGas: allMaxGas ? maxGas(0) : 20_000n });
        const found = batchesOf(all, DEFAULT_LIMITS);
        expect(found).to.not.deep.equal([]);
        for (const batch of found) {
          expect(batch.messages + batch.results).to.be.greaterThan(0);
          expect(batch.gas <= DEFAULT_LIMITS.maxGas).to.equal(true);
        }
        // The smallest item of each kind is always included: either may be next.
        if (rest.messages > 0) {
          expect(found.some(({ messages, results }) => messages > 0 && results === 0)).to.equal(true);
        }
        if (rest.results > 0) {
          expect(found.some(({ messages, results }) => results > 0 && messages === 0)).to.equal(true);
        }
        const [fullest] = found;
        if (fullest === undefined) return;
        const data = GATEWAY.encodeFunctionData("deliver", [deliveryOf(all, fullest, RECIPIENT)]);
        expect(dataLength(data)).to.be.at.most(DEFAULT_LIMITS.maxBytes);
      }),
      { numRuns: operationCount(100), seed: 2_048 },
    );
  });
});

describe("turnOf: the order in which validators submit a delivery", () => {
  const turns = (inSeq: bigint): readonly number[] =>
    SET.map((operator) => turnOf("0x0102030405060708", { inSeq, ackSeq: 0n }, SET, operator));

  it("gives each validator a different position", () => {
    for (let inSeq = 0n; inSeq < 20n; inSeq++) expect([...turns(inSeq)].sort()).to.deep.equal([0, 1, 2, 3]);
  });

  it("varies the order with the lane's state, so that every validator is sometimes first", () => {
    const first = new Set(Array.from({ length: 60 }, (_, inSeq) => turns(BigInt(inSeq)).indexOf(0)));
    expect(first.size).to.equal(SET.length);
  });

  it("puts an account outside the signer set last", () => {
    expect(turnOf("0x0102030405060708", { inSeq: 0n, ackSeq: 0n }, SET, RECIPIENT)).to.equal(SET.length);
  });

  it("gives a validator with two keys the position of the key that is in the signer set", () => {
    const target = { inSeq: 3n, ackSeq: 0n };
    expect(SET.map((key) => turnOf("0x0102030405060708", target, SET, [RECIPIENT, key]))).to.deep.equal(
      SET.map((key) => turnOf("0x0102030405060708", target, SET, key)),
    );
  });
});
