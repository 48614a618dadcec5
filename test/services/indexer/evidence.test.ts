import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { MAX_HEADER_DISTANCE, isUsableFor } from "../../../services/indexer/api/queries/evidence";

describe("isUsableFor: lane headers as evidence for a message", () => {
  const SEQ = 7;
  const header = { source: "56", sourceBlock: "1", epoch: "1", acc: ZeroHash, ackSeq: "0", resAcc: ZeroHash };
  const isUsable = (toSeq: number, signatures: number): boolean =>
    isUsableFor(SEQ, {
      header: { ...header, toSeq: `${toSeq}` },
      signatures: Array.from({ length: signatures }, () => ({ signer: ZeroAddress, signature: "0x" })),
      members: Array<string>(4).fill(ZeroAddress),
    });

  it("accepts a lane header only if a quorum of validators has signed it", () => {
    expect([isUsable(SEQ, 2), isUsable(SEQ, 3)]).to.deep.equal([false, true]);
  });

  it("rejects a lane header that is more than MAX_HEADER_DISTANCE messages past the message", () => {
    const last = SEQ + MAX_HEADER_DISTANCE;
    expect([isUsable(last, 4), isUsable(last + 1, 4)]).to.deep.equal([true, false]);
  });
});
