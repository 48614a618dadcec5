import { expect } from "chai";
import { hexlify } from "ethers";
import { DATA_MODE, encodeSegments } from "../../../../../protocol/layer2/batch";
import { ROLLUP } from "../../../../../protocol/abi/rollup";
import { decodePosting } from "../../../../../relayer/layer2/contract/rollupCalls";
import { calldataCall } from "../../../../../relayer/layer2/sequencer/posting/postingCall";
import type { ChainHead } from "../../../../../relayer/layer2/sequencer/sequencerPorts";
import { NO_HALT } from "../../../../../protocol/layer2/transition/gameClock";

const CLAIM = {
  parent: `0x${"11".repeat(32)}`,
  parentBlock: 7n,
  state: { root: `0x${"22".repeat(32)}`, nextLeaf: 3n, queue: 4n, work: 9n },
  time: 5n,
  queueTime: 6n,
};

describe("Encoding and decoding postBatch calldata", () => {
  const segments = encodeSegments([{ body: Uint8Array.of(0), claimed: new Uint8Array(32) }]);
  const call = ROLLUP.encodeFunctionData("postBatch", [CLAIM, segments]);

  it("decodes calldata with missing padding or trailing bytes, which the contract also accepts", () => {
    const padding = 2 * (32 - segments.length);
    const short = call.slice(0, -padding);
    for (const input of [call, short, `${call}ff`]) {
      const read = decodePosting(input);
      expect(read?.mode).to.equal(DATA_MODE.Calldata);
      expect(hexlify(read?.segments ?? "0x")).to.equal(hexlify(segments));
      expect(read?.claim.parentBlock).to.equal(7n);
    }
  });

  it("encodes the same bytes as ethers for segments of any length", () => {
    const hash = new Uint8Array(32).fill(0x22);
    const header = { number: 1n, time: 5n, queueTime: 6n, movesHalt: NO_HALT, entries: [] };
    const state = { root: hash, nextLeaf: 3, queue: 4n, work: 9n, hash };
    const parent = { hash: new Uint8Array(32).fill(0x11), blockNumber: 7n } as ChainHead;
    for (const length of [1, 29, 30, 31, 6_000]) {
      const posted = [{ body: new Uint8Array(length).fill(length), claimed: hash }];
      const batch = { header, state, segments: posted, results: [], transactions: 1 };
      const written = calldataCall(batch, parent);
      expect(written).to.equal(ROLLUP.encodeFunctionData("postBatch", [CLAIM, encodeSegments(posted)]));
      expect(decodePosting(written)?.segments).to.deep.equal(encodeSegments(posted));
    }
  });

  it("returns undefined if the segments' offset or length points beyond the calldata, as the contract would revert", () => {
    const at = 10 + 8 * 64;
    const withWord = (from: number, word: bigint): string =>
      call.slice(0, from) + word.toString(16).padStart(64, "0") + call.slice(from + 64);
    const rest = BigInt(call.length - at - 2 * 64) / 2n;
    expect(decodePosting(withWord(at + 64, rest))?.segments).to.have.length(Number(rest));
    for (const word of [rest + 1n, 2n ** 64n, 2n ** 256n - 1n]) {
      expect(decodePosting(withWord(at + 64, word))).to.equal(undefined);
      expect(decodePosting(withWord(at, word + 288n))).to.equal(undefined);
    }
  });

  it("returns undefined for truncated calldata or a call to another function", () => {
    expect(decodePosting(call.slice(0, 10 + 64))).to.equal(undefined);
    expect(decodePosting(ROLLUP.encodeFunctionData("commitProof", [CLAIM.parent]))).to.equal(undefined);
  });
});
