import { expect } from "chai";
import { SigningKey, getBytes, id } from "ethers";
import { signCompact } from "./signCompact";

describe("signCompact", () => {
  it("returns the same signatures as ethers", () => {
    for (let index = 0; index < 32; index++) {
      const key = new SigningKey(id(`key ${index % 4}`));
      const digest = id(`digest ${index}`);
      expect(signCompact(key, index % 2 === 0 ? digest : getBytes(digest))).to.equal(
        key.sign(digest).compactSerialized,
      );
    }
  });
});
