import { expect } from "chai";
import { getBytes, hexlify, keccak256, toBeHex } from "ethers";
import { bytesToHex, hexToBytes, isHexBytes, wordToHex } from "../../protocol/hex";

const ALL_BYTES = Uint8Array.from({ length: 256 }, (_, byte) => byte);
const ALL_HEX = hexlify(ALL_BYTES);

describe("Hex string helpers", () => {
  it("converts between hex and bytes as ethers does", () => {
    for (const hex of ["0x", "0x00", "0xff", ALL_HEX, keccak256("0x")]) {
      expect(hexToBytes(hex)).to.deep.equal(getBytes(hex));
      expect(bytesToHex(getBytes(hex))).to.equal(hex);
    }
    expect(bytesToHex(ALL_BYTES.subarray(250))).to.equal("0xfafbfcfdfeff");
  });

  it("parses uppercase hex digits", () => {
    expect(hexToBytes(`0x${ALL_HEX.slice(2).toUpperCase()}`)).to.deep.equal(ALL_BYTES);
  });

  it("throws RangeError for a string without the 0x prefix or with an odd number of digits", () => {
    for (const text of ["", "0", "00", "0x0", "0x000", "0X00", "x000", " 0x00", "0x00\n0"]) {
      expect(() => hexToBytes(text), text).to.throw(RangeError);
    }
  });

  it("throws RangeError for a non-hex character in either half of a byte", () => {
    const digits = new Set("0123456789abcdefABCDEF");
    for (const code of [...Array.from({ length: 300 }, (_, each) => each), 0x0660, 0xff10, 0xffff]) {
      const character = String.fromCharCode(code);
      if (digits.has(character)) continue;
      expect(() => hexToBytes(`0x0${character}`), `${code}`).to.throw(RangeError);
      expect(() => hexToBytes(`0x${character}0`), `${code}`).to.throw(RangeError);
    }
  });

  it("validates hex strings with isHexBytes, even untrusted input of 20 MB", () => {
    const zeros = `0x${"00".repeat(20_000_000)}`;
    expect(isHexBytes(zeros)).to.equal(true);
    expect(isHexBytes(`${zeros}0`)).to.equal(false);
    expect(isHexBytes(`${zeros}0g`)).to.equal(false);
    for (const text of ["0x", "0x0f", "0xFF"]) expect(isHexBytes(text), text).to.equal(true);
    for (const text of ["", "0", "00", "0x0", "x000", " 0x00", "0x00\n0"]) {
      expect(isHexBytes(text), text).to.equal(false);
    }
  });

  it("pads a 256-bit word to 64 digits in wordToHex", () => {
    for (const value of [0n, 1n, 255n, 1n << 128n, (1n << 256n) - 1n]) {
      expect(wordToHex(value)).to.equal(toBeHex(value, 32));
    }
  });
});
