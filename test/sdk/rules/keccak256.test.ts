import { expect } from "chai";
import { hexlify, id, keccak256, toUtf8Bytes } from "ethers";
import { createKeccak256 } from "../../../sdk/rules/engine/keccak256";

/** Lengths around a block (136 bytes) and around what the module takes at a time (480 blocks). */
const LENGTHS = [0, 1, 32, 64, 135, 136, 137, 272, 65_279, 65_280, 65_281, 130_560, 200_000];

describe("createKeccak256 (WebAssembly)", () => {
  it("matches ethers' JavaScript keccak256 for inputs from 0 to 200,000 bytes", async () => {
    const own = await createKeccak256();
    for (const length of LENGTHS) {
      const bytes = Uint8Array.from({ length }, (_, i) => (i * 31 + length) % 251);
      // ethers' own implementation, even if a faster one is registered.
      expect(hexlify(own(bytes)), `${length} bytes`).to.equal(hexlify(keccak256._(bytes)));
    }
  });

  it("returns a digest that later calls do not overwrite", async () => {
    const own = await createKeccak256();
    const first = own(toUtf8Bytes("first"));
    own(toUtf8Bytes("second"));
    expect(hexlify(first)).to.equal(id("first"));
  });
});
