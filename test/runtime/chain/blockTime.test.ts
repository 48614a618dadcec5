import { expect } from "chai";
import { BlockTime, resubmissionMsOn, turnMsOn } from "../../../runtime/chain/blockTime";

const LIVE = 56n;
const LOCAL = 31_337n;
const POLL_MS = 100;

/** What passes between two reads: milliseconds on the clock, blocks, and seconds of the chain's time. */
type Span = readonly [milliseconds: number, blocks: number, seconds: number];

function measured(chainId: bigint, spans: readonly Span[]): number {
  let now = 0;
  let block = { number: 1_000n, timestamp: 1_700_000_000n };
  const blockTime = new BlockTime(chainId, { pollMs: POLL_MS, clock: { monotonic: () => now } });
  blockTime.note(block);
  for (const [milliseconds, blocks, seconds] of spans) {
    now += milliseconds;
    block = { number: block.number + BigInt(blocks), timestamp: block.timestamp + BigInt(seconds) };
    blockTime.note(block);
  }
  return blockTime.milliseconds;
}

describe("BlockTime", () => {
  const steady: Span = [24_000, 8, 24];
  const cases: readonly (readonly [string, bigint, readonly Span[], number])[] = [
    ["is the poll interval until eight seconds have passed", LIVE, [[3_000, 1, 3]], POLL_MS],
    ["measures blocks that are faster than timestamps", LIVE, [[9_000, 20, 9]], 450],
    ["measures slow blocks on a local chain", LOCAL, [steady], 3_000],
    ["ignores one stall", LIVE, [steady, steady, [600_000, 1, 600]], 3_000],
    ["is at most 15 seconds", LIVE, [[600_000, 1, 600]], 15_000],
    ["ignores a jump of the chain's time", LOCAL, [[9_000, 20, 86_400]], 450],
    ["is zero on a local chain that mines on demand", LOCAL, [[60_000, 2, 60]], 0],
    ["starts over if the chain is reset", LOCAL, [[9_000, -500, -500], steady], 3_000],
  ];
  for (const [title, chainId, spans, expected] of cases) {
    it(title, () => {
      expect(measured(chainId, spans)).to.equal(expected);
    });
  }

  it("lengthens a turn by three blocks and a resubmission by twelve", () => {
    const reader = { blockMs: 3_000 };
    expect([turnMsOn(reader, 2_000), resubmissionMsOn(reader, 10_000)]).to.deep.equal([11_000, 46_000]);
  });
});
