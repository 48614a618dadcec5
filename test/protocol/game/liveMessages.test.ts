import { expect } from "chai";
import {
  decodeRefereeMessage,
  encodeInput,
  encodeRefereeMessage,
  type RefereeMessage,
} from "../../../protocol/game/liveMessages";
import { bytesToHex, hexToBytes } from "../../../protocol/hex";

describe("Messages of a real-time match", () => {
  it("have the encodings of the specification", () => {
    const examples: readonly (readonly [RefereeMessage, string])[] = [
      [{ type: "waiting" }, "0x00"],
      [{ type: "snapshot", tick: 258, startsIn: 3, world: Uint8Array.of(0xaa) }, "0x01010203aa"],
      [{ type: "frame", tick: 258, inputs: [1, 0xffff], stamps: [260, 7] }, "0x0201020001ffff01040007"],
      [{ type: "verdict", move: new Uint8Array(66).fill(0x32) }, `0x03${"32".repeat(66)}`],
      [{ type: "cancelled", reason: "OUT_OF_TIME" }, "0x0402"],
      [{ type: "replaced" }, "0x05"],
    ];
    for (const [message, hex] of examples) {
      expect(bytesToHex(encodeRefereeMessage(message))).to.equal(hex);
      expect(decodeRefereeMessage(hexToBytes(hex))).to.deep.equal(message);
    }
    expect(bytesToHex(encodeInput({ stamp: 258, input: 0xabcd }))).to.equal("0x0102abcd");
  });

  it("are not decoded if they are truncated or of an unknown type", () => {
    for (const hex of ["0x", "0x01010203", "0x020102", "0x0201020001ffff010400", "0x03", "0x0332", "0x0403", "0x06"]) {
      expect(decodeRefereeMessage(hexToBytes(hex)), hex).to.equal(undefined);
    }
  });
});
