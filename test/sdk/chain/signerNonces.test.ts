import { expect } from "chai";
import { SignerNonces } from "../../../sdk/chain/signerNonces";

describe("SignerNonces", () => {
  it("gives calls in flight different nonces although the node reports the same, and reuses one that is released", () => {
    const nonces = new SignerNonces();
    expect([nonces.take(7), nonces.take(7), nonces.take(7)]).to.deep.equal([7, 8, 9]);
    nonces.release(8);
    expect([nonces.take(7), nonces.take(7)]).to.deep.equal([8, 10]);
  });
});
