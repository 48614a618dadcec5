import { expect } from "chai";
import { N, Wallet, ZeroHash, id, toBeHex, zeroPadValue } from "ethers";
import { normalizedSignature } from "../../protocol/walletSignature";

const KEY = new Wallet(id("signer"));

describe("normalizedSignature", () => {
  it("gives one form for every way in which wallets encode a signature", () => {
    for (let count = 0; count < 16; count++) {
      const { r, s, yParity, serialized, compactSerialized } = KEY.signingKey.sign(id(`${count}`));
      const encoded = (word: bigint, v: number): string => r + toBeHex(word, 32).slice(2) + toBeHex(v, 1).slice(2);
      const forms = [
        serialized,
        compactSerialized,
        serialized.slice(2).toUpperCase(),
        encoded(BigInt(s), yParity),
        encoded(BigInt(s), 35 + 2 * 56 + yParity),
        encoded(N - BigInt(s), 28 - yParity),
        encoded(N - BigInt(s), 1 - yParity),
      ];
      expect(forms.map(normalizedSignature)).to.deep.equal(forms.map(() => serialized));
    }
  });

  it("leaves the formats of a contract account unchanged", () => {
    const { serialized } = KEY.signingKey.sign(ZeroHash);
    const approvedHash = `${zeroPadValue(KEY.address, 32)}${"00".repeat(32)}01`;
    for (const signature of [approvedHash, `${serialized.slice(0, -2)}1f`, serialized + serialized.slice(2)]) {
      expect(normalizedSignature(signature)).to.equal(signature);
    }
  });

  it("refuses a response that is not bytes", () => {
    for (const response of [undefined, null, {}, "", "0x", "0x123", "signed"]) {
      expect(normalizedSignature(response)).to.equal(undefined);
    }
  });
});
