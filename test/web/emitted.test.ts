import { expect } from "chai";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import { emittedIn } from "../../web/src/chain/emitted";

const OURS = `0x${"11".repeat(20)}`;
const STRANGER = `0x${"22".repeat(20)}`;

describe("Web app: emittedIn (receipt log parsing)", () => {
  it("returns only events of the expected contract, and ignores malformed or forged logs of other contracts", () => {
    const logOf = (address: string, value: number) => ({
      address,
      ...COS_TOKEN.dynamic.encodeEventLog("Transfer", [OURS, OURS, value]),
    });
    const logs = [{ ...logOf(STRANGER, 1), data: "0x" }, logOf(STRANGER, 2), logOf(OURS, 3)];
    expect(emittedIn({ logs }, [OURS], COS_TOKEN, "Transfer").map(({ args }) => args.value)).to.deep.equal([3n]);
  });
});
