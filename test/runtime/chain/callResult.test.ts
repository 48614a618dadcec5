import { expect } from "chai";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { decodeCallResult } from "../../../runtime/chain/callResult";
import { RelayerError } from "../../../runtime/errors";

describe("decodeCallResult", () => {
  it("returns the function's decoded result", () => {
    expect(
      decodeCallResult(COS_TOKEN, "totalSupply", COS_TOKEN.dynamic.encodeFunctionResult("totalSupply", [7n])),
    ).to.equal(7n);
  });

  for (const [name, returnData] of [
    ["totalSupply", "0x"],
    ["totalSupply", "0x01"],
    ["name", `0x${"ff".repeat(64)}`],
  ] as const) {
    it(`throws a retriable ENDPOINT_UNAVAILABLE if ${name} returns the undecodable data ${returnData.slice(0, 6)}`, () => {
      let error: unknown;
      try {
        decodeCallResult(COS_TOKEN, name, returnData);
      } catch (thrown) {
        error = thrown;
      }
      expect(error).to.be.instanceOf(RelayerError).and.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true });
    });
  }
});
