import { expect } from "chai";
import { ZeroHash, concat, id, zeroPadValue } from "ethers";
import { askedOf, hasSucceeded } from "../../../web/src/chain/outcome";

const [ACCOUNT, BUNDLER, ENTRY_POINT, RECEIVER] = ["11", "22", "33", "44"].map((byte) => `0x${byte.repeat(20)}`) as [
  string,
  string,
  string,
  string,
];

describe("Web app: hasSucceeded for ERC-4337 bundles", () => {
  const failure = (address: string) => ({
    address,
    topics: [
      id("UserOperationEvent(bytes32,address,address,uint256,bool,uint256,uint256)"),
      ZeroHash,
      zeroPadValue(ACCOUNT, 32),
    ],
    data: concat([ZeroHash, ZeroHash]),
  });
  const succeeded = (data: string, ...emitters: readonly string[]): boolean =>
    hasSucceeded(
      { status: "0x1", blockNumber: "0x1", from: BUNDLER, to: ENTRY_POINT, logs: emitters.map(failure) },
      ACCOUNT,
      askedOf(RECEIVER, data, 1n),
    );

  it("returns false if the entry point logs a failed user operation, but ignores the same log from the recipient", () => {
    expect([succeeded("0x", ENTRY_POINT), succeeded("0x", RECEIVER)]).to.deep.equal([false, true]);
  });

  it("returns false for a contract call if the called contract emitted no event", () => {
    expect(succeeded("0x01")).to.equal(false);
  });
});
