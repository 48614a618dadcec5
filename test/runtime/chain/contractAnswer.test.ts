import { expect } from "chai";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { contractAnswer } from "../../../runtime/chain/contractAnswer";
import { RelayerError } from "../../../runtime/errors";

describe("contract answer", () => {
  it("is the function's result", () => {
    expect(
      contractAnswer(COS_TOKEN, "totalSupply", COS_TOKEN.dynamic.encodeFunctionResult("totalSupply", [7n])),
    ).to.equal(7n);
  });

  for (const [name, answer] of [
    ["totalSupply", "0x"],
    ["totalSupply", "0x01"],
    ["name", `0x${"ff".repeat(64)}`],
  ] as const) {
    it(`passes as an endpoint's failure where ${name} is answered with ${answer.slice(0, 6)}`, () => {
      let error: unknown;
      try {
        contractAnswer(COS_TOKEN, name, answer);
      } catch (thrown) {
        error = thrown;
      }
      expect(error).to.be.instanceOf(RelayerError).and.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true });
    });
  }
});
