import { expect } from "chai";
import { ZeroAddress } from "ethers";
import {
  AcknowledgmentAges,
  areUrgent,
  type WaitingAcknowledgments,
} from "../../../../relayer/cassini/deliverer/acknowledgments";

const result = { first: 1n, last: 1n, failures: 0n, payout: ZeroAddress };
const CALM: WaitingAcknowledgments = { results: [result], maxResults: 2, inFlight: 1_023n, validForMs: 3_600_000 };

describe("areUrgent", () => {
  it("lets an acknowledgment wait if nothing depends on it", () => {
    expect(areUrgent(CALM)).to.equal(false);
  });

  const reasons: Record<string, Partial<WaitingAcknowledgments>> = {
    "a message has failed": { results: [{ ...result, failures: 1n }] },
    "they fill a delivery": { results: [result, result] },
    "they cover a full delivery of messages": { results: [{ ...result, last: 256n }] },
    "the lane is half full": { inFlight: 1_024n },
    "the signer set is about to expire": { validForMs: 120_000 },
  };
  for (const [reason, change] of Object.entries(reasons)) {
    it(`does not let acknowledgments wait if ${reason}`, () => {
      expect(areUrgent({ ...CALM, ...change })).to.equal(true);
    });
  }
});

describe("AcknowledgmentAges", () => {
  it("returns the time of the oldest acknowledgment, whatever arrives later or is delivered before it", () => {
    const ages = new AcknowledgmentAges();
    const times = [ages.note(0n, 1n, 10), ages.note(0n, 2n, 20), ages.note(1n, 3n, 30), ages.note(3n, 0n, 40)];
    expect(times).to.deep.equal([10, 10, 20, Infinity]);
  });
});
