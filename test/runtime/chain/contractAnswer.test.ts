import { expect } from "chai";
import { Interface } from "ethers";
import { contractAnswer } from "../../../runtime/chain/contractAnswer";
import { RelayerError } from "../../../runtime/errors";

const CONTRACT = new Interface(["function total() view returns (uint256)", "function name() view returns (string)"]);

describe("contract answer", () => {
  it("is the first value", () => {
    expect(contractAnswer(CONTRACT, "total", CONTRACT.encodeFunctionResult("total", [7n]))).to.equal(7n);
  });

  for (const [name, answer] of [
    ["total", "0x"],
    ["total", "0x01"],
    ["name", `0x${"ff".repeat(64)}`],
  ] as const) {
    it(`passes as an endpoint's failure where ${name} is answered with ${answer.slice(0, 6)}`, () => {
      let error: unknown;
      try {
        contractAnswer(CONTRACT, name, answer);
      } catch (thrown) {
        error = thrown;
      }
      expect(error).to.be.instanceOf(RelayerError).and.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true });
    });
  }
});
