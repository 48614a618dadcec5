import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { MAX_HEADER_DISTANCE, isUsableFor } from "../../../services/indexer/api/queries/evidence";

describe("The lane header in a message's evidence", () => {
  const SEQ = 7;
  const header = { source: "56", sourceBlock: "1", epoch: "1", acc: ZeroHash, ackSeq: "0", resAcc: ZeroHash };
  const isUsable = (toSeq: number, signatures: number): boolean =>
    isUsableFor(SEQ, {
      header: { ...header, toSeq: `${toSeq}` },
      signatures: Array.from({ length: signatures }, () => ({ signer: ZeroAddress, signature: "0x" })),
      members: Array<string>(4).fill(ZeroAddress),
    });

  it("needs a quorum", () => {
    expect([isUsable(SEQ, 2), isUsable(SEQ, 3)]).to.deep.equal([false, true]);
  });

  it("is left out if relayers have pruned all headers near the message", () => {
    const last = SEQ + MAX_HEADER_DISTANCE;
    expect([isUsable(last, 4), isUsable(last + 1, 4)]).to.deep.equal([true, false]);
  });
});
