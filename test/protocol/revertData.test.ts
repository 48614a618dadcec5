import { expect } from "chai";
import { AbiCoder, concat } from "ethers";
import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import { parseRevert } from "../../protocol/revertData";
import { decodeRevert } from "../../sdk/chain/preparedCall";
import { explain } from "../../tasks/explain";
import { testArtifacts } from "../support/scenes/deployment";

const ERROR_SELECTOR = "0x08c379a0";
const revertString = (bytes: string): string =>
  concat([ERROR_SELECTOR, AbiCoder.defaultAbiCoder().encode(["bytes"], [bytes])]);

const MALFORMED = {
  "a reason without its text": ERROR_SELECTOR,
  "a reason that is not UTF-8": revertString("0xff"),
  "a panic without its code": "0x4e487b71",
  "a custom error without its arguments": ROLLUP_VAULT.dynamic.getError("LeafClaimed")!.selector,
};

describe("parseRevert", () => {
  it("decodes a reason", () => {
    expect(parseRevert(ROLLUP_VAULT.dynamic, revertString("0x6e6f"))?.args.toArray()).to.deep.equal(["no"]);
  });

  for (const [name, data] of Object.entries(MALFORMED)) {
    it(`treats ${name} as an unknown error, in the SDK and in tasks`, async () => {
      expect(ROLLUP_VAULT.parseError(data)).to.equal(null);
      expect(decodeRevert({ data }, { abis: [ROLLUP_VAULT], catalogue: {} })?.context.error).to.equal("unknown");
      expect(await explain({ data }, testArtifacts)).to.equal(undefined);
    });
  }
});
