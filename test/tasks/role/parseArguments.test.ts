import { expect } from "chai";
import { FunctionFragment, Interface, getAddress, hexlify } from "ethers";
import * as fc from "fast-check";
import { argsOf, callOf, type RestrictedFunction } from "../../../tasks/role/functions";
import { ArgumentError, parseArguments } from "../../../tasks/role/parseArguments";
import { SEEDED } from "../../protocol/input/refusal";

const ACCOUNT = getAddress(`0x${"ab".repeat(20)}`);

const parse = (params: string, text: string): readonly unknown[] =>
  parseArguments(FunctionFragment.from(`f(${params})`).inputs, text);

describe("parseArguments", () => {
  it("reads False, 0 and no as false at every depth", () => {
    const values = parse("bool, bool[], (address, bool)", `False,\u00a0[0, no, YES], [${ACCOUNT}\u200b,"off"]`);
    expect(values).to.deep.equal([false, [false, false, true], [ACCOUNT, false]]);
  });

  it("keeps a string as it was written", () => {
    expect(parse("string, string, string", 'true, 007, "a, [b] "')).to.deep.equal(["true", "007", "a, [b] "]);
  });

  it("rejects a value that does not fit its type, and names the parameter", () => {
    const cases = [
      ["bool admitted", "flase", "admitted: must be true or false"],
      ["bool admitted", "[false]", "admitted: expected a single value"],
      ["uint64 epoch", '""', "epoch: the value is empty"],
      ["uint8 count", "256", "count: out-of-bounds"],
      ["uint256 cap", ACCOUNT, "cap: not a whole number"],
      ["uint256 cap, uint256 window", "1,000", "window: starts with a zero"],
      ["(uint16 a, bytes4 selector) limits", "[1,0x12]", "limits: selector: expected 4 bytes"],
      ["address[2] pair", `[${ACCOUNT}]`, "pair: expected 2 values, but found 1"],
      ["uint256 cap", "1 000", "not a comma-separated list"],
    ] as const;
    for (const [params, text, message] of cases) {
      expect(() => parse(params, text), text).to.throw(ArgumentError, message);
    }
  });

  it("reads back the arguments that role:pending prints", () => {
    const fragment = FunctionFragment.from("f(bool, (uint256, int32, string)[], bytes, address)");
    const called = { address: ACCOUNT, fragment } as RestrictedFunction;
    const row = fc.tuple(fc.bigInt(0n, 2n ** 256n - 1n), fc.integer(), fc.string());
    const property = fc.property(fc.boolean(), fc.array(row), fc.uint8Array(), (flag, rows, bytes) => {
      const data = new Interface([fragment]).encodeFunctionData(fragment, [flag, rows, hexlify(bytes), ACCOUNT]);
      expect(callOf(called, argsOf(called, { to: ACCOUNT, data })).data).to.equal(data);
    });
    fc.assert(property, { ...SEEDED, numRuns: 50 });
  });
});
